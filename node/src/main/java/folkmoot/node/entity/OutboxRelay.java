package folkmoot.node.entity;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.RelayRule;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.token.Point;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Moves the messages of one outbox to their partition by the {@link RelayRule}, and stops when it
 * is empty.
 */
final class OutboxRelay {
  sealed interface Command {}

  private record Begin() implements Command {}

  private record WatermarkRead(Optional<List<EntityStore.Value>> values) implements Command {}

  private record Scanned(Optional<ClientReply.Page> page) implements Command {}

  private record Copied(List<Due> page, Transaction transaction, Optional<ClientReply.Ran> ran)
      implements Command {}

  private record Trimmed(Optional<ClientReply.Ran> ran) implements Command {}

  /** A page is in the heap as its items, as messages, and as their copy. */
  private static final int COPIES_OF_A_PAGE = 3;

  private final ActorContext<Command> context;
  private final EntityNode node;
  private final RelayRule rule;
  private final ActorRef<EntityPartitions.Command> partitions;
  private final String source;
  private final String target;
  private final Room.Claim room;
  private EntityStore.Value watermark = EntityStore.Value.ABSENT;

  private OutboxRelay(
      ActorContext<Command> context,
      EntityNode node,
      ActorRef<EntityPartitions.Command> partitions,
      String source,
      int target) {
    this.context = context;
    this.node = node;
    this.rule = node.setup().rules().relay();
    this.partitions = partitions;
    this.source = source;
    this.target = EntityNode.sibling(source, target);
    ActorRef<Command> self = context.getSelf();
    this.room = node.relays().claim(() -> self.tell(new Begin()));
  }

  static Behavior<Command> create(
      EntityNode node, ActorRef<EntityPartitions.Command> partitions, String source, int target) {
    return Behaviors.setup(context -> {
      OutboxRelay relay = new OutboxRelay(context, node, partitions, source, target);
      context.getSelf().tell(new Begin());
      return Behaviors.receive(Command.class)
          .onAnyMessage(command ->
              switch (command) {
                case Begin _ -> relay.readWatermark();
                case WatermarkRead read ->
                    read.values().map(relay::onWatermark).orElseGet(relay::later);
                case Scanned scanned -> scanned.page().map(relay::onPage).orElseGet(relay::later);
                case Copied copied -> relay.onCopied(copied);
                case Trimmed trimmed -> relay.onTrimmed(trimmed);
              })
          .onSignal(PostStop.class, stopped -> relay.onStopped())
          .build();
    });
  }

  /** After any doubt, the watermark must be read before the outbox. */
  private Behavior<Command> later() {
    room.release();
    context.scheduleOnce(EntityNode.PAUSE, context.getSelf(), new Begin());
    return Behaviors.same();
  }

  private Behavior<Command> readWatermark() {
    ActorRef<Command> self = context.getSelf();
    node.store()
        .read(
            target,
            List.of(EntityKeys.watermark(EntityKeys.partitionOf(source)), EntityKeys.PAUSED),
            reply -> self.tell(new WatermarkRead(reply.value())));
    return Behaviors.same();
  }

  private Behavior<Command> onWatermark(List<EntityStore.Value> values) {
    watermark = values.get(0);
    return EntityKeys.isPaused(values.get(1).bytes()) ? Behaviors.stopped() : scan();
  }

  private Behavior<Command> scan() {
    ActorRef<Command> self = context.getSelf();
    node.store()
        .scan(
            source,
            RelayRule.firstPage(EntityKeys.partitionOf(target)),
            true,
            page -> self.tell(new Scanned(page)));
    return Behaviors.same();
  }

  private Behavior<Command> onPage(ClientReply.Page found) {
    long bytes =
        found.items().stream().mapToLong(item -> item.key().length() + item.value().length).sum();
    if (!room.holdOrWait(COPIES_OF_A_PAGE * bytes)) return Behaviors.same();
    Optional<List<Due>> page =
        Stored.read(
            () -> found.items().stream().map(item -> Due.ofEvent(item, Message::decode)).toList());
    if (page.isEmpty())
      context.getLog().error("cannot read the outbox of {} for {}", source, target);
    if (page.isEmpty() || page.get().isEmpty()) return Behaviors.stopped();
    List<Due> copied = rule.copied(watermark.bytes(), page.get());
    if (!copied.isEmpty()) return trim(copied);
    if (waitsForInbox()) return later();
    ActorRef<Command> self = context.getSelf();
    Transaction copy = rule.copy(EntityKeys.partitionOf(source), watermark.version(), page.get());
    node.store()
        .write(target, copy, reply -> self.tell(new Copied(page.get(), copy, reply.value())));
    return Behaviors.same();
  }

  private boolean waitsForInbox() {
    boolean isSwitching =
        node.keyspace(source).filter(keyspace -> keyspace.splits().isSwitching()).isPresent();
    return node.store()
        .client()
        .coordinator()
        .splits()
        .stages()
        .waitsForInbox(Backlogs.isInboxFull(node, target), isSwitching);
  }

  private Behavior<Command> onCopied(Copied copied) {
    Optional<ClientReply.Ran> ran = copied.ran().filter(ClientReply.Ran::succeeded);
    // A copy of unknown outcome may have been applied, too.
    partitions.tell(
        new EntityPartitions.Appended(
            target, copied.transaction(), ran.map(ClientReply.Ran::results).orElse(List.of())));
    if (ran.isEmpty()) return later();
    watermark =
        new EntityStore.Value(
            ran.get().results().get(0).version(),
            rule.timedWatermark(copied.page().getLast()),
            Point.NONE);
    return trim(copied.page());
  }

  private Behavior<Command> trim(List<Due> copied) {
    ActorRef<Command> self = context.getSelf();
    node.store().write(source, rule.trim(copied), reply -> self.tell(new Trimmed(reply.value())));
    return Behaviors.same();
  }

  private Behavior<Command> onTrimmed(Trimmed trimmed) {
    room.release();
    return trimmed.ran().filter(ClientReply.Ran::succeeded).isPresent() ? scan() : later();
  }

  private Behavior<Command> onStopped() {
    room.release();
    return Behaviors.same();
  }
}
