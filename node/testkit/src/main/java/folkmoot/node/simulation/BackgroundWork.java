package folkmoot.node.simulation;

import folkmoot.node.simulation.ProgressJudge.Job;
import folkmoot.node.simulation.ProgressJudge.State;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the open moves and repairs of a cluster, and shows them to the {@link ProgressJudge}. It
 * looks at the catalog, the stores and the disks, and asks no node how far it is.
 */
final class BackgroundWork {
  private static final Duration STEP = Duration.ofMillis(100);
  private static final EngineTypes TYPES = new EngineTypes(List.of(RaftStrategy.values()));

  /** Each returns further open jobs. */
  final List<Supplier<List<Job>>> others = new ArrayList<>();

  /** Is false if a move may not end under load: see "Speed of moves" in docs/sizing.md. */
  boolean demandsMoves = true;

  /** Knows the committed voters of each group. A move that was redirected may have changed them. */
  GroupInvariants invariants = new GroupInvariants();

  private final SimulationDriver driver;
  private final SimulatedCluster cluster;
  private final Machines machines;
  private final ProgressJudge judge;
  private Catalog planned = Catalog.EMPTY;
  private List<PlannedMove> pending = List.of();
  private long faultNanos;

  BackgroundWork(SimulationDriver driver) {
    this.driver = driver;
    this.cluster = driver.setup().cluster();
    this.machines = cluster.machines();
    this.judge = new ProgressJudge(driver.log);
  }

  /** Looks now, and again and again until all is healed. */
  void follow() {
    if (machines.isHealed() || cluster.hasLostMajority()) return;
    boolean hasFault = machines.hasFaultSince(driver.nowNanos() - STEP.toNanos());
    if (hasFault) faultNanos = driver.nowNanos();
    judge.look(jobs(), machines.isCalm, hasFault);
    cluster.world.after((int) STEP.toMillis(), this::follow);
  }

  /** Returns when there last was a fault. A disk that stays slow is none. */
  long faultNanos() {
    return faultNanos;
  }

  /** Lets time pass until the condition holds. The judge ends the run if that takes too long. */
  void await(BooleanSupplier isDone) {
    driver.goUntil(isDone, STEP, Integer.MAX_VALUE);
  }

  /** Tells whether all groups can commit, with only the copies that pass a test. */
  boolean haveAllMajorities(BiPredicate<String, Voter> counts) {
    return cluster.latestCatalog().groups().stream()
        .allMatch(group ->
            Stream.of(group.settled(), group.members())
                .allMatch(copies -> hasMajority(copies, copy -> counts.test(group.id(), copy))));
  }

  boolean hasEnded() {
    return jobs().stream().allMatch(job -> job.state() == State.EXCUSED);
  }

  /** Returns a job for each of these members whose disk is lost. Somebody must replace it. */
  List<Job> repairsOf(SortedSet<Voter> members) {
    List<Job> jobs = new ArrayList<>();
    for (Voter disk : members) {
      if (exists(disk)) continue;
      boolean isPossible =
          demandsMoves
              && hasMajority(members)
              && cluster.latestCatalog().groups().stream().allMatch(this::hasMajorities);
      jobs.add(
          new Job(
              "the repair of " + disk,
              isPossible ? State.RUNNING : State.EXCUSED,
              Map.of(),
              cluster.latestCatalog().topology()));
    }
    return jobs;
  }

  private List<Job> jobs() {
    if (!planned.equals(cluster.latestCatalog())) {
      planned = cluster.latestCatalog();
      pending = PlacementRule.pending(planned, TYPES);
    }
    List<Job> jobs = new ArrayList<>();
    pending.forEach(move -> jobs.add(jobOf(move, planned.anyGroup(move.group()).orElseThrow())));
    others.forEach(more -> jobs.addAll(more.get()));
    return jobs;
  }

  private Job jobOf(PlannedMove move, Keyspace.Group group) {
    Map<String, Long> marks = new TreeMap<>(Map.of("revision", group.revision()));
    long furthest = group.copies().stream().mapToLong(copy -> applied(copy, group)).max().orElse(0);
    for (Voter copy : newCopies(group)) {
      marks.put("backlog of " + copy, applied(copy, group) - furthest);
      // The snapshots that a node fetches share one rate.
      marks.put("pages of " + copy, cluster.member(copy).disk().writtenPages());
    }
    State state = move.isStarted() ? State.RUNNING : State.WAITING;
    return new Job(
        "the move of " + move.group(),
        demandsMoves && isPossible(move, group) ? state : State.EXCUSED,
        marks,
        List.of(move, marks, group));
  }

  private static List<Voter> newCopies(Keyspace.Group group) {
    return group.members().stream().filter(copy -> !group.settled().contains(copy)).toList();
  }

  private long applied(Voter copy, Keyspace.Group group) {
    return cluster
        .node(cluster.member(copy))
        .filter(node -> exists(copy))
        .flatMap(node ->
            group.id().equals(Keyspace.SYSTEM)
                ? Optional.ofNullable(node.environment.storesOfCopies.get(Keyspace.SYSTEM))
                    .filter(SortedMapStateStore::isOpen)
                    .map(StateStore.class::cast)
                : node.openStore(group.id()))
        .map(StateStore::appliedIndex)
        .orElse(0L);
  }

  /** A move needs its new copies, and majorities of its group and of the catalog. */
  private boolean isPossible(PlannedMove move, Keyspace.Group group) {
    SortedSet<Voter> target = new TreeSet<>(group.members());
    target.removeIf(copy -> move.remove().contains(copy.nodeId()));
    List<Voter> added = move.add().stream().map(id -> machines.member(id).voter).toList();
    target.addAll(added);
    return !move.isLost()
        && added.stream().allMatch(disk -> runs(disk) && isMember(disk))
        && newCopies(group).stream().allMatch(this::runs)
        && group.members().stream().allMatch(copy -> runs(copy) || isVoter(copy, group))
        && hasMajority(target)
        && hasMajorities(group)
        && planned.anyGroup(Keyspace.SYSTEM).stream().allMatch(this::hasMajorities);
  }

  /** A member that an earlier step of the move has removed must join again, as a new copy does. */
  private boolean isVoter(Voter copy, Keyspace.Group group) {
    return invariants
        .find(group.id())
        .map(each -> each.changes().committed().isVoter(copy))
        .orElse(true);
  }

  private boolean isMember(Voter disk) {
    return planned.topology().orElseThrow().disksIn(NodeEntry.State.MEMBER).contains(disk);
  }

  private boolean hasMajorities(Keyspace.Group group) {
    // A move that was planned anew may have left a step in the log that names other voters.
    Optional<Configuration> ofLog =
        invariants
            .find(group.id())
            .flatMap(each -> each.lastLeader().flatMap(each.changes()::believedBy));
    return hasMajority(group.settled())
        && hasMajority(group.members())
        && ofLog.stream().allMatch(voters -> voters.isQuorum(this::runs));
  }

  private boolean hasMajority(SortedSet<Voter> copies) {
    return hasMajority(copies, copy -> true);
  }

  /** A damaged copy is repaired by a majority of sound ones. */
  private boolean hasMajority(SortedSet<Voter> copies, Predicate<Voter> counts) {
    return !copies.isEmpty()
        && Configuration.of(copies)
            .isQuorum(copy ->
                runs(copy) && !cluster.member(copy).disk().isDamaged() && counts.test(copy));
  }

  private boolean runs(Voter copy) {
    return exists(copy) && !machines.isKeptDown(cluster.member(copy));
  }

  private boolean exists(Voter copy) {
    return cluster.member(copy).voter.equals(copy.disk()) && !cluster.member(copy).isLost();
  }
}
