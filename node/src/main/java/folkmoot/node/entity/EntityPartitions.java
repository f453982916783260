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
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Keeps the schedulers and the outboxes of each partition of entities, and wakes those that have
 * new work, here or at the host. It polls only the partitions that this node keeps or may host.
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

  private record UpdateMeters() implements Command {}

  private record BeginPolls() implements Command {}

  /** Polls the next partitions, beginning with this one. */
  private record PollFrom(String group) implements Command {}

  private record Received(Transport.Received received) implements Command {}

  /** Partitions are polled in batches, which share wake-ups but do not crowd out clients. */
  private static final int LEAST_BATCH = 8;

  private static final int MOST_BATCHES = 32;
  private static final Duration BETWEEN_BATCHES = Duration.ofMillis(10);

  /** A scheduler that is no longer needed takes so many polls to stop, and to drop its calls. */
  private static final int LAST_POLLS = 3;

  /**
   * The actors of one partition.
   *
   * @param schedulers by the names of their queues
   * @param builders by their types
   * @param erasures by their types, as the {@code expiries} are
   */
  private record Partition(
      ActorRef<Outboxes.Command> outboxes,
      SortedMap<String, ActorRef<EntityScheduler.Command>> schedulers,
      SortedMap<String, ActorRef<IndexBuilder.Command>> builders,
      SortedMap<String, ActorRef<Cleanup.Command>> erasures,
      SortedMap<String, ActorRef<Cleanup.Command>> expiries) {}

  private final ActorContext<Command> context;
  private final EntityNode node;
  private final WakeUpRouter wakeUps;
  private final ActorRef<Backlogs.Command> backlogs;
  private final QueueMeters meters;
  private final List<EntityCode<?, ?, ?>> types;
  private final Map<String, Integer> pollsLeft = new TreeMap<>();
  private boolean isUpdateDue;
  private Map<String, SortedMap<String, VersionPin>> pins = Map.of();
  private final SortedMap<String, Partition> partitions = new TreeMap<>();
  private SortedMap<String, ActorRef<EntityHost.Command>> hosts = new TreeMap<>();

  private EntityPartitions(
      ActorContext<Command> context, EntityNode node, ActorRef<Transport.Command> transport) {
    this.context = context;
    this.node = node;
    this.wakeUps = new WakeUpRouter(node, transport, this::wakeHere);
    this.backlogs = watched(Backlogs.create(node));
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
    return Behaviors.setup(
        context ->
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
    if (command instanceof Start start) hosts = start.hosts();
    else if (command instanceof Offer offer) onOffer(offer);
    else if (command instanceof CatalogChanged) followCatalog();
    else if (command instanceof HostsChanged changed) onHostsChanged(changed.group());
    else if (command instanceof Appended appended) onAppended(appended);
    else if (command instanceof Scheduled timer) onScheduled(timer);
    else if (command instanceof Received received)
      wakeUps.onReceived((EngineMessage) received.received().message());
    else if (command instanceof IndexTakenOff off) onTakenOff(off);
    else if (command instanceof Operate operate) onOperate(operate.request());
    else if (command instanceof AtWork atWork)
      wakeUps.sendToOthers(atWork.group(), new WakeUp.HostAtWork(atWork.type()));
    else if (command instanceof Erased erased) onErased(erased);
    else if (command instanceof Drain drain) onDrain(drain);
    else if (command instanceof NameFreed freed)
      wakeUps.sendToHost(freed.group(), new WakeUp.NameFreed(freed.type(), freed.tag()));
    else if (command instanceof QueuesChanged) onQueuesChanged();
    else if (command instanceof BeginPolls) beginPolls();
    else if (command instanceof PollFrom next) pollFrom(next.group());
    else updateMeters();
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
      if (mayHaveWork(group)) pollsLeft.put(group, LAST_POLLS);
      else if (pollsLeft.get(group) > 0) pollsLeft.merge(group, -1, Integer::sum);
      else continue;
      poll(partitions.get(group));
      room--;
    }
  }

  private boolean mayHaveWork(String group) {
    return node.store().isMember(group)
        || hosts.keySet().stream()
            .anyMatch(type -> node.hosts().candidates(group, type).contains(node.self()));
  }

  private void poll(Partition partition) {
    partition.outboxes().tell(new Outboxes.Poll());
    partition.schedulers().values().forEach(each -> each.tell(EntityScheduler.Signal.POLL));
    partition.erasures().values().forEach(each -> each.tell(Cleanup.Signal.POLL));
    partition.expiries().values().forEach(each -> each.tell(Cleanup.Signal.POLL));
    for (EntityCode<?, ?, ?> code : types)
      if (!code.indexes().isEmpty())
        partition.builders().get(code.name()).tell(IndexBuilder.Signal.POLL);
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
    if (isNews)
      partitions.replaceAll(
          (group, partition) -> {
            stopWorkOnTypes(partition);
            return open(group, partition::outboxes);
          });
    else onHostsChanged(Optional.empty());
  }

  private void onOperate(ClientRequest request) {
    String group = request.group();
    Operation.Ask ask = (Operation.Ask) request.operation();
    scheduler(group, EntityKeys.calls(ask.type()))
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
    Partition partition = partitions.get(erased.group());
    if (partition != null) partition.erasures().get(erased.type()).tell(Cleanup.Signal.WAKE);
  }

  private void onDrain(Drain drain) {
    if (node.targets().isDrained()) drain.then().run();
    else context.scheduleOnce(JointTurn.TICK, context.getSelf(), drain);
  }

  private void onTakenOff(IndexTakenOff off) {
    Partition partition = partitions.get(off.group());
    if (partition != null) partition.builders().get(off.type()).tell(IndexBuilder.Signal.TAKEN_OFF);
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
      Partition dropped = partitions.remove(group);
      context.stop(dropped.outboxes());
      node.suspended().remove(group);
      pollsLeft.remove(group);
      stopWorkOnTypes(dropped);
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

  private void stopWorkOnTypes(Partition partition) {
    partition.schedulers().values().forEach(context::stop);
    partition.builders().values().forEach(context::stop);
    partition.erasures().values().forEach(context::stop);
    partition.expiries().values().forEach(context::stop);
  }

  private Partition open(String group) {
    return open(group, () -> watched(Outboxes.create(node, group, context.getSelf())));
  }

  private Partition open(String group, Supplier<ActorRef<Outboxes.Command>> outboxes) {
    pollsLeft.put(group, LAST_POLLS);
    ActorRef<Command> self = context.getSelf();
    SortedMap<String, ActorRef<EntityScheduler.Command>> schedulers = new TreeMap<>();
    hosts.forEach(
        (type, host) -> {
          for (DueQueue queue : DueQueue.values())
            schedulers.put(
                queue.nameFor(type),
                watched(
                    EntityScheduler.create(
                        node,
                        new EntityScheduler.Subject(group, type, queue),
                        host,
                        () -> self.tell(new AtWork(group, type)))));
        });
    SortedMap<String, ActorRef<IndexBuilder.Command>> builders = new TreeMap<>();
    for (EntityCode<?, ?, ?> code : types)
      builders.put(
          code.name(), watched(IndexBuilder.create(node, group, code, hosts.get(code.name()))));
    Partition partition =
        new Partition(outboxes.get(), schedulers, builders, new TreeMap<>(), new TreeMap<>());
    for (EntityCode<?, ?, ?> code : types) {
      EntityNode.TypeInGroup subject = new EntityNode.TypeInGroup(group, code.name());
      partition
          .erasures()
          .put(code.name(), watched(Cleanup.create(node, subject, self, Erasures::new)));
      code.type()
          .eventRetention()
          .map(keep -> Cleanup.create(node, subject, self, steps -> new EventExpiry(steps, keep)))
          .ifPresent(expiry -> partition.expiries().put(code.name(), watched(expiry)));
    }
    return partition;
  }

  private void onHostsChanged(Optional<String> only) {
    SortedMap<String, Partition> changed =
        only.map(group -> partitions.subMap(group, group + '\0')).orElse(partitions);
    changed.keySet().forEach(group -> pollsLeft.put(group, LAST_POLLS));
    for (Partition partition : changed.values()) {
      partition
          .schedulers()
          .values()
          .forEach(scheduler -> scheduler.tell(EntityScheduler.Signal.HOST_CHANGED));
      partition.builders().values().forEach(builder -> builder.tell(IndexBuilder.Signal.POLL));
      partition.expiries().values().forEach(expiry -> expiry.tell(Cleanup.Signal.POLL));
      if (only.isPresent()) partition.outboxes().tell(new Outboxes.Poll());
    }
  }

  private void onAppended(Appended appended) {
    Partition partition = partitions.get(appended.group());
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
      if (stream.startsWith(EntityKeys.OUTBOXES))
        partition.outboxes().tell(new Outboxes.Wake(Integer.parseInt(suffix)));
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

  private Optional<ActorRef<EntityScheduler.Command>> scheduler(String group, String queue) {
    return Optional.ofNullable(partitions.get(group))
        .map(partition -> partition.schedulers().get(queue));
  }

  private void wakeHere(String group, WakeUp wakeUp) {
    if (!(wakeUp instanceof WakeUp.HostAtWork)) pollsLeft.replace(group, LAST_POLLS);
    scheduler(group, wakeUp.queue()).ifPresent(scheduler -> scheduler.tell(commandFor(wakeUp)));
  }

  private static EntityScheduler.Command commandFor(WakeUp wakeUp) {
    if (wakeUp instanceof WakeUp.CommandDue due) return new EntityScheduler.Wake(due.dueMillis());
    if (wakeUp instanceof WakeUp.NameFreed freed) return new EntityScheduler.NameFreed(freed.tag());
    return EntityScheduler.Signal.HOST_AT_WORK;
  }
}
