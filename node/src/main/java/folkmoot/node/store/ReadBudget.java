package folkmoot.node.store;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Limits the bytes of large answers that the engines of a node have read, and that its gateway has
 * not taken yet. Any thread may call it.
 */
public final class ReadBudget {
  private final long mostBytes;
  private final List<Runnable> waiting = new ArrayList<>();
  private volatile Executor behindAnswers = Runnable::run;
  private volatile long bytes;

  public ReadBudget(long mostBytes) {
    this.mostBytes = mostBytes;
  }

  /** From now on, bytes count until this executor has passed the answers that were sent to it. */
  public void countUntil(Executor gateway) {
    behindAnswers = gateway;
  }

  /**
   * Returns true if a read may run. Otherwise {@code wake} runs once when there may be room.
   *
   * @param isLikelyLarge leaves the upper half of the budget to other reads
   */
  public boolean hasRoom(boolean isLikelyLarge, Runnable wake) {
    long limit = isLikelyLarge ? mostBytes / 2 : mostBytes;
    if (bytes < limit) return true;
    synchronized (this) {
      if (bytes < limit) return true;
      waiting.add(wake);
      return false;
    }
  }

  public synchronized void take(long more) {
    bytes += more;
  }

  /** The answers with these bytes are on their way to the gateway. */
  public void giveBack(long less) {
    behindAnswers.execute(() -> release(less).forEach(Runnable::run));
  }

  /**
   * Sends an answer that cannot wait for room, and counts it.
   *
   * @return false if there is no room, and nothing was sent
   */
  public boolean trySend(long size, Runnable send) {
    if (bytes >= mostBytes * 3 / 4) return false;
    take(size);
    send.run();
    giveBack(size);
    return true;
  }

  private synchronized List<Runnable> release(long less) {
    bytes -= less;
    if (bytes >= mostBytes) return List.of();
    List<Runnable> woken = List.copyOf(waiting);
    waiting.clear();
    return woken;
  }
}
