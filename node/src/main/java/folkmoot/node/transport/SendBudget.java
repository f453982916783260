package folkmoot.node.transport;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes that wait for all peers of a node together: in the queues of the links, and
 * unconfirmed in remoting. Safe for use by many threads.
 */
public final class SendBudget {
  private final long limit;
  private final AtomicLong used = new AtomicLong();
  private final Set<String> fullLinks = ConcurrentHashMap.newKeySet();

  public SendBudget(long limit) {
    this.limit = limit;
  }

  /** Returns the budget of a node with a heap of so many bytes. */
  public static SendBudget ofHeap(long heapBytes) {
    return new SendBudget(heapBytes / 8);
  }

  long limit() {
    return limit;
  }

  public long used() {
    return used.get();
  }

  /** Tells whether messages to this address wait for the window of their link. */
  public boolean isFull(String address) {
    return fullLinks.contains(address);
  }

  void setFull(String address, boolean isFull) {
    if (isFull) fullLinks.add(address);
    else fullLinks.remove(address);
  }

  /** The result is negative if the last messages were larger than the room that was left. */
  public long free() {
    return limit - used.get();
  }

  public void add(long bytes) {
    used.addAndGet(bytes);
  }
}
