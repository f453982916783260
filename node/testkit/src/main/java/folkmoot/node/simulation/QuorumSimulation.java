package folkmoot.node.simulation;

import folkmoot.node.quorum.QuorumObserver;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.protocol.data.JsonValue;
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
import java.util.function.Predicate;

/**
 * As a {@link Simulation}, of a quorum keyspace: its members crash, are cut off, and lose their
 * disks with all data. On some seeds its copies move meanwhile. In the end all must show the same,
 * and exactly what no user has replaced.
 *
 * <p>{@code --strategy quorum} simulates one quorum keyspace on three or five nodes, with {@code
 * siblings} or {@code lww} for conflicts. Clients read and write at {@code one} and at {@code
 * quorum}, with and without a causal context.
 *
 * <p>All faults of machines, disks, clocks and the network occur, except damaged data. On a third
 * of the seeds, nodes also lose their disks and come back on empty ones.
 *
 * <p>On every fifth seed, the clock of one node is a day ahead for up to 3 s, again and again
 * ({@code clock_jump}), and the node may restart meanwhile. When the faults are healed, all clocks
 * are set a day ahead.
 *
 * <p>On half of the seeds there are two more nodes, and copies are added, removed and exchanged.
 * Such moves are also cancelled or get another target, dead nodes are removed, and nodes learn the
 * catalog late or start with an older one. Some of these seeds write at {@code all} and read at
 * {@code one}, or the other way round.
 *
 * <p>The simulation checks:
 *
 * <ul>
 *   <li>No two writes get the same id, and nothing is sent or confirmed before it is synced.
 *   <li>A read of a majority shows every earlier write of a majority, unless it was replaced.
 *   <li>When a write is acknowledged, and at each step of a move, so many disks have it that no
 *       read with r + w &gt; n could miss it.
 *   <li>Every move ends.
 *   <li>On seeds without moves, a clock that jumps dates only the keys that its node writes after a
 *       start during the jump.
 *   <li>At the end, all copies are equal. No acknowledged write is missing, no replaced value is
 *       back, and all tombstones are gone.
 * </ul>
 *
 * <p>Some messages are held back until the tombstones are gone. If one of them deletes a key, the
 * copies get 25 s more to drop the new tombstone.
 *
 * <p>{@code --strategy merge} has other clients under the same faults. They read objects, write
 * them back with one field changed, and give keys a TTL. One more client puts, patches and deletes
 * without contexts. A read of a majority must show the latest write of each field, and nothing that
 * was replaced or has expired.
 */
public final class QuorumSimulation extends SimulationDriver {
  private static final int USERS = 5;

  /** Machines without a copy at first, on seeds with moves. */
  private static final int SPARE = 2;

  /** How long all members must then be quiet, and forget what was deleted. */
  static final Duration HEALED = Duration.ofSeconds(50);

  private static final Duration AFTER_LATE_FRAMES = Duration.ofSeconds(5);
  private static final int COLLECTION_SECONDS = 25;

  /**
   * Describes a run.
   *
   * @param nodes 3 to 5; empty for what the seed draws
   * @param faulty how long faults happen
   * @param moves whether copies move; empty for what the seed draws
   * @param hasObjects true for the users of fields and lifetimes
   */
  public record Plan(
      OptionalInt nodes,
      Duration faulty,
      Selection selection,
      QuorumRules rules,
      Optional<Boolean> moves,
      boolean hasObjects) {
    public static Plan usual() {
      return of(Duration.ofSeconds(80));
    }

    /**
     * Returns a plan of another length.
     *
     * @param virtual how long, at least 60 s, the last 50 of them healed
     */
    public static Plan of(Duration virtual) {
      return new Plan(
          OptionalInt.empty(),
          virtual.minus(HEALED),
          Selection.ALL,
          QuorumRules.standard(),
          Optional.empty(),
          false);
    }

    /** The same with so many nodes. */
    public Plan withNodes(int count) {
      return new Plan(OptionalInt.of(count), faulty, selection, rules, moves, hasObjects);
    }

    /** The same, and only these faults happen. */
    public Plan only(Selection selected) {
      return new Plan(nodes, faulty, selected, rules, moves, hasObjects);
    }

    /** The same with moves on every seed, or on none. */
    public Plan withMoves(boolean always) {
      return new Plan(nodes, faulty, selection, rules, Optional.of(always), hasObjects);
    }

    public Plan withObjects() {
      return new Plan(nodes, faulty, selection, rules, moves, true);
    }
  }

  private final Plan plan;
  private final String conditions;
  private final KnownWrites writes;
  private final QuorumCluster cluster;
  private final QuorumFaults faults;
  private final Optional<QuorumOperator> operator;
  private final QuorumUser.World users;
  private final FieldHistory fields = new FieldHistory(log);
  private final ClockJumps jumps;
  private final boolean hasJumps;
  private final boolean merges;
  private final int contextFreePause;

  QuorumSimulation(long seed, Plan plan, Optional<Consumer<String>> trace) {
    super(seed, trace);
    this.plan = plan;
    Random random = lots.of("conditions", 0);
    int nodes = plan.nodes().orElse(random.nextInt(4) == 3 ? 5 : 3);
    ConflictPolicy policy =
        List.of(ConflictPolicy.SIBLINGS, ConflictPolicy.LWW).get(random.nextInt(2));
    if (plan.hasObjects() && seed % 4 != 0) policy = ConflictPolicy.MERGE;
    merges = policy == ConflictPolicy.MERGE;
    contextFreePause = hasQuickWrites(seed) ? 10 : 200;
    boolean losesDisks = random.nextInt(3) == 0;
    int keys = new int[] {1, 2, 6, 20}[random.nextInt(4)];
    int userPause = new int[] {20, 200, 1000}[random.nextInt(3)];
    Random ofMoves = lots.of("moves", 0);
    boolean moves = plan.moves().orElse(ofMoves.nextBoolean());
    QuorumUser.SafeLevels levels =
        moves && !losesDisks && !plan.hasObjects()
            ? QuorumUser.SafeLevels.draw(ofMoves)
            : QuorumUser.SafeLevels.MAJORITIES;
    boolean hasRealCatalog = !moves && !losesDisks && lots.of("real catalog", 0).nextBoolean();
    Machines.Settings machines =
        Machines.Settings.draw(moves ? nodes + SPARE : nodes, 5000, random);
    jumps = new ClockJumps(world);
    hasJumps = hasClockJumps(seed) && !plan.hasObjects();
    // A move may leave an only copy, whose clock nobody checks.
    QuorumJudge names = new QuorumJudge(log, hasJumps && !moves ? jumps : QuorumObserver.NONE);
    writes = new KnownWrites(policy);
    cluster =
        new QuorumCluster(
            world,
            machines,
            nodes,
            new QuorumCluster.Parts(
                policy,
                plan.rules(),
                random.nextBoolean() ? 1 : 2000,
                random.nextBoolean() ? 10 : 1 << 20,
                names,
                hasRealCatalog));
    OverlapInvariant overlap = new OverlapInvariant(cluster, Level.parse(levels.read()), log);
    int faultPause = new int[] {400, 1500, 6000}[random.nextInt(3)];
    operator =
        moves
            ? Optional.of(new QuorumOperator(world, cluster, losesDisks ? 2 : 1))
            : Optional.empty();
    faults = new QuorumFaults(world, cluster, plan.selection(), faultPause, losesDisks, operator);
    users =
        new QuorumUser.World(
            keys,
            userPause,
            losesDisks,
            seed % 3 == 0,
            levels,
            writes,
            (nodeId, key, timeMicros) ->
                overlap.acknowledged(names.nameOf(nodeId, key, timeMicros)),
            new QuorumUser.OperationCounts());
    conditions =
        String.format(
            Locale.ROOT,
            "[nodes=%d, %s, keys=%d, losesDisks=%s, drift=%s, skew=%d, pause=%d, moves=%s, %s, gateway=%s, realCatalog=%s]",
            nodes,
            policy,
            keys,
            losesDisks,
            machines.maxDrift(),
            machines.wallSkewMillis(),
            faultPause,
            moves,
            levels,
            users.viaGateway(),
            hasRealCatalog);
  }

  /** Tells whether writes without a context follow each other faster than they may spread. */
  static boolean hasQuickWrites(long seed) {
    return seed % 4 == 2;
  }

  /** Tells whether the wall clock of one machine jumps now and then. */
  static boolean hasClockJumps(long seed) {
    return seed % 5 == 0;
  }

  /** Runs one seed to its end, or to the first violation. */
  public static Simulation.Report run(long seed, Plan plan) {
    return new QuorumSimulation(seed, plan, Optional.empty()).runSeed();
  }

  /** Runs one seed, and gives {@code trace} a line for each event. */
  public static Simulation.Report run(long seed, Plan plan, Optional<Consumer<String>> trace) {
    return new QuorumSimulation(seed, plan, trace).runSeed();
  }

  @Override
  Setup setup() {
    return new Setup(cluster, faults, conditions);
  }

  @Override
  void disturb() {
    for (int user = 1; user <= USERS; user++)
      start(
          plan.hasObjects()
              ? new ObjectUser(cluster, user, users, fields, merges)
              : new QuorumUser(cluster, user, users));
    if (merges) start(new ContextFreeUser(cluster, fields, contextFreePause));
    faults.begin();
    if (hasJumps) jumps.begin(faults);
    operator.ifPresent(QuorumOperator::begin);
    go(plan.faulty());
  }

  @Override
  void settle() {
    if (hasJumps) jumps.end();
    go(HEALED.minus(AFTER_LATE_FRAMES));
    // These bring values whose deletion all members have forgotten by now.
    world.network().stragglers().releaseLast();
    go(AFTER_LATE_FRAMES);
    // A late frame may be a request to delete, or a write with a lifetime that ends in a deletion.
    // Each of these needs its own time to be forgotten.
    awaitCollection(state -> state.expiresMicros() != Version.NEVER);
    awaitCollection(KeyState::isDeleted);
    if (log.none())
      log.check(
          cluster.group().move().isEmpty(),
          "liveness: the move of %s has not ended",
          cluster.group());
  }

  private void awaitCollection(Predicate<KeyState> isGarbage) {
    goUntil(
        () ->
            cluster.keepers().stream()
                .flatMap(keeper -> cluster.content(keeper).values().stream())
                .noneMatch(isGarbage),
        Duration.ofSeconds(1),
        COLLECTION_SECONDS);
  }

  @Override
  Totals totals() {
    QuorumUser.OperationCounts counts = users.counts();
    return new Totals(
        counts.answered + counts.unknown,
        counts.acknowledgedWrites,
        counts.unknown,
        lostWrites(),
        0);
  }

  @Override
  void judge() {
    List<SortedMap<String, KeyState>> contents =
        cluster.keepers().stream().map(cluster::content).toList();
    SortedMap<String, KeyState> first = contents.get(0);
    for (SortedMap<String, KeyState> content : contents)
      log.check(shown(content).equals(shown(first)), "convergence: %s and %s", first, content);
    SortedSet<String> deleted = new TreeSet<>();
    first.forEach((key, state) -> {
      if (state.isDeleted()) deleted.add(key);
    });
    log.check(deleted.isEmpty(), "collection: the deletions of %s are kept", deleted);
    first.forEach((key, state) -> {
      log.check(
          state.expiresMicros() == Version.NEVER, "collection: %s has expired and is kept", key);
      if (plan.hasObjects())
        state
            .values()
            .values()
            .forEach(version ->
                fields.judge(key, JsonValue.parse(version.value()).orElseThrow(), nowNanos()));
    });
    for (String key : writes.keys()) {
      SortedMap<Dot, Version> versions = versions(first.get(key));
      List<Integer> values = versions.values().stream().map(QuorumSimulation::number).toList();
      long latest = versions.values().stream().mapToLong(Version::timeMicros).max().orElse(0);
      writes.judge(key, values, latest, nowNanos()).forEach(wrong -> log.violated("%s", wrong));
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

  /** Returns the values that clients see. Members may differ in the deletions that they keep. */
  private static SortedMap<String, Object> shown(SortedMap<String, KeyState> content) {
    SortedMap<String, Object> shown = new TreeMap<>();
    content.forEach((key, state) ->
        shown.put(
            key,
            switch (state) {
              case Siblings siblings -> siblings.versions();
              case KeyState.Fields _ -> state.values();
              case Latest _, KeyState.Nothing _ -> state;
            }));
    return shown;
  }
}
