package folkmoot.node.entity;

import folkmoot.entity.ActivityWorker;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.VersionPin;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.wire.EngineMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Keeps the {@link PartitionActors} of each partition of entities in the catalog, and wakes those
 * that have new work, here or at the host. It polls only the partitions that this node keeps or may
 * host.
 */
final class EntityPartitions {
  sealed interface Command {}

  /** The hosts of this node, by their types. It comes first. Later hosts are put into its map. */
  record Start(SortedMap<String, ActorRef<EntityHost.Command>> hosts) implements Command {}

  /**
   * The application offers code. Some of it may run here already.
   *
   * @param maxCommands of clients that wait at the host of one type
   */
  record Offer(List<EntityCode<?, ?, ?>> types, List<ActivityWorker<?, ?>> workers, int maxCommands)
      implements Command {}

  record CatalogChanged() implements Command {}

  /** The host may be another one, in this group or in all. */
  record HostsChanged(Optional<String> group) implements Command {}

  /**
   * A transaction may have appended to streams.
   *
   * @param results of its steps; none if its outcome is unknown
   */
  record Appended(String group, Transaction transaction, List<StepResult> results)
      implements Command {}

  record Scheduled(String group, String type, long dueMillis) implements Command {}

  record Erased(String group, String type) implements Command {}

  /** An activity with this {@linkplain CallQueue#tagOf tag} was answered or cancelled. */
  record NameFreed(String group, String type, long tag) implements Command {}

  /** Goes on when the workers that stop have no open attempts, or no time left. */
  record Drain(Runnable then) implements Command {}

  record QueuesChanged() implements Command {}

  record IndexTakenOff(String group, String type) implements Command {}

  /** An operator asks about calls, whose host this node is. */
  record Operate(ClientRequest request) implements Command {}

  /** A scheduler of this node makes attempts at the calls of a type. */
  record AtWork(String group, String type) implements Command {}

  /** A census of this node has news for the hosts of all nodes. */
  record Announce(String group, WakeUp.Overfull news) implements Command {}

  private record UpdateMeters() implements Command {}

  private record BeginPolls() implements Command {}

  /** Polls the next partitions, beginning with this one. */
  record PollFrom(String group) implements Command {}

  private record Received(Transport.Received received) implements Command {}

  /**
   * Partitions are polled in batches, which wake threads less often but do not crowd out clients.
   */
  private static final int LEAST_BATCH = 8;

  private static final int MOST_BATCHES = 32;
  private static final Duration BETWEEN_BATCHES = Duration.ofMillis(10);

  private final ActorContext<Command> context;
  private final EntityNode node;
  private final WakeUpRouter wakeUps;
  private final ActorRef<Backlogs.Command> backlogs;
  private final QueueMeters meters;
  private final List<EntityCode<?, ?, ?>> types;
  private boolean isUpdateDue;
  private Map<String, SortedMap<String, VersionPin>> pins = Map.of();
  private final SortedMap<String, PartitionActors> partitions = new TreeMap<>();
  private SortedMap<String, ActorRef<EntityHost.Command>> hosts = new TreeMap<>();

  private EntityPartitions(
      ActorContext<Command> context, EntityNode node, ActorRef<Transport.Command> transport) {
    this.context = context;
    this.node = node;
    this.wakeUps = new WakeUpRouter(node, transport, this::wakeHere);
    this.backlogs = watched(Backlogs.create(node, context.getSelf()));
    this.meters = new QueueMeters(node);
    this.types = new ArrayList<>(node.setup().types());
    // Nodes that start together must not step in together.
    context.scheduleOnce(
        EntityNode.POLL.plusMillis(node.random().nextInt(1000)),
        context.getSelf(),
        new BeginPolls());

    transport.tell(
        new Transport.Register(
            WakeUpRouter.CHANNEL, context.messageAdapter(Transport.Received.class, Received::new)));
  }

  static Behavior<Command> create(EntityNode node, ActorRef<Transport.Command> transport) {
    return Behaviors.setup(context ->
        Behaviors.receive(Command.class)
            .onAnyMessage(new EntityPartitions(context, node, transport)::onMessage)
            .onSignal(ChildFailed.class, EntityNode::escalate)
            .onSignal(Terminated.class, stopped -> Behaviors.same())
            .onSignal(
                PostStop.class,
                stopped -> {
                  node.targets().close();
                  return Behaviors.same();
                })
            .build());
  }

  private Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Start start -> hosts = start.hosts();
      case Offer offer -> onOffer(offer);
      case CatalogChanged _ -> followCatalog();
      case HostsChanged changed -> onHostsChanged(changed.group());
      case Appended appended -> onAppended(appended);
      case Scheduled timer -> onScheduled(timer);
      case Received received -> wakeUps.onReceived((EngineMessage) received.received().message());
      case IndexTakenOff off -> onTakenOff(off);
      case Operate operate -> onOperate(operate.request());
      case AtWork atWork ->
          wakeUps.sendToOthers(atWork.group(), new WakeUp.HostAtWork(atWork.type()));
      case Announce announce -> wakeUps.sendToAll(announce.group(), announce.news());
      case Erased erased -> onErased(erased);
      case Drain drain -> onDrain(drain);
      case NameFreed freed ->
          wakeUps.sendToHost(freed.group(), new WakeUp.NameFreed(freed.type(), freed.tag()));
      case QueuesChanged _ -> onQueuesChanged();
      case BeginPolls _ -> beginPolls();
      case PollFrom next -> pollFrom(next.group());
      case UpdateMeters _ -> updateMeters();
    }
    return Behaviors.same();
  }

  private void beginPolls() {
    context.scheduleOnce(EntityNode.POLL, context.getSelf(), new BeginPolls());
    pollFrom("");
  }

  private void pollFrom(String first) {
    int room = Math.max(LEAST_BATCH, partitions.size() / MOST_BATCHES);
    for (String group : partitions.tailMap(first).keySet()) {
      if (room == 0) {
        context.scheduleOnce(BETWEEN_BATCHES, context.getSelf(), new PollFrom(group));
        return;
      }
      if (partitions.get(group).pollIfNeeded()) room--;
    }
  }

  private void onOffer(Offer offer) {
    boolean isNews = false;
    for (ActivityWorker<?, ?> worker : offer.workers())
      isNews |= node.targets().add(worker, this::watched);
    for (EntityCode<?, ?, ?> code : offer.types()) {
      if (hosts.containsKey(code.name())) continue;
      isNews = true;
      types.add(code);
      meters.add(code);
      node.targets().add(code);
      hosts.put(
          code.name(),
          watched(EntityHost.create(node, code, context.getSelf(), offer.maxCommands())));
      node.hosts().describe(code.name(), code.details());
      node.hosts().offer(code.name(), code.version());
    }
    // All schedulers begin anew, since the lane of a call depends on whether it has a worker.
    if (isNews) partitions.values().forEach(PartitionActors::restartWorkOnTypes);
    else onHostsChanged(Optional.empty());
  }

  private void onOperate(ClientRequest request) {
    String group = request.group();
    Operation.Ask ask = (Operation.Ask) request.operation();
    partition(group)
        .flatMap(partition -> partition.scheduler(EntityKeys.calls(ask.type())))
        .ifPresentOrElse(
            calls -> calls.tell(new EntityScheduler.Operate(request)),
            () ->
                request
                    .replyTo()
                    .tell(
                        new ClientReply.Unavailable(
                            request.requestId(),
                            ClientReply.Unavailable.UNKNOWN_GROUP,
                            node.served(group))));
    // A cancellation has put a command into the inbox.
    if (ask.command().equals(Repairs.STOP_CALLS))
      wakeHere(group, new WakeUp.CommandDue(ask.type(), EntityKeys.inbox(ask.type()), 0));
  }

  private void onErased(Erased erased) {
    partition(erased.group()).ifPresent(partition -> partition.onErased(erased.type()));
  }

  private void onDrain(Drain drain) {
    if (node.targets().isDrained()) drain.then().run();
    else context.scheduleOnce(JointTurn.TICK, context.getSelf(), drain);
  }

  private void onTakenOff(IndexTakenOff off) {
    partition(off.group()).ifPresent(partition -> partition.onIndexTakenOff(off.type()));
  }

  /** An update reads all partitions, so it is not made for each of them. */
  private void onQueuesChanged() {
    if (!isUpdateDue) context.scheduleOnce(EntityNode.PAUSE, context.getSelf(), new UpdateMeters());
    isUpdateDue = true;
  }

  private void updateMeters() {
    isUpdateDue = false;
    meters.update();
  }

  private <T> ActorRef<T> watched(Behavior<T> behavior) {
    ActorRef<T> child = context.spawnAnonymous(behavior);
    context.watch(child);
    return child;
  }

  private <T> ActorRef<T> watched(Behavior<T> behavior, String name, Props props) {
    ActorRef<T> child = context.spawn(behavior, name, props);
    context.watch(child);
    return child;
  }

  private void followCatalog() {
    for (String group : List.copyOf(partitions.keySet())) {
      if (node.keyspace(group).isPresent()) continue;
      partitions.remove(group).stop();
      node.suspended().remove(group);
    }
    for (Keyspace keyspace : node.store().client().keyspaces().all())
      if (KeyspaceContent.of(keyspace.settings()) == KeyspaceContent.ENTITIES)
        keyspace.groups().forEach(group -> partitions.computeIfAbsent(group.id(), this::open));
    Map<String, SortedMap<String, VersionPin>> before = pins;
    pins = new TreeMap<>();
    for (Keyspace keyspace : node.store().client().keyspaces().all())
      if (!keyspace.pins().isEmpty()) pins.put(keyspace.name(), keyspace.pins());
    if (!pins.equals(before)) onHostsChanged(Optional.empty());
  }

  private PartitionActors open(String group) {
    return new PartitionActors(context, node, group, types, hosts);
  }

  private void onHostsChanged(Optional<String> only) {
    SortedMap<String, PartitionActors> changed =
        only.map(group -> partitions.subMap(group, group + '\0')).orElse(partitions);
    for (PartitionActors partition : changed.values()) {
      partition.onHostsChanged();
      if (only.isPresent()) partition.pollOutboxes();
    }
  }

  private void onAppended(Appended appended) {
    PartitionActors partition = partitions.get(appended.group());
    List<Step> steps = appended.transaction().then();
    for (int index = 0; index < steps.size() && partition != null; index++) {
      if (!(steps.get(index) instanceof Step.Append append)) continue;
      String stream = append.key();
      if (stream.startsWith(EventKeys.STREAMS)) continue;
      if (!appended.results().isEmpty())
        backlogs.tell(
            new Backlogs.Appended(
                appended.group(),
                stream,
                append.events().size(),
                Counters.decode(appended.results().get(index).value())));
      String suffix = stream.substring(stream.indexOf('/') + 1);
      if (stream.startsWith(EntityKeys.OUTBOXES)) partition.wakeOutbox(Integer.parseInt(suffix));
      else if (!stream.equals(EntityKeys.PARKED))
        wakeUps.sendToHost(appended.group(), new WakeUp.CommandDue(suffix, stream, 0));
    }
  }

  private void onScheduled(Scheduled timer) {
    if (timer.dueMillis() - node.clock().wallMillis() > EntityScheduler.HORIZON.toMillis()) return;
    String queue = EntityKeys.timers(timer.type());
    wakeUps.sendToHost(
        timer.group(), new WakeUp.CommandDue(timer.type(), queue, timer.dueMillis()));
  }

  private void wakeHere(String group, WakeUp wakeUp) {
    PartitionActors partition = partitions.get(group);
    if (partition != null) partition.wake(wakeUp);
  }

  /** Returns nothing if the group is not in the catalog of this node. */
  private Optional<PartitionActors> partition(String group) {
    return Optional.ofNullable(partitions.get(group));
  }
}
