package folkmoot.node.crdt;

import folkmoot.crdt.bucket.Bucket;
import folkmoot.crdt.bucket.BucketName;
import folkmoot.crdt.bucket.BucketRules;
import folkmoot.crdt.text.TextDocument;
import folkmoot.crdt.update.UpdateContext;
import folkmoot.node.engine.Engine;
import folkmoot.node.store.ReadBudget;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.SendBudget;
import folkmoot.node.watch.CrdtFeed;
import folkmoot.protocol.Format;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientReply.Served;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.crdt.Copies;
import folkmoot.protocol.crdt.CopyRule;
import folkmoot.protocol.crdt.CrdtBudget;
import folkmoot.protocol.crdt.CrdtMessage;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.monitor.ReplicaReport;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.wire.WireMessage;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.ddata.Replicator.Changed;
import org.apache.pekko.cluster.ddata.Replicator.Deleted;
import org.apache.pekko.cluster.ddata.Replicator.GetResponse;
import org.apache.pekko.cluster.ddata.Replicator.ReplicaCount;
import org.apache.pekko.cluster.ddata.Replicator.SubscribeResponse;
import org.apache.pekko.cluster.ddata.Replicator.UpdateResponse;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.japi.function.Function;

/**
 * Serves the CRDT keyspaces of one node. Its child, the replicator of Pekko Distributed Data,
 * stores the values and sends them to other nodes. The data types and their updates are in {@code
 * folkmoot.crdt}.
 *
 * <p>An update is answered when it is on the disk of this node, or of as many nodes as the client
 * wants. Other nodes may see it later.
 */
public final class CrdtStore {
  /** A watch asks what is there, and what has changed. */
  public record Watch(CrdtFeed.Request request) implements Engine.Command {}

  /** Another node asks or answers. */
  record Received(WireMessage message) implements Engine.Command {}

  private record Tick() implements Engine.Command {}

  private record TellBudget() implements Engine.Command {}

  private record FlushChanges() implements Engine.Command {}

  private record Updated(UpdateResponse<?> response) implements Engine.Command {}

  private record Got(GetResponse<?> response) implements Engine.Command {}

  private record Heard(SubscribeResponse<?> response) implements Engine.Command {}

  private record Counted(ReplicaCount count) implements Engine.Command {}

  private record Probed(ActorIdentity answer) implements Engine.Command {}

  private record ServeWatches() implements Engine.Command {}

  private record Opened(ActorRef disk) implements Engine.Command {}

  private record Appended(RocksDurableStore.Appended appended) implements Engine.Command {}

  private record Damaged(String line) implements Engine.Command {}

  /**
   * What it stands among.
   *
   * @param assigned is told on which disks nodes are, once that is on the disk of this node; called
   *     on another thread
   * @param rules by which buckets split; their size is that of the settings
   * @param replicas the names of other nodes, to grant rights to
   * @param node is told which groups are closed or have moved
   * @param network sends to a node
   * @param catalog as this node knows it
   * @param sendBudget counts what the replicator has sent and other nodes have not confirmed
   * @param answers counts large answers until the gateway has taken them
   */
  public record Dependencies(
      Voter self,
      CrdtDisk disk,
      Consumer<DiskAssignments> assigned,
      BucketRules rules,
      UpdateContext.Replicas replicas,
      org.apache.pekko.actor.typed.ActorRef<Engine.Notice> node,
      BiConsumer<String, WireMessage> network,
      Supplier<Optional<Catalog>> catalog,
      RandomGenerator random,
      Clock clock,
      Meters meters,
      SendBudget sendBudget,
      ReadBudget answers,
      Heap heap) {}

  private static final String CRDT_REPLICATOR = "replicator";
  private static final String DISK_THREAD = "folkmoot.crdt-dispatcher";
  private static final String DISK_THREADS = "folkmoot.state-machine-dispatcher";
  private static final String NOT_KNOWN = "This node does not know the keyspace yet";
  private static final String NO_COPY = "This node has no copy of the keyspace: ask another one";
  private static final String LEAVING = "This node is leaving the cluster: ask another one";
  private static final String REMOVED =
      "This node was removed from the Pekko Cluster, and joins it again";

  private final ActorContext<Engine.Command> context;
  private final TimerScheduler<Engine.Command> timers;
  private final Dependencies dependencies;
  private final CrdtSettings settings;
  private final CrdtMeters meters;
  private final CrdtMemory memory;
  private final Served served;
  private final ReplicatorClient distributed;
  private final WriteAhead writeAhead;
  private final Buckets buckets;
  private final Documents documents;
  private final Updates updates;
  private final Deletions deletions;
  private final DeletedTexts deletedTexts;
  private final Reads reads;
  private final WatchRegistry watches;
  private final org.apache.pekko.actor.typed.ActorRef<DiskAssignments> assignments;
  private final Set<Pending> pending = new LinkedHashSet<>();

  /** The groups that were closed here, until the catalog shows that they were dropped. */
  private final Set<String> closed = new LinkedHashSet<>();

  private final CrdtGroups groups;
  private final ReplicatorWindows windows;
  private final QuorumRequests quorums;
  private final GroupMoves moves;

  private Optional<String> damage = Optional.empty();

  private CrdtStore(
      ActorContext<Engine.Command> context,
      TimerScheduler<Engine.Command> timers,
      Dependencies dependencies,
      CrdtSettings settings) {
    this.context = context;
    context.setLoggerName(CrdtStore.class);
    this.timers = timers;
    this.dependencies = dependencies;
    this.settings = settings;
    this.meters = new CrdtMeters(dependencies.meters());
    this.memory =
        new CrdtMemory(dependencies.heap().account(Share.CRDT_VALUES).limitTo(settings.maxBytes()));
    meters.show(memory);
    this.served = new Served(dependencies.self().nodeId(), Role.PEER, Optional.empty());
    ActorRef answers = answers();
    ActorRef replicator = startReplicator();
    ActorRef pacer = startPacer(replicator);
    this.distributed =
        new ReplicatorClient(
            replicator, answers, Adapter.toClassic(context.getSystem().ignoreRef()));
    this.writeAhead = new WriteAhead(answers);
    this.groups =
        new CrdtGroups(
            dependencies.self(),
            dependencies.disk(),
            dependencies.network(),
            dependencies.catalog());
    LocalEntries entries = new LocalEntries(distributed, writeAhead, dependencies.disk());
    this.windows =
        new ReplicatorWindows(
            distributed,
            Adapter.toClassic(context.getSystem()),
            dependencies.sendBudget(),
            memory,
            dependencies.clock());
    this.quorums =
        new QuorumRequests(
            distributed, windows, entries, groups, timers, dependencies.random().nextLong());

    var fences = spawnWriter(FenceWriter.create(dependencies.disk()), "fences");
    this.moves =
        new GroupMoves(groups, entries, fences, dependencies.node(), Adapter.toTyped(pacer));
    this.buckets =
        new Buckets(distributed, quorums, dependencies.rules(), meters, this::onBucketHeard);
    BucketWrites writes =
        new BucketWrites(
            distributed,
            quorums,
            writeAhead,
            buckets,
            dependencies.rules(),
            this::now,
            memory,
            meters);
    this.documents =
        new Documents(
            distributed,
            quorums,
            writeAhead,
            buckets,
            writes,
            this::now,
            memory,
            meters,
            settings.openTexts(),
            this::onChunkRead);
    ValueReader valueReader = new ValueReader(buckets, documents);
    this.deletions =
        new Deletions(
            distributed,
            buckets,
            writes,
            dependencies.clock(),
            (later, delay) -> timers.startSingleTimer(later, delay));
    this.deletedTexts = new DeletedTexts(distributed, dependencies.disk(), buckets, documents);
    this.updates = new Updates(buckets, writes, documents, valueReader, deletions);
    this.reads = new Reads(distributed, buckets, documents, valueReader);
    this.watches =
        new WatchRegistry(
            distributed,
            buckets,
            documents,
            valueReader,
            dependencies.heap().account(Share.CHANGED_KEYS),
            () -> context.getSelf().tell(new ServeWatches()));
    this.assignments =
        spawnWriter(
            DiskAssignmentWriter.create(dependencies.disk(), dependencies.assigned()),
            "disk-assignments");
    timers.startTimerWithFixedDelay(new Tick(), settings.gossip().dividedBy(3));
    timers.startTimerWithFixedDelay(new TellBudget(), settings.gossip());
  }

  private <T> org.apache.pekko.actor.typed.ActorRef<T> spawnWriter(
      Behavior<T> writer, String name) {
    var child = context.spawn(writer, name, DispatcherSelector.fromConfig(DISK_THREADS));
    context.watch(child);
    return child;
  }

  public static Behavior<Engine.Command> create(Dependencies dependencies, CrdtSettings settings) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new CrdtStore(context, timers, dependencies, settings).serving()));
  }

  private ActorRef startReplicator() {
    ActorRef replicator =
        Adapter.actorOf(
            context,
            Replication.props(
                context.getSystem(),
                settings,
                RocksDurableStore.props(
                        dependencies.disk(),
                        dependencies.clock(),
                        memory,
                        meters,
                        told(context.getSelf()))
                    .withDispatcher(DISK_THREAD)),
            CRDT_REPLICATOR);
    context.watch(Adapter.toTyped(replicator));
    return replicator;
  }

  private ActorRef startPacer(ActorRef replicator) {
    RandomGenerator random = new SplittableRandom(dependencies.random().nextLong());
    return Adapter.actorOf(
        context,
        Replication.pacerProps(
            context.getSystem(), settings, replicator, dependencies.clock(), random),
        GossipPacer.NAME);
  }

  private static RocksDurableStore.Told told(
      org.apache.pekko.actor.typed.ActorRef<Engine.Command> self) {
    return new RocksDurableStore.Told() {
      @Override
      public void opened(ActorRef store) {
        self.tell(new Opened(store));
      }

      @Override
      public void failed(String line) {
        self.tell(new Damaged(line));
      }
    };
  }

  /**
   * One name for all that the replicator and the disk answer: which adapter takes it, its class
   * says.
   */
  private ActorRef answers() {
    context.messageAdapter(UpdateResponse.class, Updated::new);
    context.messageAdapter(GetResponse.class, Got::new);
    context.messageAdapter(RocksDurableStore.Appended.class, Appended::new);
    context.messageAdapter(ReplicaCount.class, Counted::new);
    context.messageAdapter(ActorIdentity.class, Probed::new);
    return Adapter.toClassic(context.messageAdapter(SubscribeResponse.class, Heard::new));
  }

  private UpdateContext now() {
    return new UpdateContext(
        dependencies.disk().replica(),
        dependencies.clock().wallMicros(),
        settings.limits(),
        dependencies.replicas(),
        dependencies
            .catalog()
            .get()
            .filter(known -> known.level() >= Format.COMPACT_FORM.level())
            .isPresent());
  }

  // ---- the phases

  private Behavior<Engine.Command> serving() {
    return Behaviors.receive(Engine.Command.class)
        .onMessage(Engine.Execute.class, execute -> onExecute(execute.request()))
        .onMessage(Updated.class, same(updated -> distributed.onUpdated(updated.response())))
        .onMessage(Got.class, same(got -> distributed.onGot(got.response())))
        .onMessage(Heard.class, heard -> onHeard(heard.response()))
        .onMessage(Counted.class, same(counted -> distributed.onCounted(counted.count())))
        .onMessage(Probed.class, same(probed -> windows.onAnswer(probed.answer())))
        .onMessage(ReplicatorMailbox.HeldRead.class, same(windows::onRead))
        .onMessage(Watch.class, watch -> onWatch(watch.request()))
        .onMessage(ServeWatches.class, same(serve -> watches.serve()))
        .onMessage(Received.class, same(this::onReceived))
        .onMessage(Tick.class, same(tick -> onTick()))
        .onMessage(TellBudget.class, same(tell -> tellBudget()))
        .onMessage(FlushChanges.class, same(due -> distributed.flushChanges()))
        .onMessage(QuorumRequests.Expired.class, same(quorums::onExpired))
        .onMessage(Deletions.Later.class, same(later -> later.step().run()))
        .onMessage(Engine.SetGroups.class, this::onSetGroups)
        .onMessage(Engine.Report.class, this::onReport)
        .onMessage(Engine.DeleteGroups.class, this::onDeleteGroups)
        // Distributed Data follows the Pekko Cluster by itself.
        .onMessage(Engine.PeersChanged.class, changed -> Behaviors.same())
        .onMessage(Engine.PeerDown.class, down -> Behaviors.same())
        .onMessage(Engine.PrepareStop.class, CrdtStore::onPrepareStop)
        .onMessage(Engine.Stop.class, stop -> Behaviors.stopped())
        .onMessage(Appended.class, same(appended -> writeAhead.onAppended(appended.appended())))
        .onMessage(Opened.class, same(opened -> writeAhead.opened(opened.disk())))
        .onMessage(Damaged.class, this::onDamaged)
        .onSignal(ChildFailed.class, failed -> onFailed(failed.cause()))
        .onSignal(Terminated.class, stopped -> onReplicatorStopped())
        .build();
  }

  private static <M> Function<M, Behavior<Engine.Command>> same(Consumer<M> handler) {
    return message -> {
      handler.accept(message);
      return Behaviors.same();
    };
  }

  /** A replicator cannot begin where the node was removed from the cluster just before. */
  private Behavior<Engine.Command> onFailed(Throwable cause) {
    if (Cluster.get(context.getSystem()).isTerminated()) return onReplicatorStopped();
    throw new CrdtFailedException("a part of the CRDT store failed: " + cause);
  }

  /** The node starts its actor system again: until then nothing can be done. */
  private Behavior<Engine.Command> removed() {
    return Behaviors.receive(Engine.Command.class)
        .onMessage(
            Engine.Execute.class,
            execute -> {
              unavailable(execute.request(), REMOVED);
              return Behaviors.same();
            })
        .onMessage(Engine.PrepareStop.class, CrdtStore::onPrepareStop)
        .onMessage(Engine.Stop.class, stop -> Behaviors.stopped())
        .onAnyMessage(ignored -> Behaviors.same())
        .build();
  }

  /** Every node has all values: there is nothing to hand over. */
  private static Behavior<Engine.Command> onPrepareStop(Engine.PrepareStop stop) {
    stop.replyTo().tell(new Engine.ReadyToStop());
    return Behaviors.same();
  }

  /** It stops by itself where its node is removed from the cluster, and where it cannot load. */
  private Behavior<Engine.Command> onReplicatorStopped() {
    if (damage.isPresent()) throw new CrdtFailedException(damage.get());
    context.getLog().warn("the replicator has stopped: {}", REMOVED);
    for (Pending each : List.copyOf(pending)) {
      if (each.request().operation().changes()) each.unknown(REMOVED);
      else each.unavailable(REMOVED);
    }
    return removed();
  }

  private Behavior<Engine.Command> onDamaged(Damaged damaged) {
    damage = Optional.of(damaged.line());
    throw new CrdtFailedException(damaged.line());
  }

  // ---- which groups

  private Behavior<Engine.Command> onSetGroups(Engine.SetGroups wanted) {
    Set<String> before = groups.ids();
    groups.set(wanted);
    if (groups.ids().isEmpty()) timers.cancel(new FlushChanges());
    else if (!timers.isTimerActive(new FlushChanges()))
      timers.startTimerWithFixedDelay(new FlushChanges(), settings.notice());
    for (String group : before) if (!groups.has(group)) drop(group);
    for (String group : groups.ids()) if (!before.contains(group)) buckets.open(group);
    quorums.onGroupsChanged();
    moves.onGroupsChanged(pending);
    tellBudget();
    assignments.tell(wanted.disks());
    return Behaviors.same();
  }

  private void onReceived(Received received) {
    if (received.message() instanceof CrdtBudget budget)
      memory.heard(budget.nodeId(), budget.bytes());
    if (!(received.message() instanceof CrdtMessage message) || !groups.has(message.group()))
      return;
    quorums.onMessage(message);
    moves.onMessage(message);
  }

  private void onTick() {
    windows.onTick();
    quorums.onTick();
    moves.onTick();
    freeDropped();
    deletedTexts.onTick();
    meters.show(memory);
  }

  /**
   * Frees the memory of dropped groups at once. {@code DeleteGroups} waits until the catalog is
   * flushed, but a deletion that spreads from another node does not wait for that either.
   */
  private void freeDropped() {
    for (String group : List.copyOf(closed)) {
      if (!groups.isDropped(group)) continue;
      closed.remove(group);
      onDeleteGroups(new Engine.DeleteGroups(group::equals));
    }
  }

  private void tellBudget() {
    Set<String> others = groups.otherNodes();
    memory.keepOnly(others);
    CrdtBudget own = new CrdtBudget(dependencies.self().nodeId(), settings.maxBytes());
    for (String node : others) dependencies.network().accept(node, own);
  }

  private Behavior<Engine.Command> onReport(Engine.Report report) {
    report.replyTo().tell(new EngineReport.CrdtUsage(memory.percent()));
    moves.report(report.replyTo());
    for (String group : groups.ids())
      report.replyTo().tell(ReplicaReport.leaderless(group, true, List.of()));
    return Behaviors.same();
  }

  private void drop(String group) {
    for (Pending each : List.copyOf(pending)) {
      if (!each.group().equals(group)) continue;
      if (!groups.exists(group)) each.unavailable(Buckets.GONE);
      else if (each.request().operation().changes()) each.unknown(LEAVING);
      else each.unavailable(LEAVING);
    }
    watches.drop(group);
    deletions.drop(group);
    documents.drop(group);
    buckets.drop(group);
    closed.add(group);
    dependencies.node().tell(new Engine.GroupClosed(group));
  }

  /** Of each entry the name stays, with a mark that it is deleted: it is never used again. */
  private Behavior<Engine.Command> onDeleteGroups(Engine.DeleteGroups delete) {
    for (String name : dependencies.disk().names(id -> isOf(delete.isDeleted(), id))) {
      distributed.delete(new ReplicatorClient.Named<>(name));
    }
    return Behaviors.same();
  }

  /** A deletion spreads to all nodes, so a group that has only moved away keeps its entries. */
  private boolean isOf(Predicate<String> dropped, String id) {
    String group = Entries.groupOf(id);
    return !group.isEmpty() && !groups.has(group) && dropped.test(group) && !groups.exists(group);
  }

  // ---- what the replicator says

  private Behavior<Engine.Command> onHeard(SubscribeResponse<?> response) {
    if (response instanceof Deleted<?> deleted) watches.deleted(deleted.key().id());
    if (!(response instanceof Changed<?> changed)) return Behaviors.same();
    String id = changed.key().id();
    if (buckets.heard(id, changed.dataValue())) return Behaviors.same();
    documents.heard(id, changed.dataValue());
    if (changed.dataValue() instanceof TextDocument chunk) watches.heard(id, chunk);
    return Behaviors.same();
  }

  private void onBucketHeard(BucketName bucket, Bucket before, Bucket after) {
    deletedTexts.onBucketHeard(bucket.group(), before, after);
    documents.counted(bucket);
    watches.heard(bucket, before, after);
  }

  private void onChunkRead(String id, TextDocument chunk) {
    watches.heard(id, chunk);
  }

  // ---- what watches ask

  private Behavior<Engine.Command> onWatch(CrdtFeed.Request request) {
    if (request instanceof CrdtFeed.Begin begin) {
      if (groups.has(begin.group())) watches.begin(begin);
      else begin.replyTo().tell(new CrdtFeed.Unknown(NOT_KNOWN));
    } else if (request instanceof CrdtFeed.Pull pull) {
      watches.pull(pull);
    } else if (request instanceof CrdtFeed.FlushNow flushNow) {
      watches.poke(flushNow);
    } else {
      watches.leave(request.watch());
    }
    return Behaviors.same();
  }

  // ---- what clients ask

  private Behavior<Engine.Command> onExecute(ClientRequest request) {
    if (!groups.has(request.group())) {
      unavailable(request, groups.exists(request.group()) ? NO_COPY : NOT_KNOWN);
    } else if (request.operation().changes() && groups.isLeaving(request.group())) {
      unavailable(request, LEAVING);
    } else if (pending.size() >= settings.waiting()) {
      request
          .replyTo()
          .tell(new ClientReply.Overloaded(request.requestId(), "crdt_requests", 1000));
    } else if (request.operation() instanceof Operation.Merge merge) {
      pending(request, merge.breadth()).ifPresent(each -> updates.make(each, merge));
    } else if (request.operation() instanceof Operation.DeleteMerged delete) {
      int members = groups.rule(request.group()).group().members().size();
      pending(request, delete.breadth())
          .ifPresent(each -> deletions.delete(each, delete.key(), members));
    } else if (request.operation() instanceof Operation.ReadMerged read) {
      pending(request, read.breadth()).ifPresent(each -> reads.read(each, read.key()));
    } else if (request.operation() instanceof Operation.ScanMerged scan) {
      pending(request, new Breadth.Local()).ifPresent(each -> reads.scan(each, scan.range()));
    } else if (request.operation() instanceof Operation.Inspect inspect) {
      pending(request, new Breadth.Local()).ifPresent(each -> reads.inspect(each, inspect.key()));
    } else {
      request
          .replyTo()
          .tell(
              new ClientReply.Refused(
                  request.requestId(),
                  "not_offered",
                  "A keyspace of values that merge has no log"));
    }
    return Behaviors.same();
  }

  private void unavailable(ClientRequest request, String why) {
    request.replyTo().tell(new ClientReply.Unavailable(request.requestId(), why, served));
  }

  private Optional<Pending> pending(ClientRequest request, Breadth breadth) {
    CopyRule rule = groups.rule(request.group());
    int members = rule.group().members().size();
    Copies copies = rule.copies(breadth);
    if (copies.nodes() <= members)
      return Optional.of(
          new Pending(
              request,
              copies,
              dependencies.clock(),
              served,
              pending,
              meters,
              dependencies.answers()));
    request
        .replyTo()
        .tell(
            new ClientReply.Refused(
                request.requestId(),
                "too_many_nodes",
                String.format(
                    Locale.ROOT,
                    "%d nodes are more than the %d that keep it",
                    copies.nodes(),
                    members)));
    return Optional.empty();
  }
}
