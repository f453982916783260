package folkmoot.node.crdt;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** Runs a few tasks at a time, in the order of their arrival. Only one actor may use it. */
final class Turns {
  private final Deque<Consumer<Runnable>> waiting = new ArrayDeque<>();
  private int free;
  private boolean isStarting;

  Turns(int atOnce) {
    this.free = atOnce;
  }

  /** Runs a task now or later. The task must run its argument once, when it has ended. */
  void take(Consumer<Runnable> task) {
    waiting.add(task);
    start();
  }

  private void end() {
    free++;
    start();
  }

  /** Thousands of tasks may end at once, so this is a loop and no recursion. */
  private void start() {
    if (isStarting) return;
    isStarting = true;
    while (free > 0 && !waiting.isEmpty()) {
      free--;
      waiting.remove().accept(this::end);
    }
    isStarting = false;
  }
}
