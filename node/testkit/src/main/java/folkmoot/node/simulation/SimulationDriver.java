package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SeededRandom;
import folkmoot.node.simulation.machine.SmallLinks;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.checker.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs one seed: starts the cluster and the clients, lets faults happen, heals them, waits, and
 * judges. A new feature adds a {@link Workload}; a new engine extends this class.
 *
 * <p>Seeds also vary how the nodes run. Some send requests through the gateway, and others straight
 * to the engine. On every fifth seed, Raft nodes batch their work as under a high load. PBFT,
 * quorum and plug-in keyspaces get the real catalog (the list of keyspaces) on some seeds, and
 * otherwise a scripted one whose changes reach the nodes late. On about every sixth seed of PBFT,
 * the room for batches is full at all nodes.
 */
abstract class SimulationDriver {
  /** What the clients have done, for the report. */
  record Totals(long operations, long acknowledged, long unknown, long lost, int termsLed) {}

  /** What the seed has drawn; {@code conditions} describes it. */
  record Setup(SimulatedCluster cluster, Faults faults, String conditions) {}

  /** All moves and sagas must have ended so many seconds after all was healed. */
  static final int SETTLE_SECONDS = 60;

  final long seed;
  final Machines.World world;
  final ViolationLog log;
  final SeededRandom lots;

  /** The clients that must be served after the faults. */
  final List<ClientLoop> clients = new ArrayList<>();

  /** The checks that have run out of steps. */
  final List<String> undecided = new ArrayList<>();

  /** These start in this order, and are judged in the reverse one. */
  final List<Workload> workloads = new ArrayList<>();

  /** Each returns what must still end in the healed cluster. */
  final List<Supplier<List<String>>> awaited = new ArrayList<>();

  /** Is present if the calls of this seed have stamps. */
  Optional<LateCalls> late = Optional.empty();

  /** The load has begun at this virtual time. */
  long beganNanos;

  private final LivelockInvariant livelock;

  SimulationDriver(long seed, Optional<Consumer<String>> trace) {
    this.seed = seed;
    this.world = Machines.World.of(seed, trace);
    this.log = world.findings();
    this.lots = world.lots();
    this.livelock = new LivelockInvariant(world.time(), log);
    if (lots.isEvery(SmallLinks.EVERY)) world.network().smallLinks(Optional.of(new SmallLinks()));
  }

  abstract Setup setup();

  /** Adds the clients, begins the faults, and lets the time of faults pass. */
  void disturb() {
    for (Workload workload : workloads) if (log.none()) workload.start();
  }

  /** Lets time pass after all is healed, until the cluster should have come to rest. */
  void settle() {
    for (Workload workload : workloads) if (log.none()) workload.settle();
    workloads.forEach(workload -> awaited.add(workload::unfinished));
    await(() -> awaited.stream().flatMap(open -> open.get().stream()).toList(), SETTLE_SECONDS);
  }

  /** Waits until nothing has been unfinished for three seconds. */
  final void await(Supplier<List<String>> unfinished, int mostSeconds) {
    List<String> open = List.of();
    int calm = 0;
    for (int second = 0; second < mostSeconds && calm < 3 && log.none(); second++) {
      open = unfinished.get();
      calm = open.isEmpty() ? calm + 1 : 0;
      go(Duration.ofSeconds(1));
    }
    if (log.none()) log.check(calm > 0, "liveness: this does not end: %s", open);
  }

  /** Is called only if nothing was violated before, and all clients were served. */
  void judge() {
    for (int at = workloads.size() - 1; at >= 0 && log.none(); at--) workloads.get(at).judge();
  }

  abstract Totals totals();

  /** Returns the operations that a replay may leave out. */
  List<Simulation.Event> operations() {
    return List.of();
  }

  /** Returns the ids of the selected operations that were never asked. */
  SortedSet<String> unmetOperations() {
    return new TreeSet<>();
  }

  final Simulation.Report runSeed() {
    log.note("seed %s: %s", seed, setup().conditions());
    try (SimulatedCluster cluster = setup().cluster()) {
      if (log.none()) cluster.startAll();
      if (log.none()) disturb();
      setup().faults().heal();
      clients.forEach(ClientLoop::finish);
      if (log.none()) settle();
      if (areAllServed()) judge();
    }
    return report();
  }

  final void start(ClientLoop client) {
    clients.add(client);
    client.start();
  }

  final boolean areAllServed() {
    if (log.none())
      log.check(
          unserved().isEmpty(), "liveness: %s were not served after all was healed", unserved());
    return log.none();
  }

  final List<ClientLoop> unserved() {
    return clients.stream().filter(client -> !client.isFinished()).toList();
  }

  /** Lets virtual time pass, up to the first violation. */
  final void go(Duration span) {
    world.time().runUntil(nowNanos() + span.toNanos(), livelock::allIsWell);
  }

  /** Lets time pass in steps until the condition holds, but no more than {@code steps} of them. */
  final void goUntil(BooleanSupplier condition, Duration step, int steps) {
    for (int taken = 0; taken < steps && log.none() && !condition.getAsBoolean(); taken++) go(step);
  }

  final long nowNanos() {
    return world.time().nowNanos();
  }

  /** Runs the checkers that know nothing of logs on what the clients were told. */
  final void judgeHistory(
      List<Judges.Ended> ended,
      Optional<SortedMap<String, StateStore.Versioned>> content,
      String where) {
    Judges.Judgement judgement = Judges.judge(ended, content, nowNanos() + 1);
    judgement.violations().forEach(wrong -> log.violated("%s%s", wrong, where));
    undecided.addAll(judgement.undecided());
  }

  final void judgeVerdict(Verdict verdict) {
    switch (verdict) {
      case Verdict.Violation wrong -> log.violated("%s: %s", wrong.promise(), wrong.explanation());
      case Verdict.Unknown open -> undecided.add(open.promise() + ": " + open.reason());
      case Verdict.Pass _ -> {}
    }
  }

  private Simulation.Report report() {
    boolean isSound = log.none();
    Totals totals = totals();
    SortedSet<String> unmet = setup().faults().unmet();
    unmet.addAll(unmetOperations());
    return new Simulation.Report(
        seed,
        setup().conditions(),
        world.time().steps(),
        Duration.ofNanos(nowNanos()),
        totals.operations(),
        totals.acknowledged(),
        totals.unknown(),
        totals.lost(),
        totals.termsLed(),
        setup().faults().counts(),
        world.network().messages(),
        world.time().traceHash(),
        undecided,
        log.violations(),
        isSound ? List.of() : log.trace(),
        isSound ? List.of() : setup().faults().happened(),
        isSound ? List.of() : operations(),
        isSound ? unmet : new TreeSet<>());
  }

  /** Counts the violations that report a lost write. */
  final long lostWrites() {
    return log.violations().stream().filter(violation -> violation.contains("lost: ")).count();
  }
}
