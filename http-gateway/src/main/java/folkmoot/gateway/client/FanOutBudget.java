package folkmoot.gateway.client;

import folkmoot.gateway.Answer;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.ScanRange;
import java.util.List;

/**
 * Limits the scans, range deletions and transactions that ask several partitions at once, so that
 * they leave room for other requests. Any thread may call it.
 */
public final class FanOutBudget {
  public static final Answer NO_ROOM = refusal("held_bytes");
  public static final Answer TOO_MANY = refusal("requests_in_flight");

  /** The objects of an item take about so many bytes beside its key and its value. */
  private static final int ITEM_BYTES = 128;

  private static final int SMALL_BYTES = 16 << 10;

  private final int maxPartitions;
  private final long maxBytes;
  private int partitions;
  private long bytes;

  /**
   * Creates a budget.
   *
   * @param maxInFlight the operations that the gateway allows; half of them are for these requests
   */
  public FanOutBudget(int maxInFlight) {
    this(maxInFlight / 2, Runtime.getRuntime().maxMemory() / 12);
  }

  public FanOutBudget(int maxPartitions, long maxBytes) {
    this.maxPartitions = maxPartitions;
    this.maxBytes = maxBytes;
  }

  private static Answer refusal(String limit) {
    return new Answer.Replied(new ClientReply.Overloaded(0, limit, 1000));
  }

  /** Admits all partitions of a request, or none. A request that is alone always gets in. */
  public synchronized boolean tryEnter(int count) {
    if (partitions > 0 && partitions + count > maxPartitions) return false;
    partitions += count;
    return true;
  }

  /** One partition has given its last answer. */
  void leave() {
    leave(1);
  }

  public synchronized void leave(int count) {
    partitions -= count;
  }

  /** Returns how much items count while they are held. A few small ones do not count. */
  static long weight(List<ScanRange.Item> items) {
    long sum = 0;
    for (ScanRange.Item item : items) sum += ITEM_BYTES + item.key().length() + item.value().length;
    return weight(sum);
  }

  public static long weight(long bytes) {
    return bytes > SMALL_BYTES ? bytes : 0;
  }

  /** Counts items of this weight, unless others have used up the room. */
  public synchronized boolean tryHold(long weight) {
    if (weight > 0 && bytes >= maxBytes) return false;
    bytes += weight;
    return true;
  }

  public synchronized void release(long weight) {
    bytes -= weight;
  }
}
