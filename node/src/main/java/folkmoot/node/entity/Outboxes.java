package folkmoot.node.entity;

import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Stored;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Starts the relays of one partition. The node that has written a message relays it at once. The
 * leader also polls for outboxes that others have left behind, and for all else that waits. It
 * needs none of the user's code.
 */
final class Outboxes {
  sealed interface Command {}

  /** The outbox for this partition has messages. */
  record Wake(int target) implements Command {}

  record Poll() implements Command {}

  private record Surveyed(List<QueueSurvey.Queue> queues) implements Command {}

  private static final String SURVEY = "survey";

  private final ActorContext<Command> context;
  private final EntityNode node;
  private final String group;
  private final ActorRef<EntityPartitions.Command> partitions;
  private final SortedMap<Integer, ActorRef<OutboxRelay.Command>> relays = new TreeMap<>();

  /** The relays that may have missed a message, since they were woken while they ran. */
  private final SortedSet<Integer> wokenAgain = new TreeSet<>();

  private Outboxes(
      ActorContext<Command> context,
      EntityNode node,
      String group,
      ActorRef<EntityPartitions.Command> partitions) {
    this.context = context;
    this.node = node;
    this.group = group;
    this.partitions = partitions;
  }

  static Behavior<Command> create(
      EntityNode node, String group, ActorRef<EntityPartitions.Command> partitions) {
    return Behaviors.setup(context -> {
      Outboxes outboxes = new Outboxes(context, node, group, partitions);
      return Behaviors.receive(Command.class)
          .onAnyMessage(command ->
              switch (command) {
                case Wake wake -> outboxes.onWake(wake.target());
                case Poll _ -> outboxes.onPoll();
                case Surveyed surveyed -> outboxes.onSurveyed(surveyed.queues());
              })
          .onSignal(ChildFailed.class, EntityNode::escalate)
          .onSignal(Terminated.class, outboxes::onStopped)
          .onSignal(PostStop.class, stopped -> outboxes.publish(List.of()))
          .build();
    });
  }

  private Behavior<Command> onWake(int target) {
    if (relays.containsKey(target)) {
      wokenAgain.add(target);
    } else if (node.keyspace(EntityNode.sibling(group, target)).isPresent()) {
      relays.put(
          target, context.spawnAnonymous(OutboxRelay.create(node, partitions, group, target)));
      context.watch(relays.get(target));
    }
    return Behaviors.same();
  }

  private Behavior<Command> onStopped(Terminated stopped) {
    int target =
        relays.entrySet().stream()
            .filter(each -> each.getValue().path().equals(stopped.getRef().path()))
            .findFirst()
            .orElseThrow()
            .getKey();
    relays.remove(target);
    return wokenAgain.remove(target) ? onWake(target) : Behaviors.same();
  }

  private boolean looks() {
    return node.hosts().mayLie(group)
        ? node.store().isMember(group)
        : node.hosts().leader(group).filter(node.self()::equals).isPresent();
  }

  private Behavior<Command> onPoll() {
    if (!looks()) return publish(List.of());
    ActorRef<Command> self = context.getSelf();
    if (context.getChild(SURVEY).isEmpty())
      context.spawn(
          QueueSurvey.create(node, group, queues -> self.tell(new Surveyed(queues))), SURVEY);
    return Behaviors.same();
  }

  private Behavior<Command> onSurveyed(List<QueueSurvey.Queue> queues) {
    for (QueueSurvey.Queue queue : queues)
      if (queue.name().startsWith(EntityKeys.OUTBOXES))
        Stored.read(() -> Integer.valueOf(queue.name().substring(EntityKeys.OUTBOXES.length())))
            .ifPresent(this::onWake);
    return publish(looks() ? queues : List.of());
  }

  private Behavior<Command> publish(List<QueueSurvey.Queue> queues) {
    List<QueueSurvey.Queue> before =
        queues.isEmpty() ? node.queues().remove(group) : node.queues().put(group, queues);
    if (before != null || !queues.isEmpty()) partitions.tell(new EntityPartitions.QueuesChanged());
    return Behaviors.same();
  }
}
