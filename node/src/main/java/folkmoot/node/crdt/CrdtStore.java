package folkmoot.node.crdt;

import folkmoot.crdt.bucket.BucketRules;
import folkmoot.crdt.text.TextDocument;
import folkmoot.crdt.update.UpdateContext;
import folkmoot.node.engine.Engine;
import folkmoot.node.store.ReadBudget;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.SendBudget;
import folkmoot.node.watch.CrdtFeed;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.crdt.CrdtBudget;
import folkmoot.protocol.crdt.CrdtMessage;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.monitor.ReplicaReport;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.wire.WireMessage;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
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
 * <p>This class is the actor. It follows the groups of the node, and passes each message on: the
 * requests of clients to {@code CrdtRequests}, and all others to one of the {@code CrdtParts}.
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
   * The store needs these parts of its node.
   *
   * @param assigned is told on which disks nodes are, once that is on the disk of this node; called
   *     on another thread
   * @param rules by which buckets split; their size is that of the settings
   * @param replicas the names of other nodes, to grant rights to
   * @param node is told which groups are closed or have moved
   * @param network sends to a node
   * @param catalog as this node knows it
   * @param isAnyDiskHanging tells whether another node says that its disk hangs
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
      BooleanSupplier isAnyDiskHanging,
      RandomGenerator random,
      Clock clock,
      Meters meters,
      SendBudget sendBudget,
      ReadBudget answers,
      Heap heap) {}

  private final ActorContext<Engine.Command> context;
  private final TimerScheduler<Engine.Command> timers;
  private final Dependencies dependencies;
  private final CrdtSettings settings;
  private final CrdtParts parts;
  private final CrdtGroups groups;
  private final CrdtRequests requests;

  /** The groups that were closed here, until the catalog shows that they were dropped. */
  private final Set<String> closed = new LinkedHashSet<>();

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
    this.parts = new CrdtParts(context, timers, dependencies, settings, callbacks());
    this.groups = parts.groups;
    this.requests = new CrdtRequests(parts, dependencies, settings.waiting());
    timers.startTimerWithFixedDelay(new Tick(), settings.gossip().dividedBy(3));
    timers.startTimerWithFixedDelay(new TellBudget(), settings.gossip());
  }

  public static Behavior<Engine.Command> create(Dependencies dependencies, CrdtSettings settings) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(
            timers -> new CrdtStore(context, timers, dependencies, settings).serving()));
  }

  private CrdtParts.Callbacks callbacks() {
    var self = context.getSelf();
    return new CrdtParts.Callbacks(answers(), told(self), () -> self.tell(new ServeWatches()));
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
   * Returns one address for all answers of the replicator and the disk. Pekko picks the adapter by
   * the class of the answer.
   */
  private ActorRef answers() {
    context.messageAdapter(UpdateResponse.class, Updated::new);
    context.messageAdapter(GetResponse.class, Got::new);
    context.messageAdapter(RocksDurableStore.Appended.class, Appended::new);
    context.messageAdapter(ReplicaCount.class, Counted::new);
    context.messageAdapter(ActorIdentity.class, Probed::new);
    return Adapter.toClassic(context.messageAdapter(SubscribeResponse.class, Heard::new));
  }

  // ---- the phases

  private Behavior<Engine.Command> serving() {
    return Behaviors.receive(Engine.Command.class)
        .onMessage(Engine.Execute.class, same(execute -> requests.execute(execute.request())))
        .onMessage(Updated.class, same(updated -> parts.distributed.onUpdated(updated.response())))
        .onMessage(Got.class, same(got -> parts.distributed.onGot(got.response())))
        .onMessage(Heard.class, heard -> onHeard(heard.response()))
        .onMessage(Counted.class, same(counted -> parts.distributed.onCounted(counted.count())))
        .onMessage(Probed.class, same(probed -> parts.windows.onAnswer(probed.answer())))
        .onMessage(ReplicatorMailbox.HeldRead.class, same(parts.windows::onRead))
        .onMessage(Watch.class, watch -> onWatch(watch.request()))
        .onMessage(ServeWatches.class, same(serve -> parts.watches.serve()))
        .onMessage(Received.class, same(this::onReceived))
        .onMessage(Tick.class, same(tick -> onTick()))
        .onMessage(TellBudget.class, same(tell -> tellBudget()))
        .onMessage(FlushChanges.class, same(due -> parts.distributed.flushChanges()))
        .onMessage(QuorumRequests.Expired.class, same(parts.quorums::onExpired))
        .onMessage(Deletions.Later.class, same(later -> later.step().run()))
        .onMessage(Engine.SetGroups.class, this::onSetGroups)
        .onMessage(Engine.Report.class, this::onReport)
        .onMessage(Engine.DeleteGroups.class, this::onDeleteGroups)
        // Distributed Data follows the Pekko Cluster by itself.
        .onMessage(Engine.PeersChanged.class, changed -> Behaviors.same())
        .onMessage(Engine.PeerDown.class, down -> Behaviors.same())
        .onMessage(Engine.PrepareStop.class, CrdtStore::onPrepareStop)
        .onMessage(Engine.Stop.class, stop -> Behaviors.stopped())
        .onMessage(
            Appended.class, same(appended -> parts.writeAhead.onAppended(appended.appended())))
        .onMessage(Opened.class, same(opened -> parts.writeAhead.opened(opened.disk())))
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
            same(execute -> requests.unavailable(execute.request(), CrdtRequests.REMOVED)))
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
    context.getLog().warn("the replicator has stopped: {}", CrdtRequests.REMOVED);
    requests.onReplicatorStopped();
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
    for (String group : groups.ids()) if (!before.contains(group)) parts.buckets.open(group);
    parts.quorums.onGroupsChanged();
    parts.moves.onGroupsChanged(requests.pending());
    tellBudget();
    parts.assignments.tell(wanted.disks());
    return Behaviors.same();
  }

  private void onReceived(Received received) {
    if (received.message() instanceof CrdtBudget budget)
      parts.memory.heard(budget.nodeId(), budget.bytes());
    if (!(received.message() instanceof CrdtMessage message) || !groups.has(message.group()))
      return;
    parts.quorums.onMessage(message);
    parts.moves.onMessage(message);
  }

  private void onTick() {
    parts.windows.onTick();
    parts.quorums.onTick();
    parts.moves.onTick();
    freeDropped();
    parts.deletedTexts.onTick();
    parts.meters.show(parts.memory);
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
    parts.memory.keepOnly(others);
    CrdtBudget own = new CrdtBudget(dependencies.self().nodeId(), settings.maxBytes());
    for (String node : others) dependencies.network().accept(node, own);
  }

  private Behavior<Engine.Command> onReport(Engine.Report report) {
    report.replyTo().tell(new EngineReport.CrdtUsage(parts.memory.percent()));
    parts.moves.report(report.replyTo());
    for (String group : groups.ids())
      report.replyTo().tell(ReplicaReport.leaderless(group, true, List.of()));
    return Behaviors.same();
  }

  private void drop(String group) {
    requests.onGroupClosed(group);
    parts.watches.drop(group);
    parts.deletions.drop(group);
    parts.documents.drop(group);
    parts.buckets.drop(group);
    closed.add(group);
    dependencies.node().tell(new Engine.GroupClosed(group));
  }

  /** Of each entry the name stays, with a mark that it is deleted: it is never used again. */
  private Behavior<Engine.Command> onDeleteGroups(Engine.DeleteGroups delete) {
    for (String name : dependencies.disk().names(id -> isOf(delete.isDeleted(), id))) {
      parts.distributed.delete(new ReplicatorClient.Named<>(name));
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
    if (response instanceof Deleted<?> deleted) parts.watches.deleted(deleted.key().id());
    if (!(response instanceof Changed<?> changed)) return Behaviors.same();
    String id = changed.key().id();
    if (parts.buckets.heard(id, changed.dataValue())) return Behaviors.same();
    parts.documents.heard(id, changed.dataValue());
    if (changed.dataValue() instanceof TextDocument chunk) parts.watches.heard(id, chunk);
    return Behaviors.same();
  }

  // ---- what watches ask

  private Behavior<Engine.Command> onWatch(CrdtFeed.Request request) {
    switch (request) {
      case CrdtFeed.Begin begin -> {
        if (groups.has(begin.group())) parts.watches.begin(begin);
        else begin.replyTo().tell(new CrdtFeed.Unknown(CrdtRequests.NOT_KNOWN));
      }
      case CrdtFeed.Pull pull -> parts.watches.pull(pull);
      case CrdtFeed.FlushNow flushNow -> parts.watches.poke(flushNow);
      case CrdtFeed.Leave _ -> parts.watches.leave(request.watch());
    }
    return Behaviors.same();
  }
}
