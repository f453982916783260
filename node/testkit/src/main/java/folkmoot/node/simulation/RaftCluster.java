package folkmoot.node.simulation;

import folkmoot.node.NodeRules;
import folkmoot.node.engine.Engine;
import folkmoot.node.health.OpenCall;
import folkmoot.node.raft.RaftEngine;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.raft.ReplicaObserver;
import folkmoot.node.raft.WriteLoad;
import folkmoot.node.simulation.machine.MachineDisk;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SeededRandom;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.watch.Watches;
import folkmoot.protocol.call.Participants;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.raft.BackOff;
import folkmoot.protocol.raft.BackOffRule;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.store.StateRules;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/** Nodes with replicas of Raft groups, as processes of {@link Machines}. */
final class RaftCluster extends SimulatedCluster {
  /** The group of a cluster that keeps one. */
  static final String GROUP = "default";

  /** How many copies there are of a group of a catalog, if there are as many nodes. */
  private static final int COPIES = 3;

  private final GroupInvariants invariants;
  private final Conditions conditions;
  private final boolean isBusy;
  private final boolean isCrowded;
  private final NodeRules rules;
  private final Optional<Hosting> hosting;

  private boolean damagesDisks = true;
  private RepairOffer repairOffer = RepairOffer.NONE;

  /**
   * Is set before the nodes start, if a majority will be lost. Their invariants end with the loss,
   * and this judge goes on.
   */
  Optional<RescueJudge> rescue = Optional.empty();

  /** Without this, a node notices a hanging disk only by the writes of its Raft groups. */
  boolean watchesDiskCalls = true;

  /** Then nodes volunteer for repairs even while a disk is damaged. */
  boolean volunteersBesideDamage;

  /** Then the nodes count their replicas as real ones do, and are busy on every second seed. */
  boolean hasManyGroups;

  /** The parts of a simulation whose nodes keep the groups of the real catalog. */
  record Hosting(
      SortedSet<Voter> founders,
      PlacementSettings placement,
      Optional<SimulatedServices> services,
      CatalogJudge judge) {}

  /**
   * @param hosting empty if the nodes keep only {@link #GROUP}, and have no catalog
   */
  RaftCluster(
      Machines.World world,
      Conditions conditions,
      GroupInvariants invariants,
      NodeRules rules,
      Optional<Hosting> hosting) {
    super(
        world,
        new Machines.Settings(
            conditions.nodes(),
            conditions.maxDrift(),
            conditions.wallSkewMillis(),
            conditions.connections()));
    this.hosting = hosting;
    this.invariants = invariants;
    this.conditions = conditions;
    this.rules = rules;
    this.isBusy = world.lots().isEvery(5);
    this.isCrowded = world.lots().isEvery(35);
    if (hosting.isPresent() && world.lots().of("flushes", 0).nextBoolean())
      members().forEach(machine -> machine.disk().flushesLate());
  }

  /** Timeouts grow only on every seventh seed: fixed ones cause more elections. */
  static int mostFactor(SeededRandom seed) {
    return seed.isEvery(7) ? TimeoutFactors.MOST : 1;
  }

  static NodeRules withBackOff(NodeRules rules, int mostFactor) {
    return mostFactor > 1
        ? rules
        : rules.with(
            new BackOffRule() {
              @Override
              public int factor(BackOff backOff) {
                return 1;
              }
            });
  }

  @Override
  void startAll() {
    invariants.listen(
        (group, voter) -> onWhole(voter),
        (group, voter) -> {
          member(voter).disk().rebuilt(Keyspace.storageOf(group, voter));
          if (!member(voter).disk().stateIsRotten()) invariants.stateIsSound(voter.disk());
          else if (member(voter).disk().stateHasRottedAgain()) invariants.stateRots(voter.disk());
          machines().count("rebuilt");
        },
        (group, voter) -> running(member(voter)).store(group));
    super.startAll();
  }

  private void onWhole(Voter voter) {
    MachineDisk disk = member(voter).disk();
    if (hosting.isEmpty()) disk.repaired();
    else disk.repairedInPart();
    if (!disk.isRotten()) invariants.isSound(voter.disk());
    machines().count("repaired");
  }

  /** Who leads, as far as anybody outside can say. */
  @Override
  public Optional<SimulatedMachine> primary() {
    Optional<Voter> leader = invariants.lastLeader().map(Voter::disk);
    for (SimulatedMachine machine : members()) {
      if (leader.filter(machine.voter::equals).isPresent() && machine.isAlive()) {
        return Optional.of(machine);
      }
    }
    return Optional.empty();
  }

  /** How often replicas have compacted their logs and installed snapshots. */
  SortedMap<String, Integer> snapshotCounts() {
    SortedMap<String, Integer> counts = new TreeMap<>();
    if (invariants.compacted() > 0) counts.put("compaction", invariants.compacted());
    if (invariants.installed() > 0) counts.put("snapshot", invariants.installed());
    return counts;
  }

  Optional<ActorRef<Watches.Command>> watchesOf(int index) {
    return node(index).map(node -> node.actors.watches);
  }

  @Override
  public Consumer<Object> start(SimulatedMachine machine) {
    if (hosting.isPresent() && machine.disk().statesAreUnreadable())
      machine.disk().putStatesAside();
    if (machine.disk().isRotten()) stopWhileItRecovers(machine);
    else invariants.isSound(machine.voter);
    return super.start(machine);
  }

  @Override
  void onStarted(SimulatedNode node) {
    if (hosting.isPresent()) {
      node.startCatalog(hosting.get().founders());
      return;
    }
    SortedMap<String, Keyspace.Group> groups =
        new TreeMap<>(Map.of(GROUP, new Keyspace.Group(GROUP, machines().voters())));
    node.actors
        .engines
        .all()
        .get(0)
        .actor()
        .tell(new Engine.SetGroups(groups, new TreeMap<>(), DiskAssignments.NONE));
  }

  @Override
  void onRaftNotice(SimulatedNode node, RaftReplica.Notice notice) {
    if (notice instanceof RaftReplica.Announced announced && !hasLostMajority())
      hosting.orElseThrow().judge().announced(node.machine.voter, announced.value());
    super.onRaftNotice(node, notice);
  }

  @Override
  boolean isNew(Voter disk) {
    return !latestCatalog().disks().say(disk)
        && hosting.filter(parts -> !parts.judge().wasMember(disk, parts.founders())).isPresent();
  }

  @Override
  SimulatedEnvironment environment(SimulatedMachine machine) {
    return new RaftEnvironment(machine);
  }

  private final class RaftEnvironment extends SimulatedEnvironment {
    RaftEnvironment(SimulatedMachine machine) {
      super(machine, RaftCluster.this.world, RaftCluster.this.rules, conditions.frames());
      onOpen = storage -> rescue.ifPresent(judge -> judge.onOpen(machine, storage));
    }

    @Override
    public Settings settings() {
      return settings(
          new RaftEngine.Settings(
              conditions.timing(),
              conditions.limits(),
              memoryOfNodes.apply(conditions.memory()),
              conditions.snapshots()),
          conditions.journal(),
          hosting
              .map(Hosting::placement)
              .orElse(new PlacementSettings(1, Long.MAX_VALUE / 4, Optional.empty())));
    }

    @Override
    public ReplicaObserver raftObserver(Keyspace.Group group) {
      Optional<ReplicaObserver> lasting = rescue.map(judge -> judge.observer(machine, group));
      if (hasLostMajority()) return lasting.orElse(ReplicaObserver.NONE);
      hosting.ifPresent(parts ->
          parts
              .judge()
              .begins(group.replicaOn(self()), group.id(), Configuration.of(group.founders())));
      RaftInvariants observer = invariants.find(group.id()).orElseThrow();
      if (hasManyGroups) observer.probes = machines()::count;
      return lasting.map(other -> untilTheLoss(observer, other)).orElse(observer);
    }

    private ReplicaObserver untilTheLoss(ReplicaObserver observer, ReplicaObserver lasting) {
      return (ReplicaObserver)
          Proxy.newProxyInstance(
              ReplicaObserver.class.getClassLoader(),
              new Class<?>[] {ReplicaObserver.class},
              (proxy, method, arguments) -> {
                try {
                  method.invoke(lasting, arguments);
                  return method.invoke(
                      hasLostMajority() ? ReplicaObserver.NONE : observer, arguments);
                } catch (InvocationTargetException failed) {
                  throw failed.getCause();
                }
              });
    }

    @Override
    public List<OpenCall> openCalls() {
      return watchesDiskCalls ? super.openCalls() : List.of();
    }

    @Override
    public RepairOffer repairOffer() {
      // A repair gives up a disk, and cannot know of damage that no node has found yet.
      return isAnyDamaged() && !volunteersBesideDamage ? RepairOffer.NONE : repairOffer;
    }

    /** Simulated clients are slow, so some seeds batch as under load whatever comes. */
    @Override
    public WriteLoad writeLoad() {
      if (hasManyGroups) return world.lots().isEvery(2) ? new WriteLoad(1) : WriteLoad.standard();
      return new WriteLoad(isBusy ? 1 : Integer.MAX_VALUE, isCrowded ? 0 : Integer.MAX_VALUE);
    }

    @Override
    boolean servesWatches() {
      return hosting.isPresent()
          || !conditions.asks()
          || members().size() == 1
          || machine != members().get(0);
    }

    @Override
    StateRules stateRules() {
      return conditions.watchers() == 0 ? ShortMemory.of(super.stateRules()) : super.stateRules();
    }

    @Override
    Map<String, Participants> participants() {
      return hosting
          .flatMap(Hosting::services)
          .map(SimulatedServices::named)
          .orElseGet(super::participants);
    }

    @Override
    void forgetStates(Predicate<String> isDeleted) {
      if (!hasLostMajority()) hosting.orElseThrow().judge().forgets(self(), isDeleted);
      super.forgetStates(isDeleted);
    }
  }

  /** Now and then the machine stops in the middle of what a node does to a damaged disk. */
  private void stopWhileItRecovers(SimulatedMachine machine) {
    Random chance = machine.lot("recovery");
    if (machines().isHealed() || chance.nextInt(3) > 0) return;
    machine.disk().stopAfter(chance.nextInt(30));
    machines().count("crash_while_recovering");
  }

  // ---- what happens to a node

  @Override
  public void ended(SimulatedMachine machine) {
    super.ended(machine);
    invariants.crashed(
        machine.voter, (group, voter) -> machine.disk().flushed(Keyspace.storageOf(group, voter)));
  }

  @Override
  public void paused(SimulatedMachine machine, Duration span) {
    invariants.paused(machine.voter, span);
  }

  /**
   * Turns one bit around on the disk. Never while as many disks as are no majority are rotten
   * already, found or not: a majority that is to recover has nobody to recover from.
   *
   * @return false if there is nothing that may rot
   */
  boolean rot(SimulatedMachine machine, Random chance) {
    boolean another = !machine.disk().isRotten() && mayAlsoBeDamaged(machine);
    if (machine.isLost() || machines().isHealed() || !another || !machine.disk().rot(chance))
      return false;
    invariants.rots(machine.voter);
    machines().count("disk_damaged");
    return true;
  }

  /** All nodes that start from now on make this offer. */
  void offerRepairs(RepairOffer offer) {
    repairOffer = offer;
  }

  /** From now on nothing rots. */
  void spareDisks() {
    damagesDisks = false;
  }

  SortedSet<Voter> memberDisks() {
    return latestCatalog()
        .topology()
        .map(nodes -> nodes.disksIn(NodeEntry.State.MEMBER))
        .orElse(hosting.orElseThrow().founders());
  }

  boolean isGone(Voter copy) {
    return !member(copy).voter.equals(copy.disk()) || member(copy).isLost();
  }

  /** Three copies bear one disk that is lost or damaged. Moves may bring any two disks together. */
  boolean mayLoseDisk(SimulatedMachine machine) {
    return members().stream().noneMatch(other -> other != machine && other.disk().isDamaged())
        && goneCopies().findAny().isEmpty();
  }

  boolean isAnyDamaged() {
    return members().stream().anyMatch(machine -> machine.disk().isDamaged());
  }

  private Stream<Voter> goneCopies() {
    Catalog catalog = latestCatalog();
    return Stream.concat(
            memberDisks().stream(),
            catalog.groups().stream().flatMap(group -> group.copies().stream()))
        .filter(copy -> isGone(copy) || catalog.disks().objectionTo(copy.disk()).isPresent());
  }

  /** No group needs a new disk before it has given up the copy that this disk replaces. */
  private boolean replaces(SimulatedMachine machine, Voter gone) {
    return member(gone) == machine && memberDisks().contains(machine.voter);
  }

  private boolean mayAlsoBeDamaged(SimulatedMachine machine) {
    if (!damagesDisks) return false;
    if (hosting.isPresent() && !goneCopies().allMatch(gone -> replaces(machine, gone)))
      return false;
    long damaged =
        members().stream().filter(each -> each != machine && each.disk().isDamaged()).count();
    int copies = hosting.isPresent() ? Math.min(COPIES, members().size()) : members().size();
    return damaged < copies - Configuration.majority(copies);
  }

  /**
   * Damages what is flushed of the state: a record that is found out when it is read, or all of it,
   * at the next opening. Not while as many nodes as are no majority are damaged already.
   *
   * @param chooser given how many choices there are, makes one; the last is all of it
   * @return false if there is nothing to damage
   */
  boolean rotState(SimulatedMachine machine, IntUnaryOperator chooser) {
    boolean another = !machine.disk().stateIsRotten() && mayAlsoBeDamaged(machine);
    if (machine.isLost() || machines().isHealed() || !another || !machine.disk().rotState(chooser))
      return false;
    invariants.stateRots(machine.voter);
    machines().count("disk_damaged");
    return true;
  }
}
