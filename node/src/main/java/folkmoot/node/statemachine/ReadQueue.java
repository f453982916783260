package folkmoot.node.statemachine;

import folkmoot.node.store.ReadBudget;
import folkmoot.protocol.watch.HistoryBounds;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * Runs reads in their order. It pauses while the replica has not passed on a few MiB of answers, or
 * while the node has no room for more. So many large reads neither fill the heap nor keep entries
 * from being applied.
 */
final class ReadQueue {
  static final int WINDOW_BYTES = 4 << 20;

  /** Answers are counted in portions, since each takes three messages. */
  private static final int PORTION_BYTES = 128 << 10;

  private final ReadBudget budget;
  private final Runnable askReplica;
  private final Runnable wake;
  private final Deque<LongSupplier> waiting = new ArrayDeque<>();

  /** The portions that the replica has not passed on yet. */
  private final Deque<Long> portions = new ArrayDeque<>();

  private long portionBytes;
  private long uncountedBytes;
  private boolean awaitsRoom;
  private boolean wasLarge;

  /**
   * @param askReplica leads to a call of {@link #onPassedOn}, behind all answers so far
   * @param wake leads to a call of {@link #onRoom}; any thread may run it
   */
  ReadQueue(ReadBudget budget, Runnable askReplica, Runnable wake) {
    this.budget = budget;
    this.askReplica = askReplica;
    this.wake = wake;
  }

  /** Runs a read now or later. It returns how many bytes it has touched. */
  void add(LongSupplier read) {
    waiting.add(read);
    run();
  }

  void onPassedOn() {
    if (!portions.isEmpty()) giveBackOldest();
    run();
  }

  void onRoom() {
    awaitsRoom = false;
    run();
  }

  /** A state machine that stops, or waits for its disk, must not hold up the other groups. */
  void giveBackAll() {
    while (!portions.isEmpty()) giveBackOldest();
  }

  private void giveBackOldest() {
    long bytes = portions.remove();
    portionBytes -= bytes;
    budget.giveBack(bytes);
  }

  private void run() {
    while (!waiting.isEmpty() && portionBytes < WINDOW_BYTES && !awaitsRoom) {
      awaitsRoom = !budget.hasRoom(wasLarge, wake);
      if (!awaitsRoom) count(waiting.remove().getAsLong());
    }
  }

  private void count(long bytes) {
    wasLarge = bytes >= HistoryBounds.LARGE_VALUE_BYTES;
    if (!wasLarge) return;
    uncountedBytes += bytes;
    if (uncountedBytes < PORTION_BYTES) return;
    budget.take(uncountedBytes);
    portions.add(uncountedBytes);
    portionBytes += uncountedBytes;
    uncountedBytes = 0;
    askReplica.run();
  }
}
