package folkmoot.deploy.load;

import java.util.HashSet;
import java.util.Set;

/** Lets batches go side by side as long as they have no key in common. */
final class KeyOrder {
  private final int most;
  private final long mostBytes;
  private final Set<String> keys = new HashSet<>();
  private int underWay;
  private long bytes;

  /**
   * @param most batches at once
   * @param mostBytes no further batch begins while so many are under way
   */
  KeyOrder(int most, long mostBytes) {
    this.mostBytes = mostBytes;
    this.most = most;
  }

  /** Waits until this batch may go. */
  synchronized void begin(Batch batch) throws InterruptedException {
    while (underWay == most || bytes >= mostBytes || batch.keys().stream().anyMatch(keys::contains))
      wait();
    keys.addAll(batch.keys());
    bytes += batch.bytes();
    underWay++;
  }

  synchronized void end(Batch batch) {
    keys.removeAll(batch.keys());
    bytes -= batch.bytes();
    underWay--;
    notifyAll();
  }

  /** Waits until none is under way. */
  synchronized void awaitAll() throws InterruptedException {
    while (underWay > 0) wait();
  }
}
