package folkmoot.node.quorum;

import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.GroupRedirector;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.store.CatchUpPlaces;
import folkmoot.node.store.GroupAccount;
import folkmoot.node.store.RowStore;
import folkmoot.node.store.StoreFailedException;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.backup.DamagedCopy;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.quorum.QuorumStrategy;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.quorum.ReplicaMessage;
import folkmoot.protocol.quorum.Roster;
import folkmoot.protocol.quorum.Writer;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Supervises the partitions of quorum keyspaces at a node: a replica for each, and one disk for
 * all. If one of them fails, this actor fails, and so does the node. The exception is damage: it
 * stops the replicas that need the damaged data, as a crash would, until the node starts again.
 */
final class QuorumGroups {
  private static final String REPLICA = "replica-";
  private static final String STOPPED =
      DamagedCopy.reason(
          "it has stopped at data that cannot be read; moot backup --data-dir saves the rest");

  private final ActorContext<Engine.Command> context;
  private final EngineContext engine;
  private final QuorumEngine.Dependencies dependencies;
  private final GroupRedirector redirector;
  private final ValueBudget budget;
  private final CatchUpPlaces catchUps;

  private final SortedMap<String, ActorRef<QuorumReplica.Command>> replicas = new TreeMap<>();
  private final ActorRef<ConflictMonitor.Command> monitor;
  private Optional<ActorRef<QuorumDisk.Command>> disk = Optional.empty();
  private Optional<RowStore> store = Optional.empty();

  /** The storage name of each replica that runs or is still closing, by group. */
  private final SortedMap<String, String> storages = new TreeMap<>();

  /** The storage names of the replicas that damage has stopped. */
  private final SortedSet<String> damaged = new TreeSet<>();

  /** The groups that do not keep the node from being ready; other threads use it, too. */
  private final Set<String> filled;

  /** Damage keeps the database from being opened or written, so no replica runs. */
  private boolean isAllDamaged;

  private Engine.SetGroups wanted =
      new Engine.SetGroups(new TreeMap<>(), new TreeMap<>(), DiskAssignments.NONE);

  private QuorumGroups(
      ActorContext<Engine.Command> context,
      EngineContext engine,
      QuorumEngine.Dependencies dependencies,
      Set<String> filled) {
    this.context = context;
    this.engine = engine;
    this.filled = filled;
    this.dependencies = dependencies;
    this.catchUps = new CatchUpPlaces(dependencies.heap());
    this.budget = new ValueBudget(engine.clock()::nanos, dependencies.reads(), dependencies.heap());
    this.redirector = new GroupRedirector(engine.self(), engine.directory(), dependencies.heard());

    this.monitor = context.spawn(ConflictMonitor.create(), "conflicts");
    context.watch(monitor);
  }

  static Behavior<Engine.Command> create(
      EngineContext engine, QuorumEngine.Dependencies dependencies, Set<String> filled) {
    return Behaviors.setup(
        context -> new QuorumGroups(context, engine, dependencies, filled).serving());
  }

  private Behavior<Engine.Command> serving() {
    return Behaviors.receive(Engine.Command.class)
        .onMessage(Engine.Execute.class, execute -> onExecute(execute.request()))
        .onMessage(Redirect.class, redirect -> onRedirect(redirect.request()))
        .onMessage(Engine.SetGroups.class, this::onSetGroups)
        .onMessage(StoreOpened.class, this::onStoreOpened)
        .onMessage(Engine.Report.class, this::onReport)
        .onMessage(Engine.DeleteGroups.class, this::onDeleteGroups)
        .onMessage(Engine.PeersChanged.class, changed -> Behaviors.same())
        .onMessage(Engine.PeerDown.class, this::onPeerDown)
        .onMessage(Engine.PrepareStop.class, this::onPrepareStop)
        .onMessage(Engine.Stop.class, stop -> Behaviors.stopped())
        .onSignal(ChildFailed.class, this::onFailed)
        .onSignal(Terminated.class, this::onStopped)
        .build();
  }

  // ---- requests

  private Behavior<Engine.Command> onExecute(ClientRequest request) {
    ActorRef<QuorumReplica.Command> replica = replicas.get(request.group());
    if (replica == null) onRedirect(request);
    else if (isAboutConflicts(request.operation()))
      monitor.tell(new ConflictMonitor.Ask(Keyspace.nameOf(request.group()), request, served()));
    else replica.tell(new QuorumReplica.Execute(request));
    return Behaviors.same();
  }

  private static boolean isAboutConflicts(Operation operation) {
    return operation instanceof Operation.EngineCall call
        && call.verb().equals(EngineType.CONFLICTS);
  }

  private ClientReply.Served served() {
    return new ClientReply.Served(engine.self().nodeId(), Role.PEER, Optional.empty());
  }

  /** A replica cannot serve this request yet. */
  private record Redirect(ClientRequest request) implements Engine.Command {}

  private Behavior<Engine.Command> onRedirect(ClientRequest request) {
    Optional<Keyspace.Group> group = engine.directory().group(request.group());
    if (group.filter(this::isOnlyCopyDamaged).isPresent())
      new UnavailableEngine(engine.self(), STOPPED).answer(request);
    else if (group.isPresent()) redirector.toMember(request, coordinators(group.get()));
    else if (engine.directory().isKnown())
      new UnavailableEngine(engine.self(), ClientReply.Unavailable.UNKNOWN_GROUP).answer(request);
    else dependencies.starting().get().answer(request);
    return Behaviors.same();
  }

  private boolean isOnlyCopyDamaged(Keyspace.Group group) {
    return isDamaged(group) && group.settledNodes().equals(List.of(engine.self().nodeId()));
  }

  private boolean isDamaged(Keyspace.Group group) {
    return isAllDamaged || damaged.contains(group.storageOn(engine.self()));
  }

  /** Narrows a group to the disks that take requests at the present step of its move. */
  private Keyspace.Group coordinators(Keyspace.Group group) {
    Set<String> nodes = roster(group).coordinators();
    SortedSet<Voter> disks = new TreeSet<>();
    for (Voter copy : group.copies())
      if (nodes.contains(copy.nodeId())) disks.add(Rosters.diskOf(copy, wanted.disks()));
    return new Keyspace.Group(group.id(), disks);
  }

  // ---- which groups

  private record StoreOpened(RowStore store) implements Engine.Command {}

  private Behavior<Engine.Command> onSetGroups(Engine.SetGroups next) {
    Engine.SetGroups before = wanted;
    wanted = next;
    filled.retainAll(next.groups().keySet());
    for (String id : before.groups().keySet()) {
      Keyspace.Group group = next.groups().get(id);
      boolean stays = group != null && group.storageOn(engine.self()).equals(storages.get(id));
      if (!stays && replicas.containsKey(id)) replicas.remove(id).tell(new QuorumReplica.Close());
      else if (group == null && !storages.containsKey(id))
        engine.node().tell(new Engine.GroupClosed(id));
    }
    next.groups().values().forEach(this::open);
    return Behaviors.same();
  }

  /**
   * Tells a replica its roster. A new one starts only when the former one of its group has closed.
   */
  private void open(Keyspace.Group group) {
    Roster roster = roster(group);
    String id = group.id();
    if (!roster.has(writer(group))) return;
    if (isDamaged(group)) {
      // Nothing fills a damaged copy, and it must not take the other groups out of service.
      filled.add(id);
      return;
    }
    if (store.isEmpty()) {
      disk();
      return;
    }
    if (storages.putIfAbsent(id, group.storageOn(engine.self())) == null)
      replicas.put(id, start(group, wanted.settings().get(id), roster));
    if (replicas.containsKey(id))
      replicas
          .get(id)
          .tell(new QuorumReplica.Learn(roster, KeyRequest.Levels.of(wanted.settings().get(id))));
  }

  private Behavior<Engine.Command> onStoreOpened(StoreOpened opened) {
    store = Optional.of(opened.store());
    wanted.groups().values().forEach(this::open);
    return Behaviors.same();
  }

  private void stopAll(Throwable damage) {
    context.getLog().error("no quorum keyspace is served here: {}", damage.getMessage());
    isAllDamaged = true;
    replicas.values().forEach(replica -> replica.tell(new QuorumReplica.Close()));
    replicas.clear();
    wanted.groups().values().forEach(this::open);
  }

  private Roster roster(Keyspace.Group group) {
    return Rosters.of(group, wanted.disks(), dependencies.rules().writer());
  }

  private Writer writer(Keyspace.Group group) {
    return dependencies.rules().writer().name(group.replicaOn(engine.self()));
  }

  private ActorRef<QuorumReplica.Command> start(
      Keyspace.Group group, KeyspaceSettings settings, Roster roster) {
    ActorRef<QuorumReplica.Command> replica =
        context.spawn(
            replicaOf(group, settings, roster), REPLICA + group.id(), dependencies.replicas());
    context.watch(replica);
    return replica;
  }

  private Behavior<QuorumReplica.Command> replicaOf(
      Keyspace.Group group, KeyspaceSettings settings, Roster roster) {
    boolean isFounder = group.founders().contains(group.replicaOn(engine.self()));
    return QuorumReplica.create(
        new ReplicaDependencies(
            group.id(),
            group.storageOn(engine.self()),
            engine.incarnation(),
            QuorumStrategy.policy(settings),
            KeyRequest.Levels.of(settings),
            Progress.begin(writer(group), roster, isFounder, dependencies.rules().fill()),
            store.orElseThrow(),
            disk(),
            engine.transport(),
            engine.node(),
            new ContextTokens(group.id(), engine.directory()),
            dependencies.rules(),
            engine.clock(),
            dependencies.datacenters(),
            () -> Rosters.nodes(dependencies.heard().get()),
            request -> context.getSelf().tell(new Redirect(request)),
            dependencies.partBytes(),
            budget,
            new GroupAccount(dependencies.heap().account(Share.UNSYNCED_WRITES)),
            new Inbox(dependencies.heap().account(Share.UNSYNCED_WRITES)),
            catchUps,
            dependencies.diskBudget().roomOf(group.id()),
            new ConflictCounter(Keyspace.nameOf(group.id()), engine.meters(), monitor),
            dependencies.observer(),
            () -> filled.add(group.id())));
  }

  /** The first call starts the actor, which opens the database: this one must not wait for that. */
  private ActorRef<QuorumDisk.Command> disk() {
    if (disk.isEmpty()) {
      ActorRef<QuorumDisk.Command> started =
          context.spawn(QuorumDisk.create(dependencies.store()), "disk", dependencies.disk());
      context.watch(started);
      ActorRef<Engine.Command> self = context.getSelf();
      started.tell(new QuorumDisk.Open(opened -> self.tell(new StoreOpened(opened))));
      disk = Optional.of(started);
    }
    return disk.get();
  }

  private Behavior<Engine.Command> onStopped(Terminated stopped) {
    String group = stopped.getRef().path().name().substring(REPLICA.length());
    engine
        .transport()
        .tell(new Transport.Unregister(new TreeSet<>(List.of(ReplicaMessage.channelOf(group)))));
    String keyspace = Keyspace.nameOf(group);
    if (replicas.keySet().stream().noneMatch(each -> Keyspace.nameOf(each).equals(keyspace))) {
      engine.meters().forget("keyspace", keyspace);
      monitor.tell(new ConflictMonitor.Forget(keyspace));
    }
    engine.node().tell(new Engine.GroupClosed(group));
    storages.remove(group);
    Optional.ofNullable(wanted.groups().get(group)).ifPresent(this::open);
    return Behaviors.same();
  }

  /** The disk deletes them after all that their replicas have still written. */
  private Behavior<Engine.Command> onDeleteGroups(Engine.DeleteGroups delete) {
    if (isAllDamaged || !dependencies.hasData().getAsBoolean()) return Behaviors.same();
    Set<String> inUse = new TreeSet<>(storages.values());
    Predicate<String> isChosen = delete.isDeleted().and(group -> !inUse.contains(group));
    disk().tell(new QuorumDisk.Delete(isChosen, new TreeSet<>(damaged)));
    return Behaviors.same();
  }

  // ---- the node

  private Behavior<Engine.Command> onReport(Engine.Report report) {
    monitor.tell(new ConflictMonitor.Report(report.replyTo()));
    replicas
        .values()
        .forEach(replica -> replica.tell(new QuorumReplica.Describe(report.replyTo())));
    return Behaviors.same();
  }

  private Behavior<Engine.Command> onPeerDown(Engine.PeerDown down) {
    QuorumReplica.PeerDown told = new QuorumReplica.PeerDown(down.nodeId());
    replicas.values().forEach(replica -> replica.tell(told));
    return Behaviors.same();
  }

  private Behavior<Engine.Command> onPrepareStop(Engine.PrepareStop stop) {
    stop.replyTo().tell(new Engine.ReadyToStop());
    return Behaviors.same();
  }

  private Behavior<Engine.Command> onDamage(ChildFailed failed) {
    String name = failed.getRef().path().name();
    if (!name.startsWith(REPLICA)) {
      stopAll(failed.cause());
      return Behaviors.same();
    }
    String group = name.substring(REPLICA.length());
    context.getLog().error("{} is not served here: {}", group, failed.cause().getMessage());
    damaged.add(storages.get(group));
    replicas.remove(group);
    return onStopped(failed);
  }

  private Behavior<Engine.Command> onFailed(ChildFailed failed) {
    if (StoreFailedException.isCausedByDamage(failed.cause())) return onDamage(failed);
    // An actor that fails lets go of whom it watches in an order of its own, that no seed repeats.
    context.getChildren().forEach(context::unwatch);
    throw new IllegalStateException(
        String.format(Locale.ROOT, "%s failed: %s", failed.getRef().path().name(), failed.cause()),
        failed.cause());
  }
}
