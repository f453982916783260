package folkmoot.deploy.simulate;

import static java.util.Objects.requireNonNullElse;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Interruption;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.node.plugin.Plugin;
import folkmoot.node.plugin.Plugins;
import folkmoot.node.settings.CheckedSettings;
import folkmoot.node.simulation.EngineSimulation;
import folkmoot.node.simulation.EntitySimulation;
import folkmoot.node.simulation.GroupsSimulation;
import folkmoot.node.simulation.PbftSimulation;
import folkmoot.node.simulation.QuorumSimulation;
import folkmoot.node.simulation.SeedRunner;
import folkmoot.node.simulation.Selection;
import folkmoot.node.simulation.Shrinker;
import folkmoot.node.simulation.Simulation;
import folkmoot.node.simulation.SplitSimulation;
import folkmoot.node.simulation.WorkloadKind;
import folkmoot.protocol.Rules;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.raft.RaftRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs the seeds that were asked for, and tells what came of them. */
public final class SeedRun {
  private static final Duration LAST_WORD = Duration.ofSeconds(10);

  private static final int LEAST_SECONDS = 20;
  private static final int LEAST_SECONDS_OF_PBFT = 50;
  private static final int LEAST_SECONDS_OF_QUORUM = 60;
  private static final int LEAST_SECONDS_OF_PLUGINS = 40;
  private static final int MOST_NODES_OF_PLUGINS = 9;
  private static final int MOST_SECONDS = 3600;
  private static final int MOST_RATE = 2000;
  private static final int MOST_SHOWN = 10;
  private static final int SHRINK_RUNS = 2000;
  private static final Duration SHRINK_TIME = Duration.ofSeconds(60);

  private final Asked asked;
  private final RaftRules raftRules;
  private final PbftRules pbftRules;

  public SeedRun(Asked asked, RaftRules raftRules, PbftRules pbftRules) {
    this.asked = asked;
    this.raftRules = raftRules;
    this.pbftRules = pbftRules;
  }

  public static ExitCode byThePapers(Asked asked, Terminal terminal) {
    return new SeedRun(asked, RaftRules.paper(), PbftRules.paper()).run(terminal);
  }

  /**
   * Runs them.
   *
   * @throws Failure if what was asked cannot be meant
   */
  public ExitCode run(Terminal terminal) {
    return run(terminal, System::nanoTime);
  }

  /** Runs them, and measures the time of {@code --for} by a clock of nanoseconds. */
  public ExitCode run(Terminal terminal, LongSupplier clock) {
    if (asked.time() == null && asked.firstSeed() != null)
      throw Failure.usage("--first-seed: only with --for; otherwise use --seeds");
    if (asked.workloads() != null && !isCombined())
      throw Failure.usage("--workloads: only with --strategy combined");
    if (asked.favor() != null && (!isCombined() || asked.workloads() != null))
      throw Failure.usage("--favor: only with --strategy combined, and not with --workloads");
    if (asked.time() != null || isAll()) return runCampaign(terminal, clock);
    SeedRange range = range();
    requireOne(range, "--trace", asked.trace());
    requireOne(range, "--faults", asked.faults() != null);
    requireOne(range, "--operations", asked.operations() != null);
    SeedRunner.Run run = simulation();
    int atOnce = threads();
    return Quiet.during(() -> simulate(range, run, atOnce, terminal));
  }

  private ExitCode runCampaign(Terminal terminal, LongSupplier clock) {
    Optional<Duration> time = Optional.ofNullable(asked.time()).map(SeedRun::duration);
    refuseInCampaign("--trace", asked.trace());
    refuseInCampaign("--shrink", asked.shrink());
    refuseInCampaign("--faults", asked.faults() != null);
    refuseInCampaign("--operations", asked.operations() != null);
    if (isAll()) {
      requireOnlyCommon();
      requireRaft("--nodes", asked.nodes() != null);
      requireRaft("--seconds", asked.seconds() != null);
    }
    int atOnce = threads();
    SeedRange range = range();
    List<String> names =
        isAll()
            ? strategies(Plugins.find(CheckedSettings.load(), terminal::complain).all())
            : List.of(asked.strategy());
    List<StrategyRun> runs = runs(names, range);
    return Quiet.during(() -> new Campaign(runs, time, terminal, clock).run(atOnce));
  }

  List<StrategyRun> runs(List<String> strategies, SeedRange range) {
    List<StrategyRun> runs = new ArrayList<>();
    for (String name : strategies) {
      Asked one = asked.withStrategy(name);
      SeedRun alone = new SeedRun(one, raftRules, pbftRules);
      StrategyRun run = new StrategyRun(name, one.options(), alone.simulation(), range);
      run.summary.with(alone.coverage());
      runs.add(run);
    }
    return runs;
  }

  private boolean isAll() {
    return asked.strategy().equals("all");
  }

  private void refuseInCampaign(String option, boolean given) {
    if (!given) return;
    throw Failure.usage(
        option + ": not with --for or --strategy all; name one strategy and its --seeds");
  }

  private static Duration duration(String words) {
    if (words.matches("[1-9]\\d{0,3}[smh]")) return Duration.parse("PT" + words);
    throw Failure.usage("--for " + words + ": 1 to 9999 with a unit, as in 90s, 30m or 8h");
  }

  private SeedRange range() {
    if (asked.time() == null) return SeedRange.parse(requireNonNullElse(asked.seeds(), "1..100"));
    if (asked.seeds() != null)
      throw Failure.usage("--seeds: not with --for; --first-seed says where that begins");
    return asked.firstSeed() == null
        ? SeedRange.fromCommit(asked.commit())
        : SeedRange.from(asked.firstSeed());
  }

  private int threads() {
    int cores = Runtime.getRuntime().availableProcessors();
    return asked.threads() == null ? cores : number("--threads", asked.threads(), 1, 256);
  }

  private Map<String, Supplier<SeedRunner.Run>> builtIn() {
    Map<String, Supplier<SeedRunner.Run>> all = new LinkedHashMap<>();
    all.put("raft", () -> raft(plan()));
    all.put("combined", this::combined);
    all.put("pbft", this::pbft);
    all.put("quorum", this::quorum);
    all.put("merge", this::quorum);
    all.put("services", () -> groups(GroupsSimulation.Plan.withServices()));
    all.put("locks", () -> groups(GroupsSimulation.Plan.withLockQueue()));
    all.put("membership", () -> groups(GroupsSimulation.Plan.withMembershipChanges()));
    all.put("repair", () -> groups(GroupsSimulation.Plan.withRepairs()));
    all.put(
        "split",
        () -> fixed((seed, trace) -> SplitSimulation.run(seed, SplitSimulation.Plan.USUAL, trace)));
    all.put("alter", () -> groups(GroupsSimulation.Plan.withAlteredKeyspaces()));
    all.put("bundles", () -> groups(GroupsSimulation.Plan.withBundles()));
    all.put("ranges", () -> groups(GroupsSimulation.Plan.withRanges()));
    all.put("transactions", () -> groups(GroupsSimulation.Plan.withTransactions()));
    all.put("entities", this::entities);
    return all;
  }

  /** Returns the built-in strategies, and then those of the plug-ins. */
  List<String> strategies(List<Plugin> plugins) {
    Set<String> names = new LinkedHashSet<>(builtIn().keySet());
    for (Plugin plugin : plugins) names.addAll(plugin.strategies());
    return List.copyOf(names);
  }

  private SeedRunner.Run simulation() {
    if (asked.shortPlan() && asked.seconds() != null) {
      throw Failure.usage("--short, --seconds: one or the other; the short plan has 18 s");
    }
    return builtIn().getOrDefault(asked.strategy(), this::plugin).get();
  }

  private static SeedRunner.Run raft(Simulation.Plan plan) {
    return (seed, trace) ->
        trace.isPresent() ? Simulation.run(seed, plan, trace.get()) : Simulation.run(seed, plan);
  }

  private SeedRunner.Run pbft() {
    requireOnlyCommon();
    int seconds =
        asked.seconds() == null
            ? 60
            : number("--seconds", asked.seconds(), LEAST_SECONDS_OF_PBFT, MOST_SECONDS);
    PbftSimulation.Plan plan = PbftSimulation.Plan.of(Duration.ofSeconds(seconds));
    if (asked.nodes() != null) {
      if (!List.of("4", "7").contains(asked.nodes()))
        throw Failure.usage("--nodes " + asked.nodes() + ": 4 or 7 with --strategy pbft");
      plan = plan.withNodes(Integer.parseInt(asked.nodes()));
    }
    PbftSimulation.Plan whole = plan.only(selection()).by(pbftRules);
    return (seed, trace) -> PbftSimulation.run(seed, whole, trace);
  }

  private SeedRunner.Run quorum() {
    requireOnlyCommon();
    int seconds =
        asked.seconds() == null
            ? 80
            : number("--seconds", asked.seconds(), LEAST_SECONDS_OF_QUORUM, MOST_SECONDS);
    QuorumSimulation.Plan plan = QuorumSimulation.Plan.of(Duration.ofSeconds(seconds));
    if (asked.nodes() != null) {
      if (!List.of("3", "5").contains(asked.nodes()))
        throw Failure.usage("--nodes " + asked.nodes() + ": 3 or 5 with --strategy quorum");
      plan = plan.withNodes(Integer.parseInt(asked.nodes()));
    }
    QuorumSimulation.Plan whole =
        (asked.strategy().equals("merge") ? plan.withObjects() : plan).only(selection());
    return (seed, trace) -> QuorumSimulation.run(seed, whole, trace);
  }

  private SeedRunner.Run plugin() {
    EngineSimulation.Plan plan = planOfPlugin();
    requireOnlyCommon();
    if (asked.seconds() != null)
      plan =
          plan.lasting(
              Duration.ofSeconds(
                  number("--seconds", asked.seconds(), LEAST_SECONDS_OF_PLUGINS, MOST_SECONDS)));
    if (asked.nodes() != null)
      plan = plan.withNodes(number("--nodes", asked.nodes(), 1, MOST_NODES_OF_PLUGINS));
    EngineSimulation.Plan whole = plan.only(selection());
    return (seed, trace) -> EngineSimulation.run(seed, whole, trace);
  }

  private EngineSimulation.Plan planOfPlugin() {
    List<String> names = new ArrayList<>(builtIn().keySet());
    String last = names.removeLast();
    List<String> hints = new ArrayList<>(List.of(String.join(", ", names) + " or " + last));
    hints.add("all runs each of them");
    List<Plugin> plugins = Plugins.find(CheckedSettings.load(), hints::add).all();
    for (Plugin plugin : plugins) {
      for (EngineType type : plugin.types())
        if (type.strategy().equals(asked.strategy())) return EngineSimulation.Plan.of(plugin, type);
      hints.add("a plug-in adds " + String.join(", ", plugin.strategies()));
    }
    if (plugins.isEmpty()) hints.add("lib/plugins or PLUGINS_DIR has no usable plug-in");
    throw Failure.usage("--strategy " + asked.strategy() + ": " + String.join("; ", hints));
  }

  private SeedRunner.Run groups(GroupsSimulation.Plan plan) {
    return fixed((seed, trace) -> GroupsSimulation.run(seed, plan, trace));
  }

  private boolean isCombined() {
    return asked.strategy().equals("combined");
  }

  private SeedRunner.Run combined() {
    requireRaft("--short", asked.shortPlan());
    requireRaft("--rate", asked.rate() != null);
    requireRaft("--operations", asked.operations() != null);
    requireRaft("--nodes", asked.nodes() != null);
    requireRaft("--seconds", asked.seconds() != null);
    Selection selection = selection();
    LongFunction<Set<WorkloadKind>> workloads = workloadsOfSeeds();
    return (seed, trace) ->
        GroupsSimulation.run(seed, combinedPlan(workloads.apply(seed), selection), trace);
  }

  private GroupsSimulation.Plan combinedPlan(Set<WorkloadKind> workloads, Selection selection) {
    return Rules.replace(GroupsSimulation.Plan.combined(workloads, selection), raftRules);
  }

  private Optional<Set<WorkloadKind>> workloads() {
    try {
      return Optional.ofNullable(asked.workloads()).map(WorkloadKind::parse);
    } catch (IllegalArgumentException wrong) {
      throw Failure.usage("--workloads: " + wrong.getMessage());
    }
  }

  private LongFunction<Set<WorkloadKind>> workloadsOfSeeds() {
    Optional<Set<WorkloadKind>> chosen = workloads();
    try {
      Set<WorkloadKind> favored =
          asked.favor() == null ? Set.of() : WorkloadKind.parseFavored(asked.favor());
      return seed -> chosen.orElseGet(() -> WorkloadKind.drawnBy(seed, favored));
    } catch (IllegalArgumentException wrong) {
      throw Failure.usage("--favor: " + wrong.getMessage());
    }
  }

  private Optional<Coverage> coverage() {
    return isCombined()
        ? Optional.of(new Coverage(workloads(), workloadsOfSeeds()))
        : Optional.empty();
  }

  /** Returns a simulation whose seed decides everything. */
  private SeedRunner.Run fixed(SeedRunner.Run run) {
    requireOnlyCommon();
    requireRaft("--nodes", asked.nodes() != null);
    requireRaft("--seconds", asked.seconds() != null);
    requireRaft("--faults", asked.faults() != null);
    return run;
  }

  private SeedRunner.Run entities() {
    requireOnlyCommon();
    requireRaft("--nodes", asked.nodes() != null);
    requireRaft("--seconds", asked.seconds() != null);
    EntitySimulation.Plan plan = EntitySimulation.Plan.withCuts(selection());
    return (seed, trace) -> EntitySimulation.run(seed, plan, trace);
  }

  /** Refuses what only the simulation of Raft has. */
  private void requireOnlyCommon() {
    requireRaft("--short", asked.shortPlan());
    requireRaft("--rate", asked.rate() != null);
    requireRaft("--shrink", asked.shrink());
    requireRaft("--operations", asked.operations() != null);
  }

  private void requireRaft(String option, boolean given) {
    if (given) throw Failure.usage(option + ": not with --strategy " + asked.strategy());
  }

  private ExitCode simulate(SeedRange range, SeedRunner.Run run, int atOnce, Terminal terminal) {
    long begun = System.nanoTime();
    SeedRunner seedRunner = start(range, run, atOnce, terminal);
    Interruption interruption = new Interruption(seedRunner::stop, LAST_WORD);
    try {
      Collection<Simulation.Report> reports = seedRunner.await().values();
      requireMet(range, reports);
      Summary summary = Summary.of(List.of()).with(coverage());
      reports.forEach(summary::add);
      Duration real = Duration.ofNanos(System.nanoTime() - begun);
      terminal.clear();
      summary.failed().stream().limit(MOST_SHOWN).forEach(failed -> tell(failed, terminal));
      if (summary.failed().size() > MOST_SHOWN)
        terminal.say(
            summary.failed().stream()
                .skip(MOST_SHOWN)
                .map(failed -> Long.toString(failed.seed()))
                .collect(Collectors.joining(", ", "further seeds with a violation: ", "")));
      if (!summary.failed().isEmpty()) tellMore(summary.failed().get(0), terminal);
      summary.lines(range, real).forEach(terminal::say);
      terminal.result(summary.json(asked.options()));
      return summary.hasPassed() ? ExitCode.OK : ExitCode.VIOLATION;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw Failure.of(ExitCode.INTERNAL, "interrupted");
    } finally {
      interruption.end();
    }
  }

  /** After the run, since only that shows what a seed draws. */
  private static void requireMet(SeedRange range, Collection<Simulation.Report> reports) {
    for (Simulation.Report report : reports) {
      if (report.unmet().isEmpty()) continue;
      List<String> some = report.unmet().stream().limit(MOST_SHOWN).toList();
      String more = report.unmet().size() > MOST_SHOWN ? ", …" : "";
      throw Failure.usage(
          String.format(
              Locale.ROOT,
              "--faults, --operations: with these options seed %s has no %s%s",
              range,
              String.join(", ", some),
              more));
    }
  }

  private SeedRunner start(SeedRange range, SeedRunner.Run run, int atOnce, Terminal terminal) {
    Optional<Consumer<String>> listener =
        asked.trace() ? Optional.of(terminal::print) : Optional.empty();
    SeedRunner.Listener progress = asked.trace() ? report -> {} : new Progress(range, terminal);
    return SeedRunner.start(range.first(), range.last(), run, atOnce, listener, progress);
  }

  private void tell(Simulation.Report failed, Terminal terminal) {
    Story.brief(failed, asked.options()).forEach(terminal::say);
  }

  private void tellMore(Simulation.Report failed, Terminal terminal) {
    if (asked.shrink()) {
      terminal.progress("shrinking seed " + failed.seed(), "");
      Shrinker.Limits limits = new Shrinker.Limits(SHRINK_RUNS, SHRINK_TIME, System::nanoTime);
      List<String> options = asked.planOptions();
      Shrinker.Shrunk shrunk =
          isCombined()
              ? Shrinker.shrink(
                  failed,
                  workloadsOfSeeds().apply(failed.seed()),
                  selection(),
                  (kinds, selected) ->
                      GroupsSimulation.run(failed.seed(), combinedPlan(kinds, selected)),
                  limits)
              : Shrinker.shrink(failed, plan(), limits);
      if (isCombined())
        options.addAll(List.of("--workloads", WorkloadKind.words(shrunk.workloads())));
      terminal.clear();
      Story.shrunk(shrunk, options).forEach(terminal::say);
    } else if (!asked.trace()) {
      Story.end(failed).forEach(terminal::say);
    }
  }

  private Simulation.Plan plan() {
    Simulation.Plan plan =
        asked.shortPlan() ? Simulation.Plan.small() : Simulation.Plan.of(length());
    if (asked.nodes() != null) plan = plan.withNodes(oddNodes());
    if (asked.rate() != null) plan = plan.withRate(number("--rate", asked.rate(), 1, MOST_RATE));
    return plan.only(selection()).by(raftRules);
  }

  private Duration length() {
    return Duration.ofSeconds(
        asked.seconds() == null
            ? 60
            : number("--seconds", asked.seconds(), LEAST_SECONDS, MOST_SECONDS));
  }

  private int oddNodes() {
    if (List.of("3", "5", "7").contains(asked.nodes())) return Integer.parseInt(asked.nodes());
    throw Failure.usage("--nodes " + asked.nodes() + ": 3, 5 or 7");
  }

  private Selection selection() {
    return new Selection(
        Optional.ofNullable(asked.faults()).map(words -> ids("--faults", words)),
        Optional.ofNullable(asked.operations()).map(words -> ids("--operations", words)));
  }

  private static SortedSet<String> ids(String option, String words) {
    try {
      return Selection.parse(words);
    } catch (IllegalArgumentException wrong) {
      throw Failure.usage(option + ": " + wrong.getMessage());
    }
  }

  private static void requireOne(SeedRange range, String option, boolean given) {
    if (!given || range.isOne()) return;
    throw Failure.usage(option + ": only with one seed, as in --seeds " + range.first());
  }

  private static int number(String option, String words, int least, int most) {
    boolean fits = words.matches("\\d{1,9}");
    int value = fits ? Integer.parseInt(words) : -1;
    if (fits && value >= least && value <= most) return value;
    throw Failure.usage(option + " " + words + ": a number from " + least + " to " + most);
  }
}
