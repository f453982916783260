package folkmoot.node.simulation;

import folkmoot.gateway.Gateway;
import folkmoot.node.journal.JournalRule;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.watch.Watches;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.raft.BackOff;
import folkmoot.protocol.raft.BackOffRule;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.FailoverRule;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;

/** Nodes with replicas of Raft groups, as processes of {@link Machines}. */
final class SimulatedCluster implements Machines.Processes {
  /** The group of a cluster that keeps one. */
  static final String GROUP = "default";

  /** How many copies there are of a group of a catalog, if there are as many nodes. */
  private static final int COPIES = 3;

  private final SimulatedNetwork network;
  private final GroupInvariants invariants;
  private final ViolationLog log;
  private final Conditions conditions;
  private final boolean isBusy;
  private final Rules rules;
  private final Optional<SimulatedGroups.Hosting> hosting;
  private final Machines machines;

  /** Of the processes that are alive, by their voters. */
  private final SortedMap<Voter, SimulatedNode.Handles> handles = new TreeMap<>();

  private SimulatedSystem system;
  private boolean damagesDisks = true;

  /**
   * @param hosting what it takes to keep the groups that a catalog names; empty for one group
   */
  SimulatedCluster(
      Machines.World world,
      Conditions conditions,
      GroupInvariants invariants,
      Rules rules,
      Optional<SimulatedGroups.Hosting> hosting) {
    this.hosting = hosting;
    this.network = world.network();
    this.log = world.findings();
    this.invariants = invariants;
    this.conditions = conditions;
    this.rules = rules;
    this.machines =
        new Machines(
            world,
            new Machines.Settings(
                conditions.nodes(),
                conditions.maxDrift(),
                conditions.wallSkewMillis(),
                conditions.connections()),
            this);
    this.isBusy = world.lots().isEvery(5);
    if (hosting.isPresent() && world.lots().of("flushes", 0).nextBoolean())
      members().forEach(machine -> machine.disk().flushesLate());
  }

  /** By which all nodes decide. */
  record Rules(RaftRules raft, JournalRule journal, FailoverRule failover, BackOffRule backOff) {
    private static final BackOffRule FIXED_TIMEOUTS =
        new BackOffRule() {
          @Override
          public int factor(BackOff backOff) {
            return 1;
          }
        };

    /**
     * Every seventh seed backs off. The faults come so often that its timeouts stay long, and most
     * mistakes are found in runs with many elections.
     */
    static Rules of(RaftRules raft, JournalRule journal, SeededRandom seed) {
      return new Rules(
          raft,
          journal,
          FailoverRule.inTurn(),
          seed.isEvery(7) ? BackOffRule.DOUBLING : FIXED_TIMEOUTS);
    }
  }

  void startAll(SimulatedSystem on) {
    system = on;
    invariants.listen(
        (group, voter) -> onWhole(voter),
        (group, voter) -> {
          member(voter).disk().rebuilt(Keyspace.storageOf(group, voter));
          if (!member(voter).disk().stateIsRotten()) invariants.stateIsSound(voter.disk());
          else if (member(voter).disk().stateHasRottedAgain()) invariants.stateRots(voter.disk());
          machines.count("rebuilt");
        },
        (group, voter) -> doors(member(voter)).stores.get(Keyspace.storageOf(group, voter)));
    machines.startAll();
  }

  private void onWhole(Voter voter) {
    MachineDisk disk = member(voter).disk();
    if (hosting.isEmpty()) disk.repaired();
    else disk.repairedInPart();
    if (!disk.isRotten()) invariants.isSound(voter.disk());
    machines.count("repaired");
  }

  /** What can happen to the nodes and their disks. */
  Machines machines() {
    return machines;
  }

  List<SimulatedMachine> members() {
    return machines.members();
  }

  SimulatedMachine member(Voter voter) {
    return machines.member(voter);
  }

  /** The engine and the store of a node that is alive. */
  SimulatedNode.Handles doors(SimulatedMachine machine) {
    return doorsIfAlive(machine).orElseThrow();
  }

  Optional<SimulatedNode.Handles> doorsIfAlive(SimulatedMachine machine) {
    return Optional.ofNullable(handles.get(machine.voter));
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

  Optional<ActorRef<ClientRequest>> engineOf(int node) {
    return doorsIfAlive(members().get(node)).map(each -> each.engine);
  }

  Optional<ActorRef<Gateway.Command>> gatewayOf(int node) {
    return doorsIfAlive(members().get(node)).map(each -> each.gateway);
  }

  Optional<ActorRef<Watches.Command>> watchesOf(int node) {
    return doorsIfAlive(members().get(node)).map(each -> each.watches);
  }

  /** The latest start of a node. */
  private long incarnationOf(String nodeId) {
    return members().stream()
        .filter(each -> each.voter.nodeId().equals(nodeId))
        .findFirst()
        .orElseThrow()
        .incarnation();
  }

  @Override
  public Consumer<Object> start(SimulatedMachine machine) {
    if (hosting.isPresent() && machine.disk().statesAreUnreadable())
      machine.disk().putStatesAside();
    if (machine.disk().isRotten()) stopWhileItRecovers(machine);
    else invariants.isSound(machine.voter);
    SimulatedNode.Handles started = new SimulatedNode.Handles();
    system.spawn(SimulatedNode.create(parts(machine), started, machine), machine.life().name());
    handles.put(machine.voter, started);
    return started.network;
  }

  /** Now and then the machine stops in the middle of what a node does to a damaged disk. */
  private void stopWhileItRecovers(SimulatedMachine machine) {
    Random chance = machine.lot("recovery");
    if (machines.isHealed() || chance.nextInt(3) > 0) return;
    machine.disk().stopAfter(chance.nextInt(30));
    machines.count("crash_while_recovering");
  }

  private SimulatedNode.Parts parts(SimulatedMachine machine) {
    return new SimulatedNode.Parts(
        isBusy,
        new RaftSettings(
            GROUP,
            machine.voter,
            machine.incarnation(),
            Configuration.of(machines.voters()),
            conditions.timing(),
            conditions.limits(),
            conditions.memory(),
            conditions.snapshots()),
        machines.voters(),
        rules,
        conditions.journal(),
        machine.disk(),
        network,
        conditions.frames(),
        conditions.gateways() || hosting.isPresent()
            ? Optional.of(this::incarnationOf)
            : Optional.empty(),
        hosting,
        watching(machine),
        machine,
        machine.lot("chance").nextLong(),
        invariants,
        log);
  }

  private SimulatedNode.Watching watching(SimulatedMachine machine) {
    if (conditions.watchers() == 0) return SimulatedNode.Watching.NONE;
    boolean asks = conditions.asks() && members().size() > 1 && machine == members().get(0);
    return asks ? SimulatedNode.Watching.AT_OTHERS : SimulatedNode.Watching.HERE;
  }

  // ---- what happens to a node

  @Override
  public void prepareStop(SimulatedMachine machine) {
    doors(machine).handOver.accept(system.nobody());
  }

  @Override
  public void stop(SimulatedMachine machine) {
    doors(machine).close.run();
  }

  @Override
  public void ended(SimulatedMachine machine) {
    handles.remove(machine.voter);
    invariants.crashed(
        machine.voter, (group, voter) -> machine.disk().flushed(Keyspace.storageOf(group, voter)));
  }

  @Override
  public void paused(SimulatedMachine machine, Duration span) {
    invariants.paused(machine.voter, span);
  }

  @Override
  public void peerDown(SimulatedMachine machine, String peer) {
    SimulatedNode.Handles told = doors(machine);
    told.peerDown.accept(peer);
    if (told.gateway != null) told.gateway.tell(new Gateway.PeerDown(peer));
  }

  /**
   * Turns one bit around on the disk. Never while as many disks as are no majority are rotten
   * already, found or not: a majority that is to recover has nobody to recover from.
   *
   * @return false if there is nothing that may rot
   */
  boolean rot(SimulatedMachine machine, Random chance) {
    boolean another = !machine.disk().isRotten() && mayAlsoBeDamaged(machine);
    if (machine.isLost() || machines.isHealed() || !another || !machine.disk().rot(chance))
      return false;
    invariants.rots(machine.voter);
    return true;
  }

  /** From now on nothing rots. */
  void spareDisks() {
    damagesDisks = false;
  }

  private boolean mayAlsoBeDamaged(SimulatedMachine machine) {
    if (!damagesDisks) return false;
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
    if (machine.isLost() || machines.isHealed() || !another || !machine.disk().rotState(chooser))
      return false;
    invariants.stateRots(machine.voter);
    return true;
  }
}
