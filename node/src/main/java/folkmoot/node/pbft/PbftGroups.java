package folkmoot.node.pbft;

import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.GroupRedirector;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.pbft.Epoch;
import folkmoot.protocol.pbft.Exchange;
import folkmoot.protocol.pbft.PbftMessage.Reply;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.pbft.RequestRule;
import folkmoot.protocol.pbft.Signed;
import folkmoot.protocol.pbft.SignedMessage;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Supervises the PBFT groups of a node: a replica for each group that it keeps, and a client for
 * each group that its users ask. If one of them fails, this actor fails, and so does the node.
 */
final class PbftGroups {
  private static final String REPLICA = "replica-";
  private static final String CLIENT = "client-";

  private final ActorContext<Engine.Command> context;
  private final EngineContext engine;
  private final PbftEngine.Dependencies dependencies;
  private final GroupRedirector redirector;
  private final LocalReplicas replicas;
  private final String publicKey;
  private final SortedMap<String, ActorRef<PbftClient.Command>> clients = new TreeMap<>();
  private final SortedSet<String> ofEntities = new TreeSet<>();
  private final ReplicaMemory.Limits limits;
  private final KnownSignatures knownSignatures = new KnownSignatures();

  /** The replicas read it on their own threads. */
  private final AtomicInteger groupCount = new AtomicInteger();

  /** The groups that do not keep the node from being ready; other threads use it, too. */
  private final Set<String> upToDate;

  private boolean isStopping;

  private PbftGroups(
      ActorContext<Engine.Command> context,
      EngineContext engine,
      PbftEngine.Dependencies dependencies,
      Set<String> upToDate) {
    this.context = context;
    this.engine = engine;
    this.upToDate = upToDate;
    this.publicKey = HexFormat.of().formatHex(engine.signatures().publicKey());
    this.replicas =
        new LocalReplicas(engine.self(), group -> watched(replicaOf(group), REPLICA + group.id()));
    this.dependencies = dependencies;
    this.limits = new ReplicaMemory.Limits(dependencies.heap(), groupCount::get);
    this.redirector = new GroupRedirector(engine.self(), engine.directory(), dependencies.heard());
  }

  static Behavior<Engine.Command> create(
      EngineContext engine, PbftEngine.Dependencies dependencies, Set<String> upToDate) {
    return Behaviors.setup(
        context -> new PbftGroups(context, engine, dependencies, upToDate).serving());
  }

  private Behavior<Engine.Command> serving() {
    return Behaviors.receive(Engine.Command.class)
        .onMessage(Engine.Execute.class, execute -> onExecute(execute.request()))
        .onMessage(Engine.SetGroups.class, this::onSetGroups)
        .onMessage(Engine.Report.class, this::onReport)
        // The node removes what they have left in the journal and in the stores.
        .onMessage(Engine.DeleteGroups.class, deleted -> Behaviors.same())
        .onMessage(Engine.PeersChanged.class, changed -> Behaviors.same())
        .onMessage(Engine.PeerDown.class, this::onPeerDown)
        .onMessage(Looped.class, this::onLooped)
        .onMessage(Engine.PrepareStop.class, this::onPrepareStop)
        .onMessage(Engine.Stop.class, stop -> onStop())
        .onSignal(ChildFailed.class, this::onFailed)
        .onSignal(Terminated.class, this::onStopped)
        .build();
  }

  // ---- operations of users

  private Behavior<Engine.Command> onExecute(ClientRequest request) {
    Optional<Keyspace.Group> group = engine.directory().group(request.group());
    if (!engine.directory().isKnown()) dependencies.starting().get().answer(request);
    else if (group.isEmpty())
      new UnavailableEngine(engine.self(), ClientReply.Unavailable.UNKNOWN_GROUP).answer(request);
    else if (isForOneReplica(request.operation())) askReplica(request, group.get());
    else if (!publicKey.equals(engine.directory().keys().get(engine.self().nodeId())))
      new UnavailableEngine(engine.self(), "The catalog does not have the key of this node yet")
          .answer(request);
    else client(group.get()).tell(new PbftClient.Ask(request));
    return Behaviors.same();
  }

  static boolean isForOneReplica(Operation operation) {
    return operation instanceof Operation.Describe
        || operation instanceof Operation.Query query && query.level() == ReadLevel.EVENTUAL;
  }

  private void askReplica(ClientRequest request, Keyspace.Group group) {
    if (!replicas.ask(request)) redirector.toMember(request, settled(group));
  }

  /** Returns a group with the members of its present epoch alone. */
  private static Keyspace.Group settled(Keyspace.Group group) {
    return new Keyspace.Group(
        group.id(),
        group.founders(),
        group.revision(),
        group.settled(),
        Optional.empty(),
        group.versionBase());
  }

  private ActorRef<PbftClient.Command> client(Keyspace.Group group) {
    return clients.computeIfAbsent(group.id(), id -> watched(clientOf(group), CLIENT + id));
  }

  private <T> ActorRef<T> watched(Behavior<T> behavior, String name) {
    ActorRef<T> child = context.spawn(behavior, name, dependencies.crypto());
    context.watch(child);
    return child;
  }

  private Behavior<PbftClient.Command> clientOf(Keyspace.Group group) {
    String self = engine.self().nodeId();
    return PbftClient.create(
        new PbftClient.Dependencies(
            group,
            self,
            incarnation(),
            engine.directory(),
            dependencies.rules(),
            engine.transport(),
            keys(group.id()),
            epoch ->
                new MessageSigner(
                    epoch,
                    self,
                    engine.signatures(),
                    engine.transport(),
                    loopback(epoch),
                    dependencies.adversary(),
                    PbftObserver.NONE),
            engine.clock(),
            () -> {
              TreeSet<String> heard = new TreeSet<>();
              dependencies.heard().get().forEach(voter -> heard.add(voter.nodeId()));
              return heard;
            },
            new LargeAnswers(dependencies.reads()),
            dependencies.heap()));
  }

  /**
   * A new disk counts its starts from 1 again, and members must not take it for an earlier life.
   */
  private long incarnation() {
    long lostDisks = PublicKeys.former(engine.directory().keys(), engine.self().nodeId()).size();
    return (lostDisks << Integer.SIZE) + engine.incarnation();
  }

  private PublicKeys keys(String group) {
    return new PublicKeys(group, engine.signatures(), engine.directory(), knownSignatures);
  }

  /** A node trusts itself: nothing is verified again. */
  private MessageSigner.Loopback loopback(Epoch epoch) {
    ActorRef<Engine.Command> groups = context.getSelf();
    return (forClient, signed, attachment) ->
        groups.tell(new Looped(epoch, forClient, signed, attachment));
  }

  /** A message from the client to the replica of this node, or back. */
  private record Looped(Epoch epoch, boolean forClient, Signed<?> signed, byte[] attachment)
      implements Engine.Command {}

  private Behavior<Engine.Command> onLooped(Looped looped) {
    if (looped.forClient()) {
      ActorRef<PbftClient.Command> client = clients.get(looped.epoch().group());
      if (client != null && looped.signed().message() instanceof Reply reply)
        client.tell(
            new PbftClient.Replied(
                looped.epoch(),
                new Signed<>(looped.signed().signer(), reply, looped.signed().signature())));
    } else {
      replicas.tell(looped.epoch(), new PbftReplica.Received(looped.signed(), looped.attachment()));
    }
    return Behaviors.same();
  }

  // ---- which groups

  private Behavior<Engine.Command> onSetGroups(Engine.SetGroups wanted) {
    if (isStopping) return Behaviors.same();
    for (String group : new TreeSet<>(clients.keySet())) {
      if (engine.directory().group(group).isEmpty()) context.stop(clients.remove(group));
    }
    ofEntities.clear();
    wanted
        .settings()
        .forEach((id, settings) -> {
          if (KeyspaceContent.of(settings) == KeyspaceContent.ENTITIES) ofEntities.add(id);
        });
    groupCount.set(wanted.groups().size());
    replicas.set(wanted.groups());
    return Behaviors.same();
  }

  private PbftRules rulesOf(Keyspace.Group group) {
    return ofEntities.contains(group.id())
        ? dependencies.rules().with(RequestRule.ofEntities())
        : dependencies.rules();
  }

  private Behavior<PbftReplica.Command> replicaOf(Keyspace.Group group) {
    Epoch epoch = Epoch.of(group);
    String storage = group.storageOn(engine.self());
    if (!epoch.members().contains(engine.self().nodeId())) upToDate.add(group.id());
    return PbftReplica.create(
        new PbftReplica.Dependencies(
            epoch,
            new Roster(epoch.members(), Exchange.of(group)),
            storage,
            engine.self().nodeId(),
            engine.node(),
            rulesOf(group),
            engine.transport(),
            engine.journal(),
            (replica, replyTo) ->
                dependencies.stateMachine().start(storage, group.versionBase(), replica, replyTo),
            engine.signatures(),
            keys(epoch.name()),
            loopback(epoch),
            dependencies.adversary(),
            // Members check each other's times, and one that lags after a step would be faulty.
            engine.clock().raw(),
            dependencies.crypto(),
            dependencies.disk(),
            () -> dependencies.keptBytes() / Math.max(1, groupCount.get()),
            dependencies.spareLogBytes(),
            limits.newReplica(),
            dependencies.diskBudget().roomOf(group.id()),
            dependencies.storesWrites(),
            new LargeAnswers(dependencies.reads()),
            dependencies.observers().of(engine, settled(group)),
            () -> upToDate.add(group.id())));
  }

  private Behavior<Engine.Command> onStopped(Terminated stopped) {
    String name = stopped.getRef().path().name();
    if (!name.startsWith(REPLICA)) return Behaviors.same();
    String group = name.substring(REPLICA.length());
    upToDate.remove(group);
    replicas.stopped(group).forEach(this::onExecute);
    if (isStopping) return stopIfDone();
    if (replicas.has(group)) return Behaviors.same();
    engine
        .transport()
        .tell(
            new Transport.Unregister(
                new TreeSet<>(List.of(SignedMessage.channelOfReplica(group)))));
    engine.meters().forget("group", group);
    engine.node().tell(new Engine.GroupClosed(group));
    return Behaviors.same();
  }

  // ---- the node

  private Behavior<Engine.Command> onReport(Engine.Report report) {
    replicas.tellAll(new PbftReplica.Report(report.replyTo()));
    return Behaviors.same();
  }

  private Behavior<Engine.Command> onPeerDown(Engine.PeerDown down) {
    PbftReplica.PeerDown told = new PbftReplica.PeerDown(down.nodeId());
    replicas.tellAll(told);
    return Behaviors.same();
  }

  private Behavior<Engine.Command> onPrepareStop(Engine.PrepareStop stop) {
    replicas.tellAll(new PbftReplica.Resign());
    stop.replyTo().tell(new Engine.ReadyToStop());
    return Behaviors.same();
  }

  private Behavior<Engine.Command> onStop() {
    isStopping = true;
    clients.values().forEach(context::stop);
    replicas.set(new TreeMap<>());
    return stopIfDone();
  }

  private Behavior<Engine.Command> stopIfDone() {
    return replicas.isEmpty() ? Behaviors.stopped() : Behaviors.same();
  }

  private Behavior<Engine.Command> onFailed(ChildFailed failed) {
    // An actor that fails lets go of whom it watches in an order of its own, that no seed repeats.
    context.getChildren().forEach(context::unwatch);
    throw new IllegalStateException(
        String.format(Locale.ROOT, "%s failed: %s", failed.getRef().path().name(), failed.cause()),
        failed.cause());
  }
}
