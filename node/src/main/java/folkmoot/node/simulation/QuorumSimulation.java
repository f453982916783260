package folkmoot.node.simulation;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.Dot;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.KeyState.Latest;
import folkmoot.protocol.quorum.KeyState.Siblings;
import folkmoot.protocol.quorum.Level;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.quorum.Version;
import folkmoot.protocol.quorum.check.KnownWrites;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * As a {@link Simulation}, of a quorum keyspace: its members crash, are cut off, and lose their
 * disks with all data. On some seeds its copies move meanwhile. In the end all must show the same,
 * and exactly what no user has replaced.
 */
public final class QuorumSimulation {
  private static final int USERS = 5;

  /** Machines without a copy at first, on seeds with moves. */
  private static final int SPARE = 2;

  /** How long all members must then be quiet, and forget what was deleted. */
  private static final Duration HEALED = Duration.ofSeconds(50);

  /**
   * What is run.
   *
   * @param nodes 3 to 5; empty for what the seed draws
   * @param faulty how long faults happen
   * @param moves whether copies move; empty for what the seed draws
   */
  public record Plan(
      OptionalInt nodes,
      Duration faulty,
      Selection selection,
      QuorumRules rules,
      Optional<Boolean> moves) {
    public static Plan usual() {
      return of(Duration.ofSeconds(80));
    }

    /**
     * @param virtual how long, at least 60 s, the last 50 of them healed
     */
    public static Plan of(Duration virtual) {
      return new Plan(
          OptionalInt.empty(),
          virtual.minus(HEALED),
          Selection.ALL,
          QuorumRules.standard(),
          Optional.empty());
    }

    /** The same with so many nodes. */
    public Plan withNodes(int count) {
      return new Plan(OptionalInt.of(count), faulty, selection, rules, moves);
    }

    /** The same, and only these faults happen. */
    public Plan only(Selection selected) {
      return new Plan(nodes, faulty, selected, rules, moves);
    }

    /** The same with moves on every seed, or on none. */
    public Plan withMoves(boolean always) {
      return new Plan(nodes, faulty, selection, rules, Optional.of(always));
    }

    /** The same by other rules. */
    public Plan by(QuorumRules others) {
      return new Plan(nodes, faulty, selection, others, moves);
    }
  }

  private final long seed;
  private final Plan plan;
  private final int nodes;
  private final ConflictPolicy policy;
  private final boolean losesDisks;
  private final int keys;
  private final int userPause;
  private final String conditions;
  private final SeededRandom lots;
  private final ViolationLog log;
  private final LivelockInvariant livelock;
  private final VirtualTime time;
  private final SimulatedNetwork network;
  private final KnownWrites writes;
  private final QuorumCluster cluster;
  private final QuorumJudge names;
  private final OverlapInvariant overlap;
  private final QuorumFaults faults;
  private final Optional<QuorumOperator> operator;
  private final QuorumUser.SafeLevels levels;
  private final QuorumUser.OperationCounts operations = new QuorumUser.OperationCounts();
  private int finished;

  private QuorumSimulation(long seed, Plan plan, Optional<Consumer<String>> listener) {
    this.seed = seed;
    this.plan = plan;
    this.lots = new SeededRandom(seed);
    Random chance = lots.of("conditions", 0);
    int drawn = new int[] {3, 3, 3, 5}[chance.nextInt(4)];
    this.nodes = plan.nodes().orElse(drawn);
    this.policy = ConflictPolicy.values()[chance.nextInt(ConflictPolicy.values().length)];
    this.losesDisks = chance.nextInt(3) == 0;
    this.keys = new int[] {1, 2, 6, 20}[chance.nextInt(4)];
    this.userPause = new int[] {20, 200, 1000}[chance.nextInt(3)];
    Random ofMoves = lots.of("moves", 0);
    boolean moves = plan.moves().orElse(ofMoves.nextBoolean());
    this.levels =
        moves && !losesDisks
            ? QuorumUser.SafeLevels.draw(ofMoves)
            : QuorumUser.SafeLevels.MAJORITIES;
    this.time = new VirtualTime(lots);
    this.log =
        listener
            .map(each -> new ViolationLog(time::nowNanos, each))
            .orElseGet(() -> new ViolationLog(time::nowNanos));
    this.livelock = new LivelockInvariant(time, log);
    this.network = new SimulatedNetwork(time, lots);
    this.writes = new KnownWrites(policy);
    Machines.World world = new Machines.World(time, network, log, lots);
    SimulatedConnections.Kind[] kinds = SimulatedConnections.Kind.values();
    double drift = chance.nextBoolean() ? 0.05 : 0;
    int skew = new int[] {0, 500, 5000}[chance.nextInt(3)];
    this.names = new QuorumJudge(log);
    this.cluster =
        new QuorumCluster(
            world,
            new Machines.Settings(
                moves ? nodes + SPARE : nodes, drift, skew, kinds[chance.nextInt(kinds.length)]),
            nodes,
            new QuorumCluster.Parts(
                policy,
                plan.rules(),
                chance.nextBoolean() ? 1 : 2000,
                chance.nextBoolean() ? 10 : 1 << 20,
                names));
    this.overlap = new OverlapInvariant(cluster, Level.parse(levels.read()), log);
    int faultPause = new int[] {400, 1500, 6000}[chance.nextInt(3)];
    this.operator =
        moves
            ? Optional.of(new QuorumOperator(world, cluster, losesDisks ? 2 : 1))
            : Optional.empty();
    this.faults =
        new QuorumFaults(world, cluster, plan.selection(), faultPause, losesDisks, operator);
    this.conditions =
        String.format(
            Locale.ROOT,
            "[nodes=%d, %s, keys=%d, losesDisks=%s, drift=%s, skew=%d, pause=%d, moves=%s, %s]",
            nodes,
            policy,
            keys,
            losesDisks,
            drift,
            skew,
            faultPause,
            moves,
            levels);
  }

  /** Runs one seed to its end, or to the first violation. */
  public static Simulation.Report run(long seed, Plan plan) {
    return new QuorumSimulation(seed, plan, Optional.empty()).run();
  }

  /**
   * The same, told as it happens.
   *
   * @param listener gets a line for each event, in its order
   */
  public static Simulation.Report run(long seed, Plan plan, Consumer<String> listener) {
    return new QuorumSimulation(seed, plan, Optional.of(listener)).run();
  }

  private Simulation.Report run() {
    log.note("seed %s: %s", seed, conditions);
    try (SimulatedSystem system = SimulatedSystem.start(time)) {
      cluster.startAll(system);
      List<ActorRef<QuorumUser.Command>> users = startUsers(system);
      faults.begin();
      operator.ifPresent(QuorumOperator::begin);
      go(plan.faulty());
      faults.heal();
      users.forEach(user -> user.tell(new QuorumUser.Finish()));
      go(HEALED);
      Keyspace.Group group = cluster.catalog().group();
      log.check(group.move().isEmpty(), "liveness: the move of %s has not ended", group);
      log.check(
          finished == USERS,
          "liveness: %s of %s users were served after all was healed",
          finished,
          USERS);
      if (log.none()) judge();
    }
    return report();
  }

  private void go(Duration span) {
    time.runUntil(time.nowNanos() + span.toNanos(), () -> livelock.allIsWell() && log.none());
  }

  private List<ActorRef<QuorumUser.Command>> startUsers(SimulatedSystem system) {
    List<ActorRef<QuorumUser.Command>> users = new ArrayList<>();
    for (int number = 1; number <= USERS; number++) {
      QuorumUser.World world =
          new QuorumUser.World(
              number,
              keys,
              cluster.machines().members().size(),
              userPause,
              losesDisks,
              levels,
              cluster::engineOf,
              time::nowNanos,
              writes,
              (nodeId, key, timeMicros) ->
                  overlap.acknowledged(names.nameOf(nodeId, key, timeMicros)),
              operations,
              () -> finished++,
              log);
      users.add(system.spawn(QuorumUser.create(world, lots), "user-" + number));
    }
    return users;
  }

  private void judge() {
    List<SortedMap<String, KeyState>> contents =
        cluster.keepers().stream().map(cluster::content).toList();
    SortedMap<String, KeyState> first = contents.get(0);
    for (SortedMap<String, KeyState> content : contents)
      log.check(shown(content).equals(shown(first)), "convergence: %s and %s", first, content);
    SortedSet<String> deleted = new TreeSet<>();
    first.forEach(
        (key, state) -> {
          if (state.isDeleted()) deleted.add(key);
        });
    log.check(deleted.isEmpty(), "collection: the deletions of %s are kept", deleted);
    for (String key : writes.keys()) {
      SortedMap<Dot, Version> versions = versions(first.get(key));
      List<Integer> values = versions.values().stream().map(QuorumSimulation::number).toList();
      long latest = versions.values().stream().mapToLong(Version::timeMicros).max().orElse(0);
      writes
          .judge(key, values, latest, time.nowNanos())
          .forEach(wrong -> log.violated("%s", wrong));
    }
  }

  private static SortedMap<Dot, Version> versions(KeyState state) {
    if (state instanceof Siblings siblings) return siblings.versions();
    SortedMap<Dot, Version> versions = new TreeMap<>();
    if (state instanceof Latest latest)
      latest.version().ifPresent(version -> versions.put(latest.dot(), version));
    return versions;
  }

  private static int number(Version version) {
    return Integer.parseInt(new String(version.value(), StandardCharsets.UTF_8));
  }

  /** What clients see. One member may know of more writes that are gone. */
  private static SortedMap<String, Object> shown(SortedMap<String, KeyState> content) {
    SortedMap<String, Object> shown = new TreeMap<>();
    content.forEach(
        (key, state) ->
            shown.put(key, state instanceof Siblings siblings ? siblings.versions() : state));
    return shown;
  }

  private Simulation.Report report() {
    boolean sound = log.none();
    SortedSet<String> unmet = new TreeSet<>();
    plan.selection().faults().ifPresent(unmet::addAll);
    unmet.removeAll(faults.drawn());
    return new Simulation.Report(
        seed,
        conditions,
        time.steps(),
        Duration.ofNanos(time.nowNanos()),
        operations.answered + operations.unknown,
        operations.acknowledgedWrites,
        operations.unknown,
        log.violations().stream().filter(violation -> violation.contains("lost: ")).count(),
        0,
        faults.counts(),
        network.messages(),
        time.traceHash(),
        List.of(),
        log.violations(),
        sound ? List.of() : log.trace(),
        sound ? List.of() : faults.happened(),
        List.of(),
        sound ? unmet : new TreeSet<>());
  }
}
