package folkmoot.node.entity;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.IntPredicate;

/**
 * Admits and counts the runs of the code that an application has offered after the start of its
 * node, and may withdraw. Any thread may use it.
 */
final class LateCode {
  private final Set<String> types = new ConcurrentSkipListSet<>();
  private final List<Runnable> whenOffered = new ArrayList<>();
  private final List<Runnable> whenIdle = new ArrayList<>();
  private volatile boolean isWithdrawn;
  private int running;

  void offer(List<EntityCode<?, ?, ?>> offered) {
    offered.forEach(code -> types.add(code.name()));
    List<Runnable> held;
    synchronized (this) {
      isWithdrawn = false;
      held = List.copyOf(whenOffered);
      whenOffered.clear();
    }
    held.forEach(Runnable::run);
  }

  /** Admits no further run, and tells when the last one has ended. {@code then} must not block. */
  synchronized void withdraw(Runnable then) {
    isWithdrawn = true;
    if (running == 0) then.run();
    else whenIdle.add(then);
  }

  boolean isWithdrawn(String type) {
    return isWithdrawn && types.contains(type);
  }

  /** Tells whether this node may soon run a type that it does not run now. */
  boolean mayCome(String type) {
    return isWithdrawn || types.contains(type);
  }

  /** Tells whether a run may begin. If so, it must {@link #leave}. */
  synchronized boolean enter() {
    if (!isWithdrawn) running++;
    return !isWithdrawn;
  }

  private synchronized boolean enterOrHold(Runnable again) {
    if (isWithdrawn) whenOffered.add(again);
    return enter();
  }

  synchronized void leave() {
    if (--running > 0) return;
    whenIdle.forEach(Runnable::run);
    whenIdle.clear();
  }

  /** Returns workers whose jobs wait while the type is withdrawn. */
  Workers guard(String type, Workers workers) {
    return types.contains(type) ? new Guarded(workers) : workers;
  }

  private final class Guarded implements Workers {
    private final Workers workers;

    Guarded(Workers workers) {
      this.workers = workers;
    }

    @Override
    public void submit(Job job) {
      workers.submit(
          new Job() {
            @Override
            public void run(IntPredicate mayBegin) {
              if (!enterOrHold(() -> submit(job))) return;
              try {
                job.run(mayBegin);
              } finally {
                leave();
              }
            }

            @Override
            public void onGivenUp(int index, String error) {
              job.onGivenUp(index, error);
            }
          });
    }

    @Override
    public void check() {
      workers.check();
    }

    @Override
    public int cores() {
      return workers.cores();
    }

    @Override
    public int stuck() {
      return workers.stuck();
    }

    @Override
    public boolean isBusy() {
      return workers.isBusy();
    }

    /** The node ends, and with it all hosts, so no job that is held can run any more. */
    @Override
    public void close() {
      synchronized (LateCode.this) {
        whenOffered.clear();
      }
      workers.close();
    }
  }
}
