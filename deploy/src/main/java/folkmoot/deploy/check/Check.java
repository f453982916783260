package folkmoot.deploy.check;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.protocol.checker.History;
import folkmoot.protocol.checker.HistoryRecorder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Drives clients against a running cluster under a nemesis, and gives the history: its clock counts
 * nanoseconds from the start. It goes on until its time is over and each kind of trouble has been.
 * At the end everything is put right, and all nodes are read once more.
 */
public final class Check {
  private static final Duration STEP = Duration.ofMillis(200);
  private static final int STEPS_PER_LINE = 25;

  /** What the clients of a check do. */
  interface Clients {
    default void begin() {}

    /** Returns a client, which runs until the check is over. */
    Runnable client(int number, BooleanSupplier over);

    long operations();

    /** Judges the values of a cut, which was asked for and answered at these times. */
    default void onCut(long invokedNanos, long returnedNanos, Map<String, JsonNode> values) {}

    /** All is put right, and the clients have ended. */
    void end();
  }

  private final Cluster cluster;
  private final Workload workload;
  private final Terminal terminal;
  private final HistoryRecorder recorder = new HistoryRecorder();
  private final AtomicBoolean over = new AtomicBoolean();
  private final long begun = System.nanoTime();
  private final CheckedKeyspace keyspace;
  private final Nemesis nemesis;

  Check(
      Cluster cluster,
      Workload workload,
      List<FaultType> troubles,
      Nemesis.Rhythm rhythm,
      Terminal terminal) {
    this.cluster = cluster;
    this.workload = workload;
    this.terminal = terminal;
    this.keyspace = new CheckedKeyspace(cluster, workload.keyspace());
    this.nemesis =
        new Nemesis(keyspace, troubles, rhythm, workload.seed(), recorder, this::now, over::get);
  }

  /**
   * Runs it to the end of its time.
   *
   * @throws Failure if a trouble cannot be made or put right, or the cluster does not come back
   */
  public History run() {
    FinalReads finalReads = new FinalReads(keyspace, workload, recorder, this::now);
    History history =
        run(
            new Clients() {
              @Override
              public Runnable client(int number, BooleanSupplier isOver) {
                return new Client(
                    number, workload, cluster.nodes(), recorder, Check.this::now, isOver);
              }

              @Override
              public long operations() {
                return recorder.size();
              }

              @Override
              public void end() {
                finalReads.say(terminal);
              }
            });
    return finalReads.placement().applyTo(history, workload);
  }

  /** Runs other clients than those of keys. The history has only the faults then. */
  History run(Clients clients) {
    try {
      clients.begin();
      drive(clients);
      clients.end();
    } finally {
      stop();
      nemesis.heal();
      terminal.clear();
    }
    return recorder.history();
  }

  /** Brings it to an early end, at Ctrl-C: all is put right and read as at every end. */
  void stop() {
    over.set(true);
  }

  private void drive(Clients clients) {
    ExecutorService threads = Executors.newFixedThreadPool(workload.clients() + 1);
    try {
      List<Future<?>> all = new ArrayList<>();
      for (int number = 1; number <= workload.clients(); number++) {
        all.add(threads.submit(clients.client(number, over::get)));
      }
      all.add(threads.submit(nemesis));
      watch(all, clients);
      over.set(true);
      terminal.progress("the last operations, the last repairs", "");
      for (Future<?> each : all) await(each);
    } finally {
      over.set(true);
      threads.shutdown();
    }
  }

  private void watch(List<Future<?>> all, Clients clients) {
    for (int step = 0; now() < workload.time().toNanos() || !nemesis.hasShownAll(); step++) {
      NodeProcess.rest(STEP);
      if (over.get()) return;
      // Nobody ends before the end, but by a failure: which is told at once.
      if (all.stream().anyMatch(future -> future.isDone() && failed(future))) return;
      String counts = clients.operations() + " operations  " + nemesis.says();
      String line =
          String.format(
              Locale.ROOT, "%d s of %d", now() / 1_000_000_000, workload.time().toSeconds());
      if (terminal.live()) terminal.progress(line, counts);
      else if (step % STEPS_PER_LINE == 0) terminal.progress(line + "  " + counts, "");
    }
  }

  private static boolean failed(Future<?> future) {
    try {
      future.get();
      return false;
    } catch (ExecutionException failed) {
      return true;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  private static void await(Future<?> future) {
    try {
      future.get();
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof RuntimeException because) throw because;
      throw new IllegalStateException(failed.getCause());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  private long now() {
    return System.nanoTime() - begun;
  }
}
