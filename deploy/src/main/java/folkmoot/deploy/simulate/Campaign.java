package folkmoot.deploy.simulate;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Interruption;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.node.simulation.Simulation;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Runs the seeds of several strategies until their time or their seeds run out. The strategy that
 * has used the least time runs the next seed, so the shares are fair whenever the run ends.
 */
final class Campaign {
  private static final Duration LAST_WORD = Duration.ofSeconds(10);

  private final List<StrategyRun> strategies;
  private final Optional<Duration> time;
  private final Terminal terminal;
  private final LongSupplier clock;
  private final long begunNanos;
  private int workers;
  private boolean stopped;
  private Optional<Failure> failure = Optional.empty();

  /**
   * Prepares a run, whose time begins now.
   *
   * @param time how long new seeds begin; those that have begun run to their end
   * @param clock returns nanoseconds
   */
  Campaign(
      List<StrategyRun> strategies,
      Optional<Duration> time,
      Terminal terminal,
      LongSupplier clock) {
    this.strategies = strategies;
    this.time = time;
    this.terminal = terminal;
    this.clock = clock;
    this.begunNanos = clock.getAsLong();
  }

  /**
   * Runs so many seeds at a time, and prints the summary. Ctrl-C gives up the seeds under way.
   *
   * @throws Failure after the summary, if a simulation has thrown an exception
   */
  synchronized ExitCode run(int threads) {
    Interruption interruption = new Interruption(this::stop, LAST_WORD);
    try {
      for (workers = 0; workers < threads; workers++) {
        Thread thread = new Thread(this::work, "simulation-" + (workers + 1));
        thread.setDaemon(true);
        thread.start();
      }
      while (workers > 0 && !stopped) wait();
      strategies.forEach(strategy -> strategy.close(elapsedNanos()));
      summarize();
      if (failure.isPresent()) throw failure.get();
      return strategies.stream().allMatch(strategy -> strategy.summary.hasPassed())
          ? ExitCode.OK
          : ExitCode.VIOLATION;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw Failure.of(ExitCode.INTERNAL, "interrupted");
    } finally {
      stop();
      interruption.end();
    }
  }

  synchronized void stop() {
    stopped = true;
    notifyAll();
  }

  private record Turn(StrategyRun strategy, long seed) {}

  private void work() {
    for (Optional<Turn> next = next(); next.isPresent(); next = next()) {
      Turn turn = next.get();
      try {
        onReport(turn.strategy(), turn.strategy().simulate(turn.seed()));
      } catch (RuntimeException | Error thrown) {
        onThrown(turn, thrown);
      }
    }
    onWorkerDone();
  }

  /** Every strategy gets its first seed, however short the time is. */
  private synchronized Optional<Turn> next() {
    if (stopped) return Optional.empty();
    long now = elapsedNanos();
    boolean hasTime = time.map(limit -> now < limit.toNanos()).orElse(true);
    return strategies.stream()
        .filter(strategy -> strategy.hasNext() && (hasTime || strategy.begun() == 0))
        .min(
            Comparator.comparingLong((StrategyRun strategy) -> strategy.usedNanos(now))
                .thenComparingLong(StrategyRun::begun))
        .map(strategy -> new Turn(strategy, strategy.begin(now)));
  }

  private synchronized void onReport(StrategyRun strategy, Simulation.Report report) {
    if (stopped) return;
    long now = elapsedNanos();
    strategy.end(report, now);
    if (!report.violations().isEmpty())
      Story.brief(report, strategy.options()).forEach(terminal::say);
    double done =
        time.map(limit -> (double) now / limit.toNanos())
            .orElseGet(
                () -> strategies.stream().mapToDouble(StrategyRun::partDone).min().orElse(1));
    terminal.progress(
        "simulating, " + Math.min(10, (int) (done * 10)) * 10 + " % done",
        String.format(Locale.ROOT, "%,d seeds, %d with a violation", seeds(), violations()));
  }

  private synchronized void onThrown(Turn turn, Throwable thrown) {
    if (stopped) return;
    String again = Replay.command(turn.seed(), turn.strategy().options());
    failure =
        Optional.of(
            Failure.of(
                ExitCode.INTERNAL,
                "a simulation failed with " + thrown + "; to see it again: " + again));
    stop();
  }

  private synchronized void onWorkerDone() {
    workers--;
    notifyAll();
  }

  private void summarize() {
    Table table = new Table("strategy", "range", "seeds", "seconds", "undecided", "violations");
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("seeds", seeds()).put("violations", violations());
    ArrayNode results = json.putArray("strategies");
    for (StrategyRun strategy : strategies) {
      strategy.addRowTo(table);
      results.add(strategy.json());
    }
    table.lines().forEach(terminal::say);
    strategies.forEach(strategy -> strategy.summary.coverageLines().forEach(terminal::say));
    terminal.say(
        String.format(
            Locale.ROOT,
            "%,d seeds in %.0f s, %s",
            seeds(),
            elapsedNanos() / 1e9,
            violations() == 0 ? "no violation" : violations() + " with a violation"));
    terminal.result(json);
  }

  private long seeds() {
    return strategies.stream().mapToLong(StrategyRun::done).sum();
  }

  private int violations() {
    return strategies.stream().mapToInt(StrategyRun::violations).sum();
  }

  private long elapsedNanos() {
    return clock.getAsLong() - begunNanos;
  }
}
