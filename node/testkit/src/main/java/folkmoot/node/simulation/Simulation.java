package folkmoot.node.simulation;

import folkmoot.node.NodeRules;
import folkmoot.node.journal.JournalRule;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.raft.RaftRules;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Runs a whole cluster of production actors in one thread and on virtual time. All random choices
 * follow from one seed. In the first phase faults happen, and no guarantee may be violated. In the
 * second phase the faults end, and all operations must complete.
 *
 * <p>Several simulations can run in parallel, each in a thread of its own.
 */
public final class Simulation extends SimulationDriver {
  private static final Duration STEP = Duration.ofSeconds(1);

  /** A replica that catches up gains more entries than this in each {@link #STEP}. */
  private static final long STEADY_ENTRIES = 50;

  /**
   * What is run.
   *
   * @param keys how many keys there are, all alike; empty for a workload as the seed draws it
   * @param faulty how long faults happen
   * @param healed how long the cluster then has to serve every client once more, and to be quiet
   * @param nodes how many nodes; empty for 3, 5 or 7 as the seed draws it
   * @param rate how many operations a virtual second; empty for what the seed draws
   * @param selection which of the faults and operations happen
   * @param rules by which the replicas decide
   * @param journal what their journals insist on
   */
  public record Plan(
      int clients,
      OptionalInt keys,
      Duration faulty,
      Duration healed,
      OptionalInt nodes,
      OptionalInt rate,
      Selection selection,
      RaftRules rules,
      JournalRule journal) {

    /** The healed time of a long plan: what it took at the least, and to spare. */
    private static final Duration HEALING = Duration.ofSeconds(10);

    /** Ten seconds of faults and few keys, by the rules of the papers. */
    public static Plan small() {
      return new Plan(
          5,
          OptionalInt.of(3),
          Duration.ofSeconds(10),
          Duration.ofSeconds(8),
          OptionalInt.empty(),
          OptionalInt.empty(),
          Selection.ALL,
          RaftRules.paper(),
          JournalRule.strict());
    }

    /**
     * Everything as the seed draws it, by the rules of the papers.
     *
     * @param virtual how long, at least 20 s, the last 10 of them healed
     */
    public static Plan of(Duration virtual) {
      return new Plan(
          20,
          OptionalInt.empty(),
          virtual.minus(HEALING),
          HEALING,
          OptionalInt.empty(),
          OptionalInt.empty(),
          Selection.ALL,
          RaftRules.paper(),
          JournalRule.strict());
    }

    /** The same with so many nodes: 3, 5 or 7. */
    public Plan withNodes(int count) {
      return new Plan(
          clients, keys, faulty, healed, OptionalInt.of(count), rate, selection, rules, journal);
    }

    /** The same with so many operations a second, of all clients together. */
    public Plan withRate(int operations) {
      return new Plan(
          clients,
          keys,
          faulty,
          healed,
          nodes,
          OptionalInt.of(operations),
          selection,
          rules,
          journal);
    }

    /** The same, and only these faults and operations happen. */
    public Plan only(Selection selected) {
      return new Plan(clients, keys, faulty, healed, nodes, rate, selected, rules, journal);
    }

    /** The same by other rules. */
    public Plan by(RaftRules others) {
      return new Plan(clients, keys, faulty, healed, nodes, rate, selection, others, journal);
    }
  }

  /** A fault or an operation that has happened, with the id that {@link Selection} knows. */
  public record Event(String id, Duration at, String what) {
    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%10.3f ms  %-6s %s", at.toNanos() / 1e6, id, what);
    }
  }

  /**
   * What came of it.
   *
   * @param conditions what the seed decided once
   * @param steps how many messages, and what else they had to do, actors have handled
   * @param operations of clients that have an outcome, or one that nobody knows
   * @param acknowledged writes that clients were told to be done
   * @param lost those of them that the cluster has not got in the end
   * @param faults how often each kind happened; {@code partition} is the sum of its shapes, and of
   *     {@code delay} there is one for each change of how long messages take
   * @param messages how many frames or messages were sent, lost, duplicated, overtaken, cut
   * @param undecided promises of which no judge could say in time whether they were kept
   * @param violations what was found wrong; empty if nothing was
   * @param trace the last events before the first violation
   * @param events if something was wrong, the faults that happened
   * @param asked if something was wrong, what clients asked
   * @param unmet if nothing was, the ids of the plan's selection that the seed has not drawn
   */
  public record Report(
      long seed,
      String conditions,
      long steps,
      Duration virtual,
      long operations,
      long acknowledged,
      long unknown,
      long lost,
      int termsLed,
      SortedMap<String, Integer> faults,
      SortedMap<String, Long> messages,
      long traceHash,
      List<String> undecided,
      List<String> violations,
      List<String> trace,
      List<Event> events,
      List<Event> asked,
      SortedSet<String> unmet) {

    /** The invariant that was violated first. */
    public Optional<String> kind() {
      return violations.stream().findFirst().map(ViolationLog::kind);
    }
  }

  private final Plan plan;
  private final Conditions conditions;
  private final RaftInvariants invariants;
  private final RaftCluster cluster;
  private final RaftFaults faults;
  private final LivenessInvariant liveness;
  private final History history;
  private final Watchers watchers;

  private Simulation(
      long seed, Plan plan, Optional<Consumer<String>> trace, Consumer<RaftFault> strike) {
    super(seed, trace);
    this.plan = plan;
    conditions = Conditions.draw(lots, plan);
    history = new History(this::nowNanos);
    int mostFactor = RaftCluster.mostFactor(lots);
    invariants = new RaftInvariants(log, conditions.nodes(), conditions.applied(), mostFactor);
    NodeRules rules =
        RaftCluster.withBackOff(
            NodeRules.STANDARD.with(plan.rules()).with(plan.journal()), mostFactor);
    cluster =
        new RaftCluster(
            world,
            conditions,
            GroupInvariants.of(RaftCluster.GROUP, invariants),
            rules,
            Optional.empty());
    faults = new RaftFaults(world, cluster, conditions, plan.selection(), strike);
    watchers = new Watchers(log, invariants, conditions);
    liveness =
        new LivenessInvariant(world, cluster, invariants, conditions.snapshots().spareEntries());
  }

  /** Runs one seed to its end, or to the first violation. */
  public static Report run(long seed, Plan plan) {
    return new Simulation(seed, plan, Optional.empty(), RaftFault::strike).runSeed();
  }

  /** Runs one seed, and gives {@code trace} a line for each event. */
  public static Report run(long seed, Plan plan, Consumer<String> trace) {
    return new Simulation(seed, plan, Optional.of(trace), RaftFault::strike).runSeed();
  }

  /** Runs one seed in which each fault by the clock is this one, whatever the mood. */
  static Report runWith(long seed, Plan plan, Consumer<RaftFault> strike) {
    return new Simulation(seed, plan, Optional.empty(), strike).runSeed();
  }

  @Override
  Setup setup() {
    return new Setup(cluster, faults, conditions.toString());
  }

  @Override
  void disturb() {
    RaftClient.Context context =
        new RaftClient.Context(cluster, conditions, plan.selection(), invariants, history);
    long intervalNanos =
        conditions.rate() == 0 ? 0 : 1_000_000_000L * plan.clients() / conditions.rate();
    for (int client = 1; client <= plan.clients(); client++)
      start(
          conditions.gateways()
              ? new GatewayClient(context, client, plan.rate().isPresent() ? intervalNanos : 0)
              : new ReplicaClient(context, client, intervalNanos));
    watchers.start(cluster.system(), cluster, lots, conditions.watchers());
    faults.begin(invariants);
    liveness.watchLeaders();
    go(plan.faulty());
  }

  @Override
  void settle() {
    watchers.finish();
    go(plan.healed().minus(LivenessInvariant.QUIET).minus(STEP));
    // With one entry for each round trip, a replica may need longer. It gets time only while it
    // gains.
    long before;
    do {
      before = liveness.backlog();
      go(STEP);
    } while (liveness.backlog() > STEADY_ENTRIES && before - liveness.backlog() > STEADY_ENTRIES);
    liveness.beginQuiet();
    watchers.remember();
    go(LivenessInvariant.QUIET);
  }

  @Override
  void judge() {
    liveness.judge();
    history
        .judge(invariants.committed(), invariants::outcome)
        .forEach(wrong -> log.violated("%s", wrong));
    invariants.judgeOutcomes();
    watchers.judge();
    judgeHistory(
        history.ended(), Optional.of(liveness.content(conditions.workload().allKeys())), "");
    long lost = liveness.lost(history);
    log.check(lost == 0, "lost: %s acknowledged writes are not there in the end", lost);
  }

  @Override
  Totals totals() {
    return new Totals(
        history.operations(),
        history.acknowledged(),
        history.unknown(),
        liveness.lost(history),
        invariants.termsLed());
  }

  @Override
  List<Event> operations() {
    return history.events();
  }

  @Override
  SortedSet<String> unmetOperations() {
    SortedSet<String> unmet = new TreeSet<>();
    plan.selection().operations().ifPresent(unmet::addAll);
    unmet.removeAll(history.askedIds());
    return unmet;
  }
}
