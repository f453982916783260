package folkmoot.node.entity;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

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

  /** It is present while no activity may begin, and has the types that other nodes run instead. */
  private volatile Optional<Set<String>> handedOver = Optional.empty();

  private final List<Runnable> whenActivitiesEnd = new ArrayList<>();
  private int activities;

  void offer(List<EntityCode<?, ?, ?>> offered) {
    offered.forEach(code -> types.add(code.name()));
    List<Runnable> held;
    synchronized (this) {
      isWithdrawn = false;
      handedOver = Optional.empty();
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

  /** Does the same for all activities, and withdraws only the types that other nodes run. */
  synchronized void handOver(Predicate<String> runsElsewhere, Runnable then) {
    handedOver = Optional.of(types.stream().filter(runsElsewhere).collect(Collectors.toSet()));
    if (activities == 0) then.run();
    else whenActivitiesEnd.add(then);
  }

  boolean isWithdrawn(String type) {
    return isWithdrawn ? types.contains(type) : handedOver.orElse(Set.of()).contains(type);
  }

  /** Tells whether an activity may begin. If so, it must {@link #leaveActivity}. */
  synchronized boolean enterActivity() {
    if (handedOver.isPresent() || !enter()) return false;
    activities++;
    return true;
  }

  synchronized void leaveActivity() {
    if (--activities == 0) {
      whenActivitiesEnd.forEach(Runnable::run);
      whenActivitiesEnd.clear();
    }
    leave();
  }

  /** Tells whether this node may soon run a type that it does not run now. */
  boolean mayCome(String type) {
    return isWithdrawn || types.contains(type);
  }

  /** Tells whether a run may begin. If so, it must {@link #leave}. */
  private synchronized boolean enter() {
    if (!isWithdrawn) running++;
    return !isWithdrawn;
  }

  private synchronized boolean enterOrHold(Runnable again) {
    if (isWithdrawn) whenOffered.add(again);
    return enter();
  }

  private synchronized void leave() {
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
