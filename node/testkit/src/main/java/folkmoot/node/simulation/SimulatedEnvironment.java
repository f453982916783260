package folkmoot.node.simulation;

import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.Exposure;
import folkmoot.gateway.Gateway;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.ParticipantSettings;
import folkmoot.gateway.outgoing.ParticipantClient;
import folkmoot.node.Engines;
import folkmoot.node.NodeEnvironment;
import folkmoot.node.NodeRules;
import folkmoot.node.archive.Archive;
import folkmoot.node.crypto.Signatures;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.GroupStorage;
import folkmoot.node.entity.Entities;
import folkmoot.node.health.OpenCall;
import folkmoot.node.journal.Disk;
import folkmoot.node.journal.JournalSettings;
import folkmoot.node.pbft.Adversary;
import folkmoot.node.raft.RaftEngine;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SeededExecutor;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.SmallLinks;
import folkmoot.node.statemachine.StateMachineSettings;
import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStores;
import folkmoot.node.store.StoreFailedException;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.FlowRule;
import folkmoot.node.transport.Frame;
import folkmoot.node.transport.SendBudget;
import folkmoot.node.transport.Transport;
import folkmoot.node.transport.TransportSettings;
import folkmoot.node.transport.WireCodec;
import folkmoot.node.watch.WatchSettings;
import folkmoot.protocol.Rules;
import folkmoot.protocol.call.Participants;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.client.QuorumSize;
import folkmoot.protocol.health.DiskCall;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.lock.QueueRule;
import folkmoot.protocol.membership.NodeHeartbeat;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.store.StateRules;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;

/**
 * The environment of one start of a simulated node. The cluster of each engine overrides what it
 * draws or observes.
 */
class SimulatedEnvironment implements NodeEnvironment {
  static final Duration PRESENCE = Duration.ofSeconds(1);

  static final int MAX_IN_FLIGHT = 1000;

  /** It keeps no state, and making one takes longer than simulating a second. */
  private static final WireCodec CODEC = new WireCodec();

  /** Most changes need several batches. */
  private static final WatchSettings WATCH =
      new WatchSettings(20, Duration.ofMillis(200), Duration.ofSeconds(1), 300, 2000);

  /** Where Raft keeps only the catalog, it may be slow: that saves heartbeats. */
  private static final RaftEngine.Settings SLOW_RAFT =
      new RaftEngine.Settings(
          new RaftSettings.Timing(
              Duration.ofMillis(200),
              Duration.ofMillis(600),
              Duration.ofMillis(1200),
              Duration.ofMillis(2400),
              Duration.ofSeconds(3),
              Duration.ofMillis(2)),
          new RaftSettings.Limits(4096, 8, 1 << 20, 1 << 20, 1000, 1 << 20, 4096, 1000),
          RaftSettings.Memory.DEFAULT,
          RaftSettings.Snapshots.DEFAULT);

  final SimulatedMachine machine;
  Optional<EntityNodes> entityNodes = Optional.empty();
  Optional<Integer> maxFormat = Optional.empty();
  Optional<Archive.Setup> archive = Optional.empty();
  BooleanSupplier avoidsLeading = () -> false;

  /** The clock of this start is so far ahead of that of its machine, by which the judges go. */
  long wrongMillis;

  Predicate<Gateway.Submit> passesGateway = submit -> true;

  /** Is told the storage name of each state that is about to be opened. */
  Consumer<String> onOpen = storage -> {};

  /** The stores that this start has opened, by the ids of their groups. */
  final SortedMap<String, StateStore> stores = new TreeMap<>();

  /** The same by their storage names: a group that moves away and back gets a new store. */
  final SortedMap<String, SortedMapStateStore> storesOfCopies = new TreeMap<>();

  private final Machines.World world;
  private final NodeRules rules;
  final boolean frames;
  private final Heap heap = CountedHeap.smallest();
  private DirectTransport direct;
  private Optional<WaitingBytesInvariant> waitingBytes = Optional.empty();

  /**
   * @param frames true for the real transport, which a network with small links has anyway
   */
  SimulatedEnvironment(
      SimulatedMachine machine, Machines.World world, NodeRules rules, boolean frames) {
    this.machine = machine;
    this.world = world;
    this.rules = rules;
    this.frames = frames || world.network().smallLinks().isPresent();
  }

  /** Returns the engines of the node. */
  List<Engine> engines(Engines factory) {
    return List.of(factory.raft(), factory.pbft(), factory.quorum());
  }

  /** Returns the strategies that the node has from plug-ins. */
  List<String> pluginStrategies() {
    return List.of();
  }

  /** Returns the ids of the machines that get the messages for a node. */
  List<String> route(String nodeId) {
    return List.of(nodeId);
  }

  /** False if the watches of this node must ask other nodes, although it keeps the groups. */
  boolean servesWatches() {
    return true;
  }

  StateRules stateRules() {
    StateRules state = Rules.replace(rules.raft().state(), rules.holds());
    return Rules.replace(Rules.replace(state, rules.splits()), rules.loads());
  }

  /** Returns the participants of sagas, by their names. */
  Map<String, Participants> participants() {
    return SimulatedServices.named(
        (request, result) -> world.findings().violated("failure: %s is called", request));
  }

  @Override
  public Optional<Entities.Setup> entities() {
    return entityNodes.map(nodes -> nodes.setupAt(machine));
  }

  @Override
  public Optional<Integer> maxFormat() {
    return maxFormat;
  }

  @Override
  public boolean avoidsLeading() {
    return avoidsLeading.getAsBoolean();
  }

  @Override
  public Optional<Archive.Setup> archive() {
    return archive;
  }

  @Override
  public NodeLocation location() {
    return new NodeLocation(machine.voter, "default", "default");
  }

  @Override
  public long incarnation() {
    return machine.incarnation();
  }

  @Override
  public boolean hasGrown() {
    return machine.disk().hasGrown;
  }

  @Override
  public Settings settings() {
    return settings(SLOW_RAFT, new JournalSettings(64 << 10, 16 << 10), PlacementSettings.DEFAULT);
  }

  /** Returns the time after which a gateway repeats a write. It is short, so that many are. */
  Duration patienceOfWrites() {
    return Duration.ofMillis(100);
  }

  final Settings settings(
      RaftEngine.Settings raft, JournalSettings journal, PlacementSettings placement) {
    QuorumSize majority = QuorumSize.parse("majority");
    Duration longest = Duration.ofSeconds(5);
    GatewaySettings gateway =
        new GatewaySettings(
            new GatewaySettings.Identity(self().nodeId(), "default", "default", Exposure.LOOPBACK),
            new GatewaySettings.Address("localhost", 0, "*"),
            new GatewaySettings.Origins(Set.of(), Set.of()),
            Optional.empty(),
            new GatewaySettings.Quorums(majority, majority),
            new GatewaySettings.Waits(
                longest,
                longest,
                Duration.ofSeconds(2),
                Duration.ofMillis(20),
                Duration.ofMillis(200),
                Duration.ofMillis(300),
                patienceOfWrites(),
                3,
                Duration.ofMillis(10),
                longest,
                Duration.ofMillis(QueueRule.LEASE_MILLIS)),
            new GatewaySettings.Limits(
                MAX_IN_FLIGHT,
                1 << 20,
                1 << 20,
                1 << 20,
                1000,
                100,
                new GatewaySettings.Transactions(100, 100, 1 << 20),
                new GatewaySettings.Scans(100, 1000, 1 << 20),
                new GatewaySettings.Rate(0, 1, 1)),
            new GatewaySettings.Server(
                1, 1, longest, longest, 1 << 20, 1 << 14, 1 << 13, 64, Duration.ZERO, longest),
            Duration.ZERO,
            new TreeMap<>());
    return new Settings(raft, journal, WATCH, placement, gateway, PRESENCE);
  }

  @Override
  public NodeRules rules() {
    return rules;
  }

  @Override
  public Clock clock() {
    return new Clock() {
      @Override
      public long nanos() {
        return machine.nanos();
      }

      @Override
      public long wallMillis() {
        return machine.wallMillis() - machine.passedMillis() + wrongMillis;
      }
    };
  }

  @Override
  public long skippedMillis() {
    return machine.passedMillis();
  }

  /**
   * Each part has a generator of its own, so a change to one part leaves the draws of the others.
   */
  @Override
  public RandomGenerator random() {
    return new Random(machine.lot("chance").nextLong());
  }

  @Override
  public Signatures signatures() {
    return machine.signatures();
  }

  @Override
  public Meters meters() {
    return Meters.NONE;
  }

  @Override
  public Props threads(Pool pool) {
    if (pool == Pool.STATE_MACHINE) return SeededExecutor.USES_STATES;
    return pool == Pool.JOURNAL ? SeededExecutor.USES_DISK : Props.empty();
  }

  @Override
  public Disk disk() {
    return machine.disk().files();
  }

  /**
   * A simulated call takes no time: its actor waits before it. The journal calls twice a second.
   */
  @Override
  public List<OpenCall> openCalls() {
    return machine.disk().hangs() ? List.of(new OpenCall(DiskCall.LOG_SYNC, 1, 0)) : List.of();
  }

  @Override
  public StateMachineSettings stateMachine() {
    return new StateMachineSettings(4096, Duration.ofMillis(700));
  }

  /** The start of a log moves after a few dozen small batches. */
  @Override
  public long pbftSpareLogBytes() {
    return 64 << 10;
  }

  @Override
  public StateStores states() {
    return storage -> {
      onOpen.accept(storage);
      SortedMapStateStore store = open(storage);
      stores.put(Keyspace.groupOfStorage(storage), store);
      storesOfCopies.put(storage, store);
      return store;
    };
  }

  /** Mutants of the rules of time need the clock of the node. */
  private SortedMapStateStore open(String storage) {
    SortedMapStateStore.Medium medium = machine.disk().medium(storage);
    StateRules plain = stateRules();
    StateRules timed =
        Rules.replace(
            Rules.replace(plain, plain.once().logTime().at(machine::wallMillis)),
            plain.data().expiry().at(machine::wallMillis));
    try {
      return SortedMapStateStore.open(medium, timed);
    } catch (StoreFailedException failed) {
      if (!failed.isForDamage()) throw failed;
      world.findings().note("the state of %s is thrown away", machine);
      machine.disk().putStateAside(storage);
      return SortedMapStateStore.open(medium, timed);
    }
  }

  @Override
  public GroupStorage.States stateOwner() {
    return new GroupStorage.States() {
      @Override
      public SortedSet<String> all() {
        return machine.disk().states();
      }

      @Override
      public void settle(SortedSet<String> groups) {}

      @Override
      public void forget(Predicate<String> isDeleted) {
        forgetStates(isDeleted);
      }
    };
  }

  void forgetStates(Predicate<String> isDeleted) {
    machine.disk().forget(isDeleted);
  }

  @Override
  public Rows quorumRows() {
    return new Rows(machine.disk()::hasRows, machine.disk()::rows);
  }

  @Override
  public Rows pluginRows(String engine) {
    return quorumRows();
  }

  @Override
  public Optional<Path> pluginFolder(String engine) {
    return Optional.empty();
  }

  @Override
  public Heap heap() {
    return heap;
  }

  @Override
  public Behavior<Transport.Command> transport(ActorSystem<?> system, SendBudget sendBudget) {
    direct = new DirectTransport(self(), machine.address(), world.network(), this::route);
    return MessageFilter.around(
        frames ? realTransport(sendBudget) : direct.behavior(),
        Transport.Command.class,
        this::note);
  }

  private Behavior<Transport.Command> realTransport(SendBudget usualBudget) {
    Optional<SmallLinks> small = world.network().smallLinks();
    SendBudget budget =
        small.isPresent()
            ? new SendBudget(
                CountedHeap.smallest().account(Share.LINKS).limitTo(SmallLinks.BUDGET_BYTES))
            : usualBudget;
    FlowRule rule = small.isPresent() ? small.get() : FlowRule.STANDARD;
    waitingBytes =
        small.map(any -> new WaitingBytesInvariant(world, machine.address(), CODEC, budget));
    return Transport.create(
        TransportSettings.of(self(), machine.address(), incarnation()),
        this::send,
        CODEC,
        Meters.NONE,
        new Transport.Resources(budget, machine::nanos, Optional.empty(), rule));
  }

  private void send(String to, Frame frame) {
    world.network().send(machine.address(), to, frame);
    waitingBytes.ifPresent(invariant -> invariant.sent(to, frame));
  }

  private boolean note(Transport.Command command) {
    if (waitingBytes.isPresent()) {
      if (command instanceof Transport.Send send) waitingBytes.get().offered(send.message());
      if (command instanceof Transport.SendTo send) waitingBytes.get().offered(send.message());
      if (command instanceof Frame frame) waitingBytes.get().received(frame);
    }
    if (command instanceof Transport.Send send
        && !(send.message() instanceof NodeHeartbeat || send.message() instanceof Speaks))
      world
          .findings()
          .note("%s -> %s: %s", machine, send.toNode(), TraceFormatter.lazily(send.message()));
    return true;
  }

  /** Takes what the network brings. */
  final void receive(Object arrived, ActorRef<Transport.Command> transport) {
    if (arrived instanceof Frame frame) transport.tell(frame);
    else direct.deliver((DirectTransport.Parcel) arrived);
  }

  @Override
  public Participants participants(ActorSystem<?> system, ParticipantClient.Spawner spawner) {
    Map<String, Participants> all = new LinkedHashMap<>(participants());
    entityNodes.ifPresent(nodes -> all.putAll(nodes.participantsAt(machine)));
    URI address = URI.create("http://participant");
    return new ParticipantClient(
        all.keySet().stream()
            .map(name -> new ParticipantSettings(name, address, 32, new TreeMap<>()))
            .toList(),
        each -> all.get(each.name()),
        machine::nanos,
        spawner,
        Meters.NONE);
  }

  @Override
  public Adversary adversary() {
    return Adversary.NONE;
  }
}
