package folkmoot.node.simulation;

import folkmoot.gateway.Gateway;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.engine.Engine;
import folkmoot.node.forwarding.Forwarder;
import folkmoot.node.forwarding.ForwarderSettings;
import folkmoot.node.heartbeat.HeartbeatSender;
import folkmoot.node.heartbeat.HeartbeatTable;
import folkmoot.node.heartbeat.PeerLiveness;
import folkmoot.node.journal.Journal;
import folkmoot.node.journal.JournalSettings;
import folkmoot.node.raft.MembershipSupport;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.raft.StartSupport;
import folkmoot.node.raft.Timeouts;
import folkmoot.node.raft.WriteLoad;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.statemachine.StateMachineSettings;
import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StoreFailedException;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.Frame;
import folkmoot.node.transport.Transport;
import folkmoot.node.transport.TransportSettings;
import folkmoot.node.transport.WireCodec;
import folkmoot.node.watch.WatchSettings;
import folkmoot.node.watch.Watches;
import folkmoot.protocol.Release;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Forward;
import folkmoot.protocol.data.DataRules;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.once.OnceRules;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.store.StateRules;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** One life of one node: the production actors on a simulated disk, clock and network. */
final class SimulatedNode {
  sealed interface Command {}

  private record Told(RaftReplica.Notice notice) implements Command {}

  private record FromEngine(Engine.Notice notice) implements Command {}

  /**
   * What one life is made of.
   *
   * @param isBusy true if the node batches as under load, although simulated clients are slow
   * @param frames true if messages go through the production links, in frames
   * @param gateway what it takes to have a gateway: the latest start of each node
   * @param hosting what it takes to keep the groups of a catalog; empty for one group
   * @param watching whether somebody watches keys change
   */
  record Parts(
      boolean isBusy,
      RaftSettings settings,
      SortedSet<Voter> voters,
      SimulatedCluster.Rules decides,
      JournalSettings journal,
      MachineDisk machine,
      SimulatedNetwork network,
      boolean frames,
      Optional<ToLongFunction<String>> gateway,
      Optional<SimulatedGroups.Hosting> hosting,
      Watching watching,
      Clock clock,
      long randomSeed,
      GroupInvariants invariants,
      ViolationLog findings) {
    RaftRules rules() {
      return decides.raft();
    }

    String group() {
      return settings.group();
    }
  }

  /** The doors of a node: for the others, for clients, and for whoever operates it. */
  static final class Handles {
    Consumer<Object> network;
    ActorRef<ClientRequest> engine;
    ActorRef<Gateway.Command> gateway;
    ActorRef<Watches.Command> watches;

    /** Of a node that keeps the groups of a catalog. */
    ActorRef<Keyspaces.Command> keyspaces;

    /** The names that such a node knows. */
    KeyspaceCache directory;

    ActorRef<Journal.Command> journal;
    Consumer<ActorRef<Object>> handOver;
    Runnable close;

    /** Is told the node id of a peer whose process has ended. */
    Consumer<String> peerDown;

    /** Is told the disk on which a peer is. */
    Consumer<Voter> peerSeen;

    /** By storage name. */
    final SortedMap<String, StateStore> stores = new TreeMap<>();

    ServiceClient services() {
      return new ServiceClient(
          gateway, directory, request -> watches.tell(new Watches.Asked(request)));
    }

    /** The store of the only group. */
    StateStore store() {
      return stores.get(SimulatedCluster.GROUP);
    }
  }

  /** One for all: it keeps no state, and making it takes longer than simulating a second. */
  private static final WireCodec CODEC = new WireCodec();

  /** Where those who watch at a node get the changes from. */
  enum Watching {
    NONE,
    HERE,
    /** As if this node did not keep them. */
    AT_OTHERS
  }

  /** So little at once that most is told in several batches. */
  private static final WatchSettings WATCH =
      new WatchSettings(20, Duration.ofMillis(200), Duration.ofSeconds(1), 300, 2000);

  private final ActorContext<Command> context;
  private final Parts parts;
  private final Handles handles;
  private final Machines.Ending ending;
  private final HeartbeatTable heartbeatTable;
  private final Timeouts timeouts;
  private Optional<SimulatedGroups> hosted = Optional.empty();
  private ActorRef<RaftReplica.Command> endsLast;

  private SimulatedNode(
      ActorContext<Command> context, Parts parts, Handles handles, Machines.Ending ending) {
    this.context = context;
    this.parts = parts;
    this.handles = handles;
    this.ending = ending;
    this.heartbeatTable = new HeartbeatTable(parts.clock(), parts.settings().incarnation());
    this.timeouts =
        new Timeouts(
            parts.decides().backOff(), parts.settings().timing(), parts.clock(), Meters.NONE);
  }

  static Behavior<Command> create(Parts parts, Handles handles, Machines.Ending ending) {
    return Behaviors.setup(
        context -> new SimulatedNode(context, parts, handles, ending).assemble());
  }

  private Behavior<Command> assemble() {
    ActorRef<Transport.Command> transport = parts.frames() ? realLinks() : directLinks();
    handles.journal =
        watched(
            Journal.create(
                parts.machine().files(), parts.journal(), parts.decides().journal(), Meters.NONE),
            "journal",
            SeededExecutor.USES_DISK);
    startHeart(transport);
    if (parts.watching() != Watching.NONE || parts.hosting().isPresent()) {
      Watches.Dependencies apart =
          new Watches.Dependencies(
              parts.settings().self().nodeId(), parts.settings().incarnation() << 32, transport);
      handles.watches =
          watched(Watches.create(apart, WATCH, parts.rules().watch(), Meters.NONE), "watches");
    }
    if (parts.hosting().isPresent()) host(transport);
    else keepOne(transport);
    return running();
  }

  private void host(ActorRef<Transport.Command> transport) {
    hosted =
        Optional.of(
            new SimulatedGroups(
                parts,
                handles,
                transport,
                new SimulatedGroups.Actors() {
                  @Override
                  public <T> ActorRef<T> start(Behavior<T> behavior, String name) {
                    return watched(behavior, name);
                  }

                  @Override
                  public ActorRef<RaftReplica.Notice> notices() {
                    return context.messageAdapter(RaftReplica.Notice.class, Told::new);
                  }

                  @Override
                  public ActorRef<Engine.Notice> engineNotices() {
                    return context.messageAdapter(Engine.Notice.class, FromEngine::new);
                  }

                  @Override
                  public RaftReplica.Dependencies of(
                      RaftSettings settings,
                      MembershipSupport membership,
                      ActorRef<RaftReplica.Notice> notices) {
                    return surroundings(settings, membership, transport, notices);
                  }

                  @Override
                  public PeerLiveness heartbeats() {
                    return heartbeatTable;
                  }
                }));
    startGateway(transport, parts.gateway().orElseThrow());
    hosted.get().begin();
  }

  private void keepOne(ActorRef<Transport.Command> transport) {
    ActorRef<RaftReplica.Notice> notices =
        context.messageAdapter(RaftReplica.Notice.class, Told::new);
    RaftReplica.Dependencies dependencies =
        surroundings(parts.settings(), MembershipSupport.standalone(), transport, notices);
    ActorRef<RaftReplica.Command> replica =
        watched(RaftReplica.create(parts.settings(), parts.rules(), dependencies), "raft-default");
    handles.handOver =
        replyTo -> replica.tell(new RaftReplica.TransferLeadership(replyTo.narrow()));
    handles.close = () -> replica.tell(new RaftReplica.Close());
    handles.peerDown = nodeId -> replica.tell(new RaftReplica.PeerDown(nodeId));
    endsLast = replica;
    handles.engine =
        context.spawn(
            Behaviors.receiveMessage(
                request -> {
                  replica.tell(new RaftReplica.Client(request));
                  return Behaviors.same();
                }),
            "engine");
    parts.gateway().ifPresent(incarnations -> startGateway(transport, incarnations));
  }

  private RaftReplica.Dependencies surroundings(
      RaftSettings settings,
      MembershipSupport membership,
      ActorRef<Transport.Command> transport,
      ActorRef<RaftReplica.Notice> notices) {
    String group = settings.group();
    return new RaftReplica.Dependencies(
        transport,
        handles.journal,
        (replica, reportTo) -> spawnStateMachine(settings, replica, reportTo),
        parts.clock(),
        new Random(
            parts.hosting().isPresent()
                ? SeededRandom.mix(parts.randomSeed() ^ group.hashCode())
                : parts.randomSeed()),
        facts(),
        notices,
        Props.empty(),
        parts.invariants().find(group).orElseThrow(),
        Meters.NONE,
        Optional.empty(),
        parts.decides().failover(),
        membership,
        new WriteLoad(parts.isBusy() ? 1 : Integer.MAX_VALUE),
        Optional.of(timeouts),
        StartSupport.NONE);
  }

  private void startHeart(ActorRef<Transport.Command> transport) {
    SortedSet<Voter> others = new TreeSet<>(parts.voters());
    others.removeIf(each -> each.nodeId().equals(parts.settings().self().nodeId()));
    ActorRef<HeartbeatSender.Command> heart =
        watched(
            HeartbeatSender.create(
                heartbeatTable, parts.settings().timing().heartbeat(), transport),
            "heart");
    heart.tell(new HeartbeatSender.Others(others));
    Speaks speaks =
        new Speaks(
            parts.settings().self().diskId(),
            parts.settings().incarnation(),
            Release.LEVEL,
            "simulated",
            Optional.empty());
    handles.peerSeen =
        peer -> {
          if (parts.frames()) transport.tell(new Transport.Send(peer.nodeId(), speaks));
          if (others.contains(peer)) return;
          others.removeIf(before -> before.nodeId().equals(peer.nodeId()));
          others.add(peer);
          heart.tell(new HeartbeatSender.Others(others));
          hosted.orElseThrow().groups().tell(new Engine.PeersChanged(others));
        };
  }

  /** What a replica goes by while it rests; all else is for its status. */
  private RaftReplica.NodeFacts facts() {
    return new RaftReplica.NodeFacts() {
      @Override
      public long networkErrors() {
        return 0;
      }

      @Override
      public SortedSet<Voter> votersHeard() {
        return new TreeSet<>();
      }

      @Override
      public PeerLiveness heartbeats() {
        return heartbeatTable;
      }
    };
  }

  private StateMachineSettings stateMachine(String group) {
    long versionBase =
        hosted
            .flatMap(groups -> handles.directory.catalog())
            .flatMap(catalog -> catalog.group(group))
            .map(Keyspace.Group::versionBase)
            .orElse(0L);
    StateMachineSettings settings =
        new StateMachineSettings(4096, Duration.ofMillis(700)).startingAt(versionBase);
    return group.equals(Keyspace.SYSTEM) ? settings.announcing(Catalog.KEY) : settings;
  }

  private ActorRef<StateMachine.Command> spawnStateMachine(
      RaftSettings settings,
      ActorContext<RaftReplica.Command> replica,
      ActorRef<StateMachine.Event> reportTo) {
    String group = settings.group();
    ActorRef<StateMachine.Command> stateMachine =
        replica.spawn(
            StateMachine.create(() -> openStore(settings.storage()), stateMachine(group), reportTo),
            "state-machine",
            SeededExecutor.USES_DISK);
    if ((parts.watching() == Watching.HERE || group.startsWith(Keyspace.SERVICES))
        && settings.isFounder()) handles.watches.tell(new Watches.Serves(group, stateMachine));
    return stateMachine;
  }

  private void startGateway(
      ActorRef<Transport.Command> transport, ToLongFunction<String> incarnations) {
    String self = parts.settings().self().nodeId();
    long incarnation = parts.settings().incarnation();
    ForwarderSettings forwarding =
        ForwarderSettings.of(self, incarnation, new Random(parts.randomSeed() + 1).nextLong());
    ActorRef<Forward> forwarder =
        watched(
            Forwarder.create(
                forwarding,
                transport,
                new Forwarder.Dependencies(handles.engine::tell, incarnations),
                Meters.NONE),
            "forwarder");
    handles.gateway =
        watched(
            Gateway.create(
                SimulatedGateway.settings(self),
                new Gateway.Dependencies(handles.engine::tell, forwarder),
                parts.clock()::nanos,
                new AtomicLong(incarnation << 32)::incrementAndGet,
                Meters.NONE),
            "gateway");
  }

  private StateStore openStore(String group) {
    SortedMapStateStore.Medium medium = parts.machine().medium(group);
    StateStore store;
    try {
      store = SortedMapStateStore.open(medium, rules());
    } catch (StoreFailedException failed) {
      if (!failed.isForDamage()) throw failed;
      parts.findings().note("the state of %s is thrown away", parts.settings().self());
      parts.machine().putStatesAside();
      store = SortedMapStateStore.open(medium, rules());
    }
    handles.stores.put(group, store);
    return store;
  }

  private StateRules rules() {
    StateRules whole = parts.rules().state();
    StateRules rules = parts.watching() == Watching.NONE ? ShortMemory.of(whole) : whole;
    OnceRules once = rules.once();
    return new StateRules(
        new OnceRules(
            once.session(), once.idempotency(), once.logTime().at(parts.clock()::wallMillis)),
        new DataRules(
            rules.data().condition(),
            rules.data().increment(),
            rules.data().compare(),
            rules.data().expiry().at(parts.clock()::wallMillis)),
        rules.watch());
  }

  private ActorRef<Transport.Command> realLinks() {
    RaftSettings settings = parts.settings();
    String self = settings.self().nodeId();
    TransportSettings identity =
        TransportSettings.of(
            settings.self(), SimulatedMachine.addressOf(self), settings.incarnation());
    ActorRef<Transport.Command> transport =
        watched(
            Behaviors.intercept(
                () -> new TransportTrace(self, parts.findings()),
                Transport.create(
                    identity,
                    (to, frame) ->
                        parts.network().send(SimulatedMachine.addressOf(self), to, frame),
                    CODEC,
                    Meters.NONE)),
            "links");
    transport.tell(new Transport.Join("simulated"));
    for (Voter voter : parts.voters()) {
      transport.tell(
          new Transport.Bind(voter.nodeId(), SimulatedMachine.addressOf(voter.nodeId())));
    }
    handles.network = frame -> transport.tell((Frame) frame);
    return transport;
  }

  private ActorRef<Transport.Command> directLinks() {
    SortedMap<String, ActorRef<Transport.Received>> recipients = DirectTransport.nobody();
    handles.network = what -> DirectTransport.deliver(recipients, what);
    String self = parts.settings().self().nodeId();
    return watched(
        DirectTransport.create(self, parts.network(), parts.findings(), recipients), "links");
  }

  private <T> ActorRef<T> watched(Behavior<T> behavior, String name) {
    return watched(behavior, name, Props.empty());
  }

  private <T> ActorRef<T> watched(Behavior<T> behavior, String name, Props props) {
    ActorRef<T> child = context.spawn(behavior, name, props);
    context.watch(child);
    return child;
  }

  private Behavior<Command> running() {
    return Behaviors.receive(Command.class)
        .onMessage(Told.class, this::onTold)
        .onMessage(
            FromEngine.class,
            told -> {
              hosted.ifPresent(groups -> groups.told(told.notice()));
              return Behaviors.same();
            })
        .onSignal(ChildFailed.class, this::onChildFailed)
        .onSignal(Terminated.class, this::onChildStopped)
        .build();
  }

  private Behavior<Command> onTold(Told told) {
    hosted.ifPresent(groups -> groups.told(told.notice()));
    if (told.notice() instanceof RaftReplica.Closed && hosted.isEmpty()) ending.closed();
    if (told.notice() instanceof RaftReplica.RoleChanged changed && handles.gateway != null)
      handles.gateway.tell(
          changed
              .view()
              .leaderId()
              .<Gateway.Command>map(leader -> new Gateway.LeaderIs(changed.group(), leader))
              .orElseGet(() -> new Gateway.LeaderUnknown(changed.group())));
    return Behaviors.same();
  }

  private Behavior<Command> onChildFailed(ChildFailed failed) {
    ending.failed(failed.getRef().path().name(), failed.cause());
    return Behaviors.same();
  }

  /** Only the replica, or the groups, stop unasked by a failure, once they were told to close. */
  private Behavior<Command> onChildStopped(Terminated stopped) {
    boolean isLast =
        hosted.map(SimulatedGroups::groups).map(stopped.getRef()::equals).orElse(false);
    if (isLast) ending.closed();
    else if (!stopped.getRef().equals(endsLast)) {
      parts.findings().violated("failure: %s stops", stopped.getRef().path());
    }
    return Behaviors.same();
  }
}
