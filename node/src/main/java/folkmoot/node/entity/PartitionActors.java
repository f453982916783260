package folkmoot.node.entity;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Starts, polls, wakes and stops the actors of one partition at this node. They are children of
 * {@link EntityPartitions}, and only that actor may use this class.
 */
final class PartitionActors {
  /** A scheduler that is no longer needed takes so many polls to stop, and to drop its calls. */
  private static final int LAST_POLLS = 3;

  private final ActorContext<EntityPartitions.Command> context;
  private final EntityNode node;
  private final String group;
  private final List<EntityCode<?, ?, ?>> types;
  private final SortedMap<String, ActorRef<EntityHost.Command>> hosts;
  private final ActorRef<Outboxes.Command> outboxes;

  /** The keys are the names of the queues. In the other maps they are those of the types. */
  private final SortedMap<String, ActorRef<EntityScheduler.Command>> schedulers = new TreeMap<>();

  private final SortedMap<String, ActorRef<IndexBuilder.Command>> builders = new TreeMap<>();
  private final SortedMap<String, ActorRef<Cleanup.Command>> erasures = new TreeMap<>();
  private final SortedMap<String, ActorRef<Cleanup.Command>> expiries = new TreeMap<>();
  private final SortedMap<String, ActorRef<Cleanup.Command>> lags = new TreeMap<>();
  private final SortedMap<String, ActorRef<Cleanup.Command>> stuckRuns = new TreeMap<>();

  private int pollsLeft = LAST_POLLS;

  /**
   * Starts the actors.
   *
   * @param types the code at this node; whoever adds to it must call {@link #restartWorkOnTypes}
   * @param hosts the hosts of these types, by their names
   */
  PartitionActors(
      ActorContext<EntityPartitions.Command> context,
      EntityNode node,
      String group,
      List<EntityCode<?, ?, ?>> types,
      SortedMap<String, ActorRef<EntityHost.Command>> hosts) {
    this.context = context;
    this.node = node;
    this.group = group;
    this.types = types;
    this.hosts = hosts;
    startSchedulers();
    startBuilders();
    this.outboxes = watched(Outboxes.create(node, group, context.getSelf()));
    startCleanups();
  }

  // ---- starting and stopping

  /** Starts all actors anew but that of the outboxes, which does not depend on the types. */
  void restartWorkOnTypes() {
    stopWorkOnTypes();
    pollsLeft = LAST_POLLS;
    startSchedulers();
    startBuilders();
    startCleanups();
  }

  void stop() {
    context.stop(outboxes);
    stopWorkOnTypes();
  }

  private void startSchedulers() {
    ActorRef<EntityPartitions.Command> parent = context.getSelf();
    for (String type : hosts.keySet()) {
      Runnable announceWork = () -> parent.tell(new EntityPartitions.AtWork(group, type));
      for (DueQueue queue : DueQueue.values()) {
        EntityScheduler.Subject subject = new EntityScheduler.Subject(group, type, queue);
        schedulers.put(
            queue.nameFor(type),
            watched(EntityScheduler.create(node, subject, hosts.get(type), announceWork)));
      }
    }
  }

  private void startBuilders() {
    for (EntityCode<?, ?, ?> code : types)
      builders.put(
          code.name(), watched(IndexBuilder.create(node, group, code, hosts.get(code.name()))));
    recordSteps();
  }

  private void startCleanups() {
    ActorRef<EntityPartitions.Command> parent = context.getSelf();
    for (EntityCode<?, ?, ?> code : types) {
      EntityNode.TypeInGroup subject = new EntityNode.TypeInGroup(group, code.name());
      erasures.put(code.name(), watched(Cleanup.create(node, subject, parent, Erasures::new)));
      code.type()
          .eventRetention()
          .map(keep -> Cleanup.create(node, subject, parent, steps -> new EventExpiry(steps, keep)))
          .ifPresent(expiry -> expiries.put(code.name(), watched(expiry)));
      if (code.type().eventRetention().isPresent())
        lags.put(code.name(), watched(Cleanup.create(node, subject, parent, ConsumerLags::new)));
      if (code.isWorkflow())
        stuckRuns.put(code.name(), watched(Cleanup.create(node, subject, parent, StuckRuns::new)));
    }
  }

  private void stopWorkOnTypes() {
    for (var actors : List.of(schedulers, builders, erasures, expiries, lags, stuckRuns)) {
      actors.values().forEach(context::stop);
      actors.clear();
    }
  }

  private <T> ActorRef<T> watched(Behavior<T> behavior) {
    ActorRef<T> child = context.spawnAnonymous(behavior);
    context.watch(child);
    return child;
  }

  // ---- polls

  /**
   * Polls the actors while this node may have work here, and {@link #LAST_POLLS} times afterwards.
   *
   * @return false if they were not polled
   */
  boolean pollIfNeeded() {
    if (mayHaveWork()) pollsLeft = LAST_POLLS;
    else if (pollsLeft > 0) pollsLeft--;
    else return false;
    pollOutboxes();
    schedulers.values().forEach(scheduler -> scheduler.tell(EntityScheduler.Signal.POLL));
    erasures.values().forEach(erasure -> erasure.tell(Cleanup.Signal.POLL));
    expiries.values().forEach(expiry -> expiry.tell(Cleanup.Signal.POLL));
    lags.values().forEach(survey -> survey.tell(Cleanup.Signal.POLL));
    stuckRuns.values().forEach(survey -> survey.tell(Cleanup.Signal.POLL));
    for (EntityCode<?, ?, ?> code : types)
      if (!code.indexes().isEmpty()) builders.get(code.name()).tell(IndexBuilder.Signal.POLL);
    recordSteps();
    return true;
  }

  private void recordSteps() {
    for (EntityCode<?, ?, ?> code : types) new StepRecorder(node, group, code).poll();
  }

  private boolean mayHaveWork() {
    return node.store().isMember(group)
        || hosts.keySet().stream()
            .anyMatch(type -> node.hosts().candidates(group, type).contains(node.self()));
  }

  void pollOutboxes() {
    outboxes.tell(new Outboxes.Poll());
  }

  // ---- new work

  void onHostsChanged() {
    pollsLeft = LAST_POLLS;
    schedulers.values().forEach(scheduler -> scheduler.tell(EntityScheduler.Signal.HOST_CHANGED));
    builders.values().forEach(builder -> builder.tell(IndexBuilder.Signal.POLL));
    recordSteps();
    expiries.values().forEach(expiry -> expiry.tell(Cleanup.Signal.POLL));
  }

  /** Passes a wake-up to its scheduler, if there is one. New work also renews the polls. */
  void wake(WakeUp wakeUp) {
    switch (wakeUp) {
      case WakeUp.CommandDue due -> wake(due.queue(), new EntityScheduler.Wake(due.dueMillis()));
      case WakeUp.NameFreed freed ->
          wake(freed.queue(), new EntityScheduler.NameFreed(freed.tag()));
      case WakeUp.HostAtWork atWork ->
          scheduler(atWork.queue())
              .ifPresent(calls -> calls.tell(EntityScheduler.Signal.HOST_AT_WORK));
      case WakeUp.Overfull news -> node.overfull().note(group, news);
    }
  }

  private void wake(String queue, EntityScheduler.Command command) {
    pollsLeft = LAST_POLLS;
    scheduler(queue).ifPresent(scheduler -> scheduler.tell(command));
  }

  /** Returns nothing if this node lacks the code of the queue's type. */
  Optional<ActorRef<EntityScheduler.Command>> scheduler(String queue) {
    return Optional.ofNullable(schedulers.get(queue));
  }

  void wakeOutbox(int targetPartition) {
    outboxes.tell(new Outboxes.Wake(targetPartition));
  }

  void onErased(String type) {
    erasures.get(type).tell(Cleanup.Signal.WAKE);
  }

  void onIndexTakenOff(String type) {
    builders.get(type).tell(IndexBuilder.Signal.TAKEN_OFF);
  }
}
