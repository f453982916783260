package folkmoot.gateway.client;

import folkmoot.gateway.Answer;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Limits the scans, range deletions and transactions that ask several partitions at once, so that
 * they leave room for other requests. Any thread may call it.
 */
public final class FanOutBudget {
  public static final Answer NO_ROOM =
      new Answer.Replied(ClientReply.Overloaded.of(0, Share.PARTIAL_RESULTS));
  public static final Answer TOO_MANY =
      new Answer.Replied(new ClientReply.Overloaded(0, "requests_in_flight", 1000));

  /** The objects of an item take about so many bytes beside its key and its value. */
  private static final int ITEM_BYTES = 128;

  private static final int SMALL_BYTES = 16 << 10;

  private final int maxPartitions;
  private final HeapAccount bytes;
  private int partitions;

  /** How many scans of each keyspace hold room. */
  private final Map<String, Integer> largeScans = new HashMap<>();

  /**
   * Creates a budget.
   *
   * @param maxPartitions so many may be asked at a time
   */
  public FanOutBudget(int maxPartitions, Heap heap) {
    this.maxPartitions = maxPartitions;
    this.bytes = heap.account(Share.PARTIAL_RESULTS);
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

  /** Tells whether another scan would probably be read in vain, as it would find no room. */
  synchronized boolean isFullOf(String keyspace) {
    return largeScans.containsKey(keyspace) && !bytes.hasRoom();
  }

  synchronized void countLargeScans(String keyspace, int change) {
    largeScans.merge(keyspace, change, (before, more) -> before + more == 0 ? null : before + more);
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
  public boolean tryHold(long weight) {
    if (weight > 0 && !bytes.hasRoom()) return false;
    bytes.add(weight);
    return true;
  }

  public void release(long weight) {
    bytes.add(-weight);
  }
}
