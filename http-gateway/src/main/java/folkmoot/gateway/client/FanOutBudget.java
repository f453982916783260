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
import java.util.Optional;

/**
 * Limits the scans, range deletions and transactions that ask several partitions at once, so that
 * they leave room for other requests. A request enters once, before its first step, so that no work
 * is done for one that is refused. Any thread may call it.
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

  /**
   * Admits a scan, or returns its refusal. While others of its keyspace fill the room, it would
   * probably be read in vain.
   */
  synchronized Optional<Answer> enterScan(String keyspace, int count) {
    if (largeScans.containsKey(keyspace) && !bytes.hasRoom()) return Optional.of(NO_ROOM);
    return tryEnter(count) ? Optional.empty() : Optional.of(TOO_MANY);
  }

  /** Counts the new partitions of a request that was admitted before a split. */
  synchronized void enterAgain(int count) {
    partitions += count;
  }

  /** One partition has given its last answer. */
  void leave() {
    leave(1);
  }

  public synchronized void leave(int count) {
    partitions -= count;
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
