package folkmoot.node;

import folkmoot.gateway.Gateway;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.outgoing.ParticipantClient;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.EngineRouter;
import folkmoot.node.engine.GroupStorage;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.faults.BlockedPeers;
import folkmoot.node.faults.FaultInjector;
import folkmoot.node.faults.FaultInjectorSettings;
import folkmoot.node.forwarding.Forwarder;
import folkmoot.node.forwarding.ForwarderSettings;
import folkmoot.node.heartbeat.HeartbeatSender;
import folkmoot.node.heartbeat.HeartbeatTable;
import folkmoot.node.journal.Journal;
import folkmoot.node.membership.Bootstrap;
import folkmoot.node.membership.BootstrapSettings;
import folkmoot.node.monitor.Monitor;
import folkmoot.node.pbft.Adversary;
import folkmoot.node.pbft.FaultyMember;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.saga.SagaCoordinator;
import folkmoot.node.saga.SagaMeters;
import folkmoot.node.time.PreciseTimer;
import folkmoot.node.transport.ProcessMonitor;
import folkmoot.node.transport.RemotingFrameSender;
import folkmoot.node.transport.Transport;
import folkmoot.node.transport.TransportSettings;
import folkmoot.node.transport.WireCodec;
import folkmoot.node.watch.Watches;
import folkmoot.protocol.call.Participants;
import folkmoot.protocol.client.Forward;
import folkmoot.protocol.membership.BootstrapRule;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.membership.Successions;
import folkmoot.protocol.monitor.Thresholds;
import folkmoot.protocol.saga.SagaRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Starts the actors that every node has, in the order in which they depend on each other. The
 * guardian watches each of them. {@link ClusterActors} starts the others once the node belongs to a
 * cluster.
 */
final class NodeActors {
  private static final DispatcherSelector JOURNAL_THREAD =
      DispatcherSelector.fromConfig("folkmoot.journal-dispatcher");
  private static final DispatcherSelector DISK_THREADS =
      DispatcherSelector.fromConfig("folkmoot.state-machine-dispatcher");

  final PeerDirectory board;
  final ActorRef<Transport.Command> transport;
  final ActorRef<ProcessMonitor.Command> connections;
  final Optional<ActorRef<FaultInjector.Command>> faults;
  final ActorRef<Watches.Command> watches;
  final ActorRef<HeartbeatSender.Command> heartbeats;
  final KeyspaceCache keyspaces;
  final EngineRouter engines;
  final List<String> pluginStrategies;
  final ActorRef<GroupStorage.Command> storage;
  final ActorRef<Bootstrap.Command> bootstrap;
  final ActorRef<Gateway.Command> gateway;
  final SagaMeters sagaMeters;
  final ActorRef<SagaCoordinator.Leads> sagas;
  final Optional<ActorRef<Monitor.Command>> monitor;

  private final ActorContext<Node.Command> context;
  private final NodeDependencies parts;
  private final HeartbeatTable heartbeatTable;
  private final ActorRef<Journal.Command> journal;
  private final FaultyMember faultyMember;

  /**
   * @param starting answers while the node knows of no keyspaces; asked from any thread
   */
  NodeActors(
      ActorContext<Node.Command> context,
      NodeDependencies parts,
      Supplier<UnavailableEngine> starting) {
    this.context = context;
    this.parts = parts;
    this.heartbeatTable = new HeartbeatTable(parts.clock(), parts.incarnation());
    this.board =
        new PeerDirectory(
            parts.self().nodeId(),
            parts.clock(),
            parts.settings().membership().presenceTimeout(),
            heartbeatTable,
            this::notReady);
    this.transport = startTransport();
    transport.tell(
        new Transport.Register(
            Speaks.CHANNEL,
            context.messageAdapter(Transport.Received.class, Node.HeardLevel::new)));
    this.connections = startProcessMonitor();
    this.faultyMember = new FaultyMember(new PreciseTimer("late-messages"));
    this.faults = parts.settings().faults() ? Optional.of(startFaultInjector()) : Optional.empty();
    this.journal =
        start(
            Journal.create(parts.disk(), parts.settings().journal(), parts.meters()),
            "journal",
            JOURNAL_THREAD);
    this.watches = startWatches();
    this.heartbeats = startHeartbeats();
    Engines factory =
        new Engines(
            parts,
            board,
            starting,
            context.messageAdapter(RaftReplica.Notice.class, Node.RaftNotice::new),
            this::sayDisks,
            parts.settings().faults() ? faultyMember : Adversary.NONE);
    List<Engine> all = new ArrayList<>(factory.builtIn());
    List<Engine> ofPlugins = factory.ofPlugins(all);
    all.addAll(ofPlugins);
    this.pluginStrategies = Engines.typesOf(ofPlugins).names();
    this.keyspaces = new KeyspaceCache(board, Engines.typesOf(all));
    this.engines = startEngines(all);
    this.storage = startStorage();
    this.bootstrap = startBootstrap();
    this.gateway = startGateway();
    this.sagaMeters = new SagaMeters(parts.meters());
    this.sagas = startSagas();
    this.monitor = parts.settings().monitor().map(this::startMonitor);
  }

  /** Spawns an actor that the guardian watches: if it ends, so does the node. */
  <T> ActorRef<T> start(Behavior<T> behavior, String name, Props props) {
    ActorRef<T> part = context.spawn(behavior, name, props);
    context.watch(part);
    return part;
  }

  private ActorRef<Transport.Command> startTransport() {
    return start(
        Transport.create(
            TransportSettings.of(
                parts.self(), parts.settings().where().address(), parts.incarnation()),
            new RemotingFrameSender(context.getSystem()),
            new WireCodec(),
            parts.meters(),
            Optional.of(new PreciseTimer("held-frames"))),
        RemotingFrameSender.LINKS_NAME,
        Props.empty());
  }

  private ActorRef<ProcessMonitor.Command> startProcessMonitor() {
    return start(
        ProcessMonitor.create(
            context.messageAdapter(ProcessMonitor.PeerDown.class, Node.Disconnected::new),
            transport,
            parts.settings().membership().helloInterval(),
            parts.clock(),
            parts.meters()),
        "connections",
        Props.empty());
  }

  private ActorRef<FaultInjector.Command> startFaultInjector() {

    return start(
        FaultInjector.create(
            new FaultInjectorSettings(parts.self().nodeId(), new TreeMap<>()),
            new FaultInjector.Dependencies(
                transport,
                BlockedPeers.of(context.getSystem())::to,
                faultyMember::become,
                parts.clock(),
                parts.random(),
                parts.meters())),
        "faults",
        Props.empty());
  }

  private ActorRef<Bootstrap.Command> startBootstrap() {
    SortedSet<String> addresses = JoinFile.read(parts.settings().dataDir());
    boolean joins = parts.settings().where().joins() || !addresses.isEmpty();
    addresses.addAll(parts.settings().where().addresses());
    return start(
        Bootstrap.create(
            new BootstrapSettings(
                parts.settings().where().address(),
                addresses,
                parts.settings().where().expectedIds(),
                parts.settings().membership().helloInterval(),
                parts.settings().membership().helloIntervalSettled(),
                parts.settings().region(),
                parts.settings().datacenter(),
                parts.crdt().replica().incarnation(),
                parts.crdt().disks(),
                Optional.of(parts.publicKey()),
                Optional.of(parts.settings().where().httpPort()),
                joins,
                pluginStrategies),
            parts.identity(),
            transport,
            BootstrapRule.STRICT,
            context.messageAdapter(Bootstrap.Outcome.class, Node.Bootstrapped::new)),
        "bootstrap",
        Props.empty());
  }

  private ActorRef<Watches.Command> startWatches() {
    return start(
        Watches.create(
            new Watches.Dependencies(parts.self().nodeId(), parts.incarnation() << 32, transport),
            parts.settings().watch(),
            parts.rules().watch(),
            parts.meters()),
        "watches",
        Props.empty());
  }

  private ActorRef<HeartbeatSender.Command> startHeartbeats() {
    return start(
        HeartbeatSender.create(
            heartbeatTable, parts.settings().raft().timing().heartbeat(), transport),
        "heart",
        Props.empty());
  }

  private ActorRef<Gateway.Command> startGateway() {
    // The log contains these numbers, so no other incarnation of this node may use the same ones.
    AtomicLong requestNumbers = new AtomicLong(parts.incarnation() << 32);
    ForwarderSettings identity =
        ForwarderSettings.of(parts.self().nodeId(), parts.incarnation(), parts.random().nextLong());
    Forwarder.Dependencies dependencies = new Forwarder.Dependencies(engines, board::incarnation);
    ActorRef<Forward> forwarder =
        start(
            Forwarder.create(identity, transport, dependencies, parts.meters()),
            "forwarder",
            Props.empty());
    return start(
        Gateway.create(
            parts.gateway(),
            new Gateway.Dependencies(engines, forwarder),
            parts.clock()::nanos,
            requestNumbers::incrementAndGet,
            parts.meters()),
        "gateway",
        Props.empty());
  }

  private ActorRef<SagaCoordinator.Leads> startSagas() {
    ServiceClient client =
        new ServiceClient(gateway, keyspaces, request -> watches.tell(new Watches.Asked(request)));
    Participants participants =
        new ParticipantClient(
            parts.gateway().participants().values(),
            context.getSystem(),
            this::start,
            parts.meters());
    return start(
        SagaCoordinator.create(
            new SagaCoordinator.Dependencies(
                client,
                participants,
                SagaRules.STANDARD,
                parts.clock(),
                parts.random(),
                sagaMeters)),
        "sagas",
        Props.empty());
  }

  private ActorRef<Monitor.Command> startMonitor(Thresholds thresholds) {
    return start(
        Monitor.create(
            new Monitor.Dependencies(
                parts.self(),
                parts.incarnation(),
                parts.settings(),
                thresholds,
                keyspaces,
                replyTo -> engines.report(parts.self().nodeId(), replyTo),
                gateway,
                faults,
                transport,
                heartbeatTable,
                parts.disk()::takeSyncTimes,
                sagaMeters::stuck,
                parts.clock(),
                parts.meters())),
        "monitor",
        Props.empty());
  }

  void tellMonitor(Monitor.Command fact) {
    monitor.ifPresent(actor -> actor.tell(fact));
  }

  private EngineRouter startEngines(List<Engine> all) {
    EngineContext common =
        new EngineContext(
            parts.self(),
            parts.incarnation(),
            keyspaces,
            transport,
            journal,
            watches,
            context.messageAdapter(Engine.Notice.class, Node.FromEngine::new),
            parts.clock(),
            parts.random(),
            parts.signatures(),
            parts.meters());
    List<EngineRouter.Started> started = new ArrayList<>();
    for (Engine engine : all) {
      ActorRef<Engine.Command> actor =
          start(DiskReserve.of(parts).guard(engine, common), engine.name(), engine.threads());
      started.add(new EngineRouter.Started(engine, actor));
    }
    return new EngineRouter(keyspaces, started);
  }

  private ActorRef<GroupStorage.Command> startStorage() {
    GroupStorage.States states =
        new GroupStorage.States() {
          @Override
          public void settle(SortedSet<String> groups) {
            parts.stores().settle(groups);
          }

          @Override
          public void forget(Predicate<String> isDeleted) {
            parts.stores().forget(isDeleted);
          }
        };
    return start(GroupStorage.create(journal, states), "group-storage", DISK_THREADS);
  }

  /** The CRDT engine calls this on the thread of its disk. */
  private void sayDisks(DiskAssignments disks) {
    bootstrap.tell(new Bootstrap.Knows(Successions.of(disks)));
  }

  /** The routes call this from any thread. */
  private String notReady() {
    return engines.notReady();
  }
}
