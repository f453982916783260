package folkmoot.gateway.hold;

import java.util.function.Consumer;

/** Waits for a number of answers on one thread, and tells whether all were successes. */
final class Countdown {
  private final Consumer<Boolean> then;
  private int left;
  private boolean haveAllSucceeded = true;

  /** With a count of 0, nothing is ever told. */
  Countdown(int count, Consumer<Boolean> then) {
    this.left = count;
    this.then = then;
  }

  void count(boolean hasSucceeded) {
    haveAllSucceeded &= hasSucceeded;
    if (--left == 0) then.accept(haveAllSucceeded);
  }
}
