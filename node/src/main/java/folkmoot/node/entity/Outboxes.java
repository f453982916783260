package folkmoot.node.entity;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.stream.StreamKeys;
import java.util.List;
import java.util.Optional;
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
 * leader also polls for outboxes that others have left behind, and counts the parked commands. It
 * needs none of the user's code.
 */
final class Outboxes {
  sealed interface Command {}

  /** The outbox for this partition has messages. */
  record Wake(int target) implements Command {}

  record Poll() implements Command {}

  private record Found(Optional<ClientReply.Page> page) implements Command {}

  private record ParkedFound(int before, Optional<ClientReply.Page> page) implements Command {}

  /** The count of parked commands stops here. */
  private static final int MOST_COUNTED = 100;

  private static final String ALL = StreamKeys.events(EntityKeys.OUTBOXES).replace("\1", "");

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
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(new Poll(), EntityNode.POLL);
                  Outboxes outboxes = new Outboxes(context, node, group, partitions);
                  return Behaviors.receive(Command.class)
                      .onMessage(Wake.class, wake -> outboxes.onWake(wake.target()))
                      .onMessage(Poll.class, poll -> outboxes.onPoll())
                      .onMessage(Found.class, found -> outboxes.onFound(found.page()))
                      .onMessage(ParkedFound.class, outboxes::onParked)
                      .onSignal(ChildFailed.class, EntityNode::escalate)
                      .onSignal(Terminated.class, outboxes::onStopped)
                      .onSignal(PostStop.class, stopped -> outboxes.count(0))
                      .build();
                }));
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

  private Behavior<Command> onPoll() {
    boolean looks =
        node.hosts().mayLie(group)
            ? node.store().isMember(group)
            : node.hosts().leader(group).filter(node.self()::equals).isPresent();
    if (!looks) return count(0);
    findParked(0, Optional.empty());
    return findNext(Optional.empty());
  }

  private void findParked(int before, Optional<String> after) {
    ActorRef<Command> self = context.getSelf();
    node.store()
        .scan(
            group,
            EntityStore.keys(StreamKeys.events(EntityKeys.PARKED), after, MOST_COUNTED - before),
            false,
            page -> self.tell(new ParkedFound(before, page)));
  }

  private Behavior<Command> findNext(Optional<String> after) {
    ActorRef<Command> self = context.getSelf();
    node.store()
        .scan(group, EntityStore.keys(ALL, after, 1), false, page -> self.tell(new Found(page)));
    return Behaviors.same();
  }

  private Behavior<Command> onFound(Optional<ClientReply.Page> page) {
    Optional<String> outbox =
        page.flatMap(found -> found.items().stream().findFirst())
            .flatMap(item -> StreamKeys.ownerOf(item.key()));
    if (outbox.isEmpty()) return Behaviors.same();
    Stored.read(() -> Integer.valueOf(outbox.get().substring(EntityKeys.OUTBOXES.length())))
        .ifPresent(this::onWake);
    return findNext(Optional.of(StreamKeys.events(outbox.get()).replace('\1', '\2')));
  }

  private Behavior<Command> onParked(ParkedFound found) {
    if (found.page().isEmpty()) return Behaviors.same();
    List<ScanRange.Item> items = found.page().get().items();
    int parked = found.before() + items.size();
    if (parked >= MOST_COUNTED || !found.page().get().more()) return count(parked);
    findParked(parked, Optional.of(items.get(items.size() - 1).key()));
    return Behaviors.same();
  }

  private Behavior<Command> count(int parked) {
    Integer before = parked == 0 ? node.parked().remove(group) : node.parked().put(group, parked);
    if (parked != (before == null ? 0 : before))
      partitions.tell(new EntityPartitions.ParkedChanged());
    return Behaviors.same();
  }
}
