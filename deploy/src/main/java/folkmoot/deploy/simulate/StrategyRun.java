package folkmoot.deploy.simulate;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.terminal.Table;
import folkmoot.node.simulation.SeedRunner;
import folkmoot.node.simulation.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the seeds, the time and the results of one strategy in a {@link Campaign}. Only {@link
 * #simulate} may be called without the lock of the campaign.
 */
final class StrategyRun {
  /** A strategy stops here, since the report of a violation is large and is kept. */
  private static final int MOST_VIOLATIONS = 10;

  private final String name;
  private final List<String> options;
  private final SeedRunner.Run simulation;
  private final SeedRange range;
  final Summary summary = Summary.of(List.of());

  /** These reports wait for earlier seeds, since the trace hash depends on their order. */
  private final SortedMap<Long, Simulation.Report> early = new TreeMap<>();

  private long begun;
  private long done;
  private int violations;
  private long lastSummed;
  private int running;

  /** The sum of the times at which seeds have ended, less that of the times at which they began. */
  private long nanos;

  /**
   * Prepares the seeds of a range.
   *
   * @param options what a command needs to repeat one of them
   */
  StrategyRun(String name, List<String> options, SeedRunner.Run simulation, SeedRange range) {
    this.name = name;
    this.options = options;
    this.simulation = simulation;
    this.range = range;
    this.lastSummed = range.first() - 1;
  }

  List<String> options() {
    return options;
  }

  long begun() {
    return begun;
  }

  long done() {
    return done;
  }

  int violations() {
    return violations;
  }

  double partDone() {
    return violations >= MOST_VIOLATIONS ? 1 : (double) done / range.count();
  }

  boolean hasNext() {
    return begun < range.count() && violations < MOST_VIOLATIONS;
  }

  /** Returns the time of all its seeds, including those that are under way. */
  long usedNanos(long nowNanos) {
    return nanos + running * nowNanos;
  }

  /** Returns the next seed, whose time begins now. */
  long begin(long nowNanos) {
    running++;
    nanos -= nowNanos;
    return range.first() + begun++;
  }

  Simulation.Report simulate(long seed) {
    return simulation.run(seed, Optional.empty());
  }

  void end(Simulation.Report report, long nowNanos) {
    running--;
    nanos += nowNanos;
    done++;
    if (!report.violations().isEmpty()) violations++;
    early.put(report.seed(), report);
    while (early.containsKey(lastSummed + 1)) summary.add(early.remove(++lastSummed));
  }

  /** Gives up the seeds that are under way, and counts those that have overtaken them. */
  void close(long nowNanos) {
    nanos = usedNanos(nowNanos);
    running = 0;
    early.values().forEach(summary::add);
    if (!early.isEmpty()) lastSummed = early.lastKey();
    early.clear();
  }

  void addRowTo(Table table) {
    String seeds = seedsRun().map(SeedRange::toString).orElse("");
    table.row(name, seeds, done, Math.round(nanos / 1e9), summary.undecided(), violations);
  }

  ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("strategy", name);
    seedsRun().ifPresent(run -> json.put("firstSeed", run.first()).put("lastSeed", run.last()));
    return json.put("realSeconds", nanos / 1e9).setAll(summary.json(options));
  }

  private Optional<SeedRange> seedsRun() {
    return done == 0 ? Optional.empty() : Optional.of(new SeedRange(range.first(), lastSummed));
  }
}
