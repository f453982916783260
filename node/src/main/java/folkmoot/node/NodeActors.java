package folkmoot.node;

import folkmoot.gateway.AttemptAges;
import folkmoot.gateway.Gateway;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.RoundTrips;
import folkmoot.gateway.client.FanOutBudget;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.hold.Coordinator;
import folkmoot.gateway.hold.HoldResolver;
import folkmoot.gateway.outgoing.ParticipantClient;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.node.archive.Archive;
import folkmoot.node.catalog.FormatUpgrade;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.catalog.RepairStatus;
import folkmoot.node.crdt.CrdtEngine;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.EngineRouter;
import folkmoot.node.engine.GroupStorage;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.entity.Entities;
import folkmoot.node.forwarding.Forwarder;
import folkmoot.node.forwarding.ForwarderSettings;
import folkmoot.node.health.HangWatch;
import folkmoot.node.health.Incidents;
import folkmoot.node.health.NodeHealth;
import folkmoot.node.heartbeat.ClockComparison;
import folkmoot.node.heartbeat.HeartbeatSender;
import folkmoot.node.heartbeat.HeartbeatTable;
import folkmoot.node.heartbeat.HeartbeatTargets;
import folkmoot.node.heartbeat.RoundTripTimes;
import folkmoot.node.journal.Journal;
import folkmoot.node.quorum.QuorumEngine;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.saga.SagaCoordinator;
import folkmoot.node.saga.SagaMeters;
import folkmoot.node.store.DiskBudget;
import folkmoot.node.store.GuardedStates;
import folkmoot.node.store.ReadBudget;
import folkmoot.node.time.NodeClock;
import folkmoot.node.transport.RemotingFrameSender;
import folkmoot.node.transport.SendBudget;
import folkmoot.node.transport.Transport;
import folkmoot.node.watch.Watches;
import folkmoot.protocol.DiskUse;
import folkmoot.protocol.FormatHolds;
import folkmoot.protocol.call.Participants;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CopyLimit;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Forward;
import folkmoot.protocol.client.HangingDisk;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.HeapShares;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.raft.Fitness;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;

/**
 * Assembles a node: transport, journal, engines, gateway, sagas, entities and catalog, in the order
 * in which they depend on each other. It also passes on what they tell each other through their
 * parent.
 *
 * <p>A server and the simulator both run this class, each with its own {@link NodeEnvironment}.
 * {@link ServerActors} adds what only a server has. The methods are for the thread of the guardian.
 */
public final class NodeActors {
  /** The parent of all actors of a node. If one of them ends, so does the node. */
  public interface Guardian extends ParticipantClient.Spawner {
    ActorSystem<?> system();

    /** The guardian gives these messages to {@link NodeActors#onRaftNotice}. */
    ActorRef<RaftReplica.Notice> raftNotices();

    /** The guardian gives these messages to {@link NodeActors#onEngineNotice}. */
    ActorRef<Engine.Notice> engineNotices();

    /** Returns the answer to requests while the node knows no keyspaces. Any thread may ask. */
    UnavailableEngine starting();
  }

  public final ActorRef<Transport.Command> transport;
  public final SendBudget sendBudget;
  public final ActorRef<Journal.Command> journal;
  public final ActorRef<Watches.Command> watches;
  public final KeyspaceCache keyspaces;
  public final EngineRouter engines;
  public final StoreClient client;
  public final RepairStatus repair;
  public final DiskBudget disk;
  public final NodeHealth health;
  public final Incidents incidents;

  /** All parts of the node go by this time. */
  public final NodeClock clock;

  final PeerDirectory peers;
  final HeartbeatTable heartbeatTable;
  final ActorRef<Gateway.Command> gateway;
  final SagaMeters sagaMeters;

  private final Guardian guardian;
  private final HangingDiskGuard hangingDisk;
  private final HoldResolver resolver;
  private final NodeEnvironment environment;
  private final ActorRef<HeartbeatSender.Command> heartbeats;
  private final HeartbeatTargets heartbeatTargets;
  private final ClockComparison clocks;
  private final ActorRef<GroupStorage.Command> storage;
  private final ActorRef<SagaCoordinator.Leads> sagas;
  private volatile Optional<Entities> entities = Optional.empty();
  private volatile Optional<Archive> archive = Optional.empty();
  private volatile Runnable announceDisk = () -> {};
  private volatile Set<String> founderIds = Set.of();
  private volatile Optional<ActorRef<Keyspaces.Command>> catalog = Optional.empty();

  /**
   * @param chosen gives the engines of this node; the first one answers for unknown groups
   */
  public NodeActors(
      Guardian guardian, NodeEnvironment environment, Function<Engines, List<Engine>> chosen) {
    this.guardian = guardian;
    this.environment = environment;
    clock =
        new NodeClock(
            environment.clock(),
            environment::skippedMillis,
            environment.rules().clocks(),
            environment.meters());
    incidents = new Incidents(clock);
    NodeEnvironment.Settings settings = environment.settings();
    NodeLocation location = environment.location();
    repair =
        new RepairStatus(
            environment.rules().repair(),
            environment.self(),
            environment.repairOffer(),
            environment.incarnation() == 1);
    heartbeatTable =
        new HeartbeatTable(clock, environment.incarnation(), environment.pauseForecast());
    peers =
        new PeerDirectory(
            self(),
            clock,
            settings.presence(),
            heartbeatTable,
            this::notReady,
            environment.maxFormat());
    health = peers.health();
    disk = DiskReserve.of(environment).newBudget();
    peers.readDiskUseFrom(disk::use);
    peers.readAvoidLeadingFrom(environment::avoidsLeading);
    peers.stands(self(), location.region(), location.datacenter());
    sendBudget = new SendBudget(environment.heap().account(Share.LINKS));
    transport =
        start(environment.transport(guardian.system(), sendBudget), RemotingFrameSender.LINKS_NAME);
    Optional<Archive.Setup> archiving = environment.archive();
    long heapBytes = environment.heap().shares().heapBytes();
    journal =
        guardian.spawn(
            Journal.create(
                environment.disk(),
                archiving
                    .map(setup ->
                        settings.journal().withArchive(setup.settings().maxLogBytes(), heapBytes))
                    .orElse(settings.journal()),
                environment.rules().journal(),
                environment.meters()),
            "journal",
            environment.threads(NodeEnvironment.Pool.JOURNAL));
    watches =
        start(
            Watches.create(
                new Watches.Dependencies(
                    self(), environment.incarnation() << 32, transport, environment.heap()),
                settings.watch(),
                environment.rules().raft().watch(),
                environment.meters()),
            "watches");
    heartbeatTargets = new HeartbeatTargets(self(), this::nodesOf, peers::pluginReadsHeartbeats);
    ReadBudget reads = new ReadBudget(environment.heap().account(Share.READS));
    List<Engine> all =
        chosen.apply(new Engines(environment, peers, guardian, reads, sendBudget, disk));
    keyspaces = new KeyspaceCache(peers, Engines.typesOf(all));
    peers.readFormatLevelFrom(keyspaces::level);
    clocks =
        new ClockComparison(self(), clock, environment.rules().clocks(), this::memberIds, health);
    heartbeats =
        start(
            HeartbeatSender.create(
                heartbeatTable,
                heartbeatTargets,
                clocks,
                settings.raft().timing().heartbeat(),
                transport),
            "heart");
    engines = startEngines(all);
    hangingDisk = new HangingDiskGuard(self(), health, keyspaces, engines);
    startHangWatch();
    storage =
        guardian.spawn(
            GroupStorage.create(
                new GroupStorage.Dependencies(
                    journal,
                    this::deleteLogs,
                    environment.stateOwner(),
                    new GuardedStates(environment.states(), disk),
                    environment.rules().splits().stages())),
            "group-storage",
            environment.threads(NodeEnvironment.Pool.STATE_MACHINE));
    long life = environment.random().nextLong();
    gateway = startGateway(life);
    reads.countUntil(task -> gateway.tell(new Gateway.Run(task)));
    client =
        new StoreClient(
            self(),
            gateway,
            keyspaces,
            new FanOutBudget(
                environment.settings().gateway().limits().maxInFlight() / 2, environment.heap()),
            new Coordinator(
                environment.rules().holds(),
                environment.rules().splits(),
                clock::nanos,
                roundTrips(),
                life));
    resolver = new HoldResolver(client);
    sagaMeters = new SagaMeters(environment.meters());
    Participants participants = environment.participants(guardian.system(), guardian);
    sagas = startSagas(participants);
    entities = environment.entities().map(setup -> startEntities(setup, participants));
    archive = archiving.map(this::startArchive);
    archive.ifPresent(peers::readBookmarksFrom);
  }

  private <T> ActorRef<T> start(Behavior<T> behavior, String name) {
    return guardian.spawn(behavior, name, Props.empty());
  }

  /** Returns the fitness that this node announces. Any thread may ask. */
  public Fitness fitness() {
    return Fitness.of(
        environment.avoidsLeading(), health.isSlow(), health.hasWrongClock(), health.cannotServe());
  }

  private String self() {
    return environment.self().nodeId();
  }

  private Optional<SortedSet<String>> nodesOf(String group) {
    return keyspaces.group(group).map(Keyspace.Group::nodes);
  }

  /** Says what keeps the node from being ready; empty text if nothing does. Any thread may ask. */
  public String notReady() {
    Optional<String> hanging = health.hangingCall();
    if (hanging.isPresent()) return HangingDisk.reason(hanging.get());
    if (repair.isSpare()) return "";
    String notCounting = repair.notCounting();
    if (!notCounting.isEmpty()) return notCounting;
    return keyspaces.catalog().flatMap(FormatUpgrade::notReady).orElseGet(engines::notReady);
  }

  private void startHangWatch() {
    start(
        HangWatch.create(
            new HangWatch.Dependencies(
                health,
                environment::openCalls,
                environment.rules().hangingDisk(),
                environment.settings().raft().timing().diskPatience(),
                peers::heardDisks,
                () -> announceDisk.run(),
                call -> watches.tell(new Watches.DiskHangs(call)),
                clock,
                environment.meters())),
        "hang-watch");
  }

  /** Sets how the node tells the others of a change of {@link #diskUse} before its next Hello. */
  void announceDiskBy(Runnable announce) {
    announceDisk = announce;
  }

  /** Returns what this node tells the others of its disk. Any thread may ask. */
  public DiskUse diskUse() {
    DiskUse use = disk.use();
    return health.wasLate() ? use.with(new DiskUse.Delay(health.hangingCall().isPresent())) : use;
  }

  private EngineRouter startEngines(List<Engine> all) {
    EngineContext common =
        new EngineContext(
            environment.self(),
            environment.incarnation(),
            keyspaces,
            transport,
            journal,
            watches,
            guardian.engineNotices(),
            clock,
            environment.random(),
            environment.signatures(),
            environment.meters());
    List<EngineRouter.Started> started = new ArrayList<>();
    for (Engine engine : all) {
      Behavior<Engine.Command> guarded = DiskReserve.of(environment).guard(engine, common);
      started.add(
          new EngineRouter.Started(
              engine, guardian.spawn(guarded, engine.name(), engine.threads())));
    }
    return new EngineRouter(keyspaces, started);
  }

  private ActorRef<Gateway.Command> startGateway(long life) {
    long incarnation = environment.incarnation();
    // The log contains these numbers, so no other incarnation of this node may use the same ones.
    AtomicLong requestNumbers = new AtomicLong(incarnation << 32);
    HoldRules holds = environment.rules().holds();
    ActorRef<Forward> forwarder =
        start(
            Forwarder.create(
                ForwarderSettings.of(self(), incarnation, life),
                transport,
                new Forwarder.Dependencies(
                    this::execute, peers::incarnation, holds.hold(), environment.heap()),
                environment.meters()),
            "forwarder");
    return start(
        Gateway.create(
            environment.settings().gateway(),
            new Gateway.Dependencies(
                this::execute,
                forwarder,
                new AttemptAges(
                    environment.rules().raft().idempotency(), heartbeatTable::heldHereNanos),
                roundTrips(),
                holds,
                environment.rules().splits(),
                environment.heap()),
            clock::nanos,
            requestNumbers::incrementAndGet,
            environment.meters()),
        "gateway");
  }

  private RoundTrips roundTrips() {
    RoundTripTimes times = heartbeatTable.roundTrips();
    return new RoundTrips(environment.rules().roundTrips(), times::nanosTo, times::longestNanos);
  }

  /**
   * Gives a command to the hosts of entities, and all else to the engines. Any thread may call it.
   */
  private void execute(ClientRequest request) {
    if (archive.isPresent() && archive.get().takes(request)) return;
    if (request.operation() instanceof Operation.Ask)
      entities.ifPresentOrElse(
          hosts -> hosts.accept(request), () -> guardian.starting().answer(request));
    else if (awaitsClocks(request))
      new UnavailableEngine(environment.self(), "this node has yet to compare its clock")
          .answer(request);
    else if (!hangingDisk.refuses(request)) engines.accept(request);
  }

  /** Without a leader, the node that takes a write dates it. */
  private boolean awaitsClocks(ClientRequest request) {
    if (!request.operation().changes() || clock.mayDate()) return false;
    Engine engine = engines.engineOf(request.group());
    return engine instanceof CrdtEngine || engine instanceof QuorumEngine;
  }

  private Entities startEntities(Entities.Setup setup, Participants participants) {
    NodeEnvironment.Settings settings = environment.settings();
    return new Entities(
        setup,
        new Entities.Dependencies(
            client,
            transport,
            participants,
            guardian,
            this::isSpare,
            settings.gateway().limits().maxAsks(),
            settings.presence(),
            clock,
            environment.random(),
            environment.heap(),
            incidents,
            environment.meters()));
  }

  private Archive startArchive(Archive.Setup setup) {
    return new Archive(
        setup,
        new Archive.Dependencies(
            client,
            journal,
            this::memberIds,
            nodeId -> peers.votersHeard().stream().anyMatch(voter -> voter.nodeId().equals(nodeId)),
            environment.rules().archive(),
            clock,
            environment.random(),
            environment.meters()),
        guardian);
  }

  private void deleteLogs(Predicate<String> isDropped) {
    archive.ifPresentOrElse(
        running -> running.deleteLogs(isDropped),
        () -> journal.tell(new Journal.DeleteGroups(isDropped)));
  }

  public Optional<Archive> archive() {
    return archive;
  }

  public Optional<Entities> entities() {
    return entities;
  }

  /** Returns a client of locks, streams and sagas. */
  public ServiceClient services() {
    return new ServiceClient(client, request -> watches.tell(new Watches.Asked(request)));
  }

  private ActorRef<SagaCoordinator.Leads> startSagas(Participants participants) {
    return start(
        SagaCoordinator.create(
            new SagaCoordinator.Dependencies(
                services(),
                participants,
                environment.rules().sagas(),
                clock,
                environment.random(),
                sagaMeters)),
        "sagas");
  }

  /**
   * Starts the catalog, once the node belongs to a cluster. The catalog opens all groups.
   *
   * @param listener is told each version, on the thread of the catalog
   */
  public void startCatalog(SortedSet<Voter> founders, Consumer<Catalog> listener) {
    founderIds = founders.stream().map(Voter::nodeId).collect(Collectors.toSet());
    clocks.begin();
    Keyspaces.Dependencies dependencies =
        new Keyspaces.Dependencies(
            environment.self(),
            founders,
            client,
            engines,
            storage,
            hasEnded -> archive.ifPresent(running -> running.offerLogs(hasEnded)),
            watches,
            keyspaces,
            peers,
            environment.rules().catalog(),
            environment.rules().catalogWrites(),
            environment.rules().removal(),
            repair,
            environment.settings().placement(),
            new CopyLimit(
                environment.heap().shares().heapBytes(),
                environment.settings().raft().memory().idempotencyKeys().most()),
            environment.settings().presence(),
            environment.random(),
            clock,
            listener.andThen(known -> onCatalog()));
    catalog = Optional.of(start(Keyspaces.create(dependencies), "catalog"));
  }

  /** Returns the holds that count, which are those of members. Any thread may ask. */
  FormatHolds formatHolds() {
    return peers.holds().among(memberIds());
  }

  private Set<String> memberIds() {
    return keyspaces
        .catalog()
        .flatMap(Catalog::topology)
        .map(topology -> topology.nodes().keySet())
        .orElse(founderIds);
  }

  /** Any thread may ask. */
  boolean isSpare(String nodeId) {
    RepairOffer offer = nodeId.equals(self()) ? environment.repairOffer() : peers.offerOf(nodeId);
    return offer.offersSpare() && !memberIds().contains(nodeId);
  }

  private void onCatalog() {
    long copies =
        keyspaces.all().stream()
            .flatMap(keyspace -> keyspace.groups().stream())
            .filter(group -> group.isAt(self()))
            .count();
    HeapAccount account = environment.heap().account(Share.COPIES);
    account.add(copies * HeapShares.BYTES_PER_COPY - account.used());
    heartbeatTargets.onCatalog();
    entities.ifPresent(Entities::onCatalog);
  }

  /** Returns false if the catalog has not started. */
  public boolean tellCatalog(Keyspaces.Command command) {
    if (command instanceof Keyspaces.Asked asked && hangingDisk.refuses(asked.request()))
      return true;
    catalog.ifPresent(actor -> actor.tell(command));
    return catalog.isPresent();
  }

  public void onEngineNotice(Engine.Notice notice) {
    tellCatalog(new Keyspaces.FromEngine(notice));
  }

  public void onRaftNotice(RaftReplica.Notice notice) {
    SagaCoordinator.Leads.of(notice).ifPresent(sagas::tell);
    if (archive.isPresent() && leadsCatalog(notice).isPresent())
      archive.get().leads(notice instanceof RaftReplica.Leads leads ? leads.term() : 0);
    leadsCatalog(notice).ifPresent(leads -> tellCatalog(new Keyspaces.LeaderIs(leads)));
    switch (notice) {
      case RaftReplica.Closed closed -> onLeader(closed.group(), Optional.empty());
      case RaftReplica.RoleChanged changed -> {
        onLeader(changed.group(), changed.view().leaderId());
        gateway.tell(
            changed
                .view()
                .leaderId()
                .<Gateway.Command>map(leader -> new Gateway.LeaderIs(changed.group(), leader))
                .orElseGet(() -> new Gateway.LeaderUnknown(changed.group())));
      }
      case RaftReplica.Announced announced ->
          tellCatalog(new Keyspaces.Announced(announced.value()));
      case RaftReplica.Overdue overdue -> resolver.resolve(overdue.group(), overdue.left());
      case RaftReplica.CaughtUp _ -> tellCatalog(new Keyspaces.CaughtUp());
      case RaftReplica.UpToDate copy when copy.group().equals(Keyspace.SYSTEM) ->
          tellCatalog(new Keyspaces.UpToDate());
      case RaftReplica.Flushed flushed -> tellCatalog(new Keyspaces.Flushed(flushed.index()));
      case RaftReplica.ParentReleased released ->
          tellCatalog(new Keyspaces.ParentReleased(released.group()));
      case RaftReplica.FromHeir heir -> tellCatalog(new Keyspaces.FromHeir(heir.request()));
      case RaftReplica.Leads _,
          RaftReplica.Inherits _,
          RaftReplica.FitnessChanged _,
          RaftReplica.FormationApplied _,
          RaftReplica.UpToDate _,
          RaftReplica.Moved _,
          RaftReplica.StateStopped _,
          RaftReplica.Filled _ -> {}
    }
  }

  private void onLeader(String group, Optional<String> leader) {
    heartbeatTargets.onLeader(group, leader);
    hangingDisk.onLeader(group, leader);
    entities.ifPresent(hosts -> hosts.onLeader(group, leader));
  }

  /** Tells whether this node leads the group of the catalog, if the notice says so. */
  static Optional<Boolean> leadsCatalog(RaftReplica.Notice notice) {
    if (notice instanceof RaftReplica.Leads leads && leads.group().equals(Keyspace.SYSTEM))
      return Optional.of(true);
    return notice instanceof RaftReplica.RoleChanged changed
            && changed.group().equals(Keyspace.SYSTEM)
            && changed.view().role() != Role.LEADER
        ? Optional.of(false)
        : Optional.empty();
  }

  /** A node of this cluster has said Hello. */
  public void onPeerSeen(Hello hello, Speaks speaks) {
    peers.heard(hello.self(), hello.incarnation(), hello.mergingSince());
    peers.stands(hello.self().nodeId(), hello.region(), hello.datacenter());
    // The hosts of entities must know whether the node is a spare.
    peers.speaks(hello.self().nodeId(), speaks);
    entities.ifPresent(hosts ->
        hosts.onOffer(
            hello.self().nodeId(),
            speaks.entities().orElseGet(TreeMap::new),
            speaks.entityDetails().orElseGet(TreeMap::new)));
    onDiskSeen(hello, speaks);
  }

  /** Tells the catalog of a disk, which may be this node's or one that is not admitted yet. */
  public void onDiskSeen(Hello hello, Speaks speaks) {
    peers.speaks(hello.self().nodeId(), speaks);
    NodeLocation location = new NodeLocation(hello.self(), hello.region(), hello.datacenter());
    tellCatalog(new Keyspaces.Seen(location, hello.address()));
    tellCatalog(
        new Keyspaces.Heard(
            hello.self(),
            hello.founding().isEmpty(),
            peers.publicKey(hello.self()),
            speaks.plugins().orElse(List.of()),
            speaks.repair().orElse(RepairOffer.NONE),
            speaks.disk().orElse(DiskUse.UNKNOWN),
            hello.successions().disks()));
  }

  /** These are all other nodes that were heard. */
  public void onPeersChanged(SortedSet<Voter> others) {
    engines.tellAll(new Engine.PeersChanged(others));
    heartbeats.tell(new HeartbeatSender.Others(others));
  }

  /** The process of a peer has ended. */
  public void onPeerDown(String nodeId) {
    peers.onProcessEnded(nodeId);
    engines.tellAll(new Engine.PeerDown(nodeId));
    tellCatalog(new Keyspaces.Silent(nodeId));
    entities.ifPresent(hosts -> hosts.onPeerDown(nodeId));
    gateway.tell(new Gateway.PeerDown(nodeId));
  }

  /** A peer is no member any more. */
  void onPeerGone(String nodeId) {
    peers.forget(nodeId);
    if (isSpare(nodeId)) peers.forgetSpare(nodeId);
    entities.ifPresent(hosts -> hosts.onPeerDown(nodeId));
    gateway.tell(new Gateway.PeerDown(nodeId));
  }
}
