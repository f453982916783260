package folkmoot.node.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Many seeds, several at a time: each runs in one thread, and what comes of it does not depend on
 * the others.
 */
public final class SeedRunner {

  /** Told by the threads that run, one at a time. */
  @FunctionalInterface
  public interface Listener {
    void done(Simulation.Report report);
  }

  /** Runs one seed; {@code trace} gets a line for each event. */
  @FunctionalInterface
  public interface Run {
    Simulation.Report run(long seed, Optional<Consumer<String>> trace);
  }

  private final Run run;
  private final long last;
  private final Optional<Consumer<String>> trace;
  private final Listener listener;
  private final AtomicLong next;
  private final SortedMap<Long, Simulation.Report> reports = new TreeMap<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean stopped;
  private IllegalStateException failure;

  private SeedRunner(
      long first, long last, Run run, Optional<Consumer<String>> trace, Listener listener) {
    this.next = new AtomicLong(first);
    this.last = last;
    this.run = run;
    this.trace = trace;
    this.listener = listener;
  }

  /** Begins to run all seeds from the first to the last, so many at a time. */
  public static SeedRunner start(
      long first, long last, Simulation.Plan plan, int threads, Listener listener) {
    Run run = (seed, trace) -> Simulation.run(seed, plan);
    return start(first, last, run, threads, Optional.empty(), listener);
  }

  /** The same with whatever runs a seed. */
  public static SeedRunner start(long first, long last, Run run, int threads, Listener listener) {
    return start(first, last, run, threads, Optional.empty(), listener);
  }

  /**
   * The same.
   *
   * @param trace gets a line for each event of every seed
   */
  public static SeedRunner start(
      long first,
      long last,
      Run run,
      int threads,
      Optional<Consumer<String>> trace,
      Listener listener) {
    SeedRunner seedRunner = new SeedRunner(first, last, run, trace, listener);
    for (int i = 1; i <= threads; i++) {
      Thread thread = new Thread(seedRunner::work, "simulation-" + i);
      thread.setDaemon(true);
      seedRunner.threads.add(thread);
    }
    seedRunner.threads.forEach(Thread::start);
    return seedRunner;
  }

  private void work() {
    long seed = next.getAndIncrement();
    try {
      for (; seed <= last && !stopped; seed = next.getAndIncrement()) {
        Simulation.Report report = run.run(seed, trace);
        synchronized (reports) {
          if (stopped) return;
          reports.put(seed, report);
          listener.done(report);
        }
      }
    } catch (RuntimeException | Error broken) {
      synchronized (reports) {
        if (failure == null)
          failure = new IllegalStateException("the simulation of seed " + seed + " failed", broken);
      }
      stopped = true;
    }
  }

  /** Seeds that are not done are given up. */
  public void stop() {
    synchronized (reports) {
      stopped = true;
    }
  }

  /**
   * Waits for the end, or until it is stopped.
   *
   * @return what came of the seeds that are done
   * @throws IllegalStateException if the simulation itself has failed
   */
  public SortedMap<Long, Simulation.Report> await() throws InterruptedException {
    for (Thread thread : threads) {
      while (thread.isAlive() && !stopped) thread.join(100);
    }
    synchronized (reports) {
      if (failure != null) throw failure;
      return new TreeMap<>(reports);
    }
  }
}
