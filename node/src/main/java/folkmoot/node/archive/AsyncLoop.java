package folkmoot.node.archive;

import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A loop takes one step for each item of a list, and keeps a limited number of steps under way. A
 * step may wait for messages, and calls {@link #endStep} exactly once.
 */
final class AsyncLoop<T> {
  /** The next step begins with a message, so that a long list cannot overflow the stack. */
  record StepEnded(AsyncLoop<?> loop) implements Archiver.Command {}

  private final ArchiverContext context;
  private final Iterator<T> remaining;
  private final BiConsumer<T, AsyncLoop<?>> step;
  private final Runnable then;
  private int underWay;

  private AsyncLoop(
      ArchiverContext context, List<T> items, BiConsumer<T, AsyncLoop<?>> step, Runnable then) {
    this.context = context;
    this.remaining = items.iterator();
    this.step = step;
    this.then = then;
  }

  /** Begins so many steps at once, and runs {@code then} when the last step has ended. */
  static <T> void forEach(
      ArchiverContext context,
      List<T> items,
      int atOnce,
      BiConsumer<T, AsyncLoop<?>> step,
      Runnable then) {
    AsyncLoop<T> loop = new AsyncLoop<>(context, items, step, then);
    loop.underWay = atOnce;
    for (int begun = 0; begun < atOnce; begun++) loop.beginStep();
  }

  void beginStep() {
    if (remaining.hasNext()) step.accept(remaining.next(), this);
    else if (--underWay == 0) then.run();
  }

  void endStep() {
    context.tell(new StepEnded(this));
  }
}
