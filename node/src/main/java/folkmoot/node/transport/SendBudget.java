package folkmoot.node.transport;

import folkmoot.protocol.heap.HeapAccount;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the bytes that wait for all peers of a node together: in the queues of the links, and
 * unconfirmed in remoting. Safe for use by many threads.
 */
public final class SendBudget {
  private final HeapAccount bytes;
  private final Set<String> fullLinks = ConcurrentHashMap.newKeySet();

  public SendBudget(HeapAccount bytes) {
    this.bytes = bytes;
  }

  long limit() {
    return bytes.limit();
  }

  public long used() {
    return bytes.used();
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
    return bytes.free();
  }

  public void add(long more) {
    bytes.add(more);
  }
}
