package folkmoot.node.entity;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Finds all streams of a partition that have events, and all types that have due timers. It needs
 * none of the user's code, and stops when it has told what it found.
 */
final class QueueSurvey {
  sealed interface Command {}

  private record Found(String prefix, Optional<ClientReply.Page> page) implements Command {}

  private record Counted(Queue queue, Optional<ClientReply.Page> page) implements Command {}

  /**
   * Commands that wait.
   *
   * @param name of their stream, or the prefix of the timers of a type
   * @param length 0 for an outbox, which is not counted
   * @param ageMillis since the first one was stored, or was due
   */
  record Queue(String name, int length, long ageMillis) {
    private static final long LONG_MILLIS = 15_000;

    /** Is among the queues of a partition that an operator has paused. */
    static final Queue PAUSE = new Queue(EntityKeys.SUSPENDED, 0, 0);

    /** Returns the label of its metrics, if it belongs to a type. */
    Optional<String> kind() {
      if (name.startsWith(EntityKeys.INBOXES)) return Optional.of("inbox");
      if (name.startsWith(EntityKeys.CALLS)) return Optional.of("calls");
      return name.startsWith(EntityKeys.TIMERS) ? Optional.of("timers") : Optional.empty();
    }

    String type() {
      return name.substring(name.indexOf('/') + 1).replace("/", "");
    }

    /** Tells whether a command of a type has waited for long. */
    boolean isOld() {
      return ageMillis > LONG_MILLIS && kind().isPresent();
    }
  }

  private static final String EVENTS = StreamKeys.events("").replace("\1", "");
  private static final int MOST_PARKED = 100;
  private static final int PAGE_KEYS = 4096;

  /** An import could name any number of types. */
  private static final int MOST_QUEUES = 4096;

  private final ActorRef<Command> self;
  private final EntityNode node;
  private final String group;
  private final Consumer<List<Queue>> then;
  private final List<Queue> queues = new ArrayList<>();
  private final long nowMillis;

  private QueueSurvey(
      ActorRef<Command> self, EntityNode node, String group, Consumer<List<Queue>> then) {
    this.self = self;
    this.node = node;
    this.group = group;
    this.then = then;
    this.nowMillis = node.clock().wallMillis();
  }

  /** Creates one that tells nothing if the partition does not answer. */
  static Behavior<Command> create(EntityNode node, String group, Consumer<List<Queue>> then) {
    return Behaviors.setup(context -> {
      QueueSurvey survey = new QueueSurvey(context.getSelf(), node, group, then);
      survey.find(EntityKeys.SUSPENDED, Optional.empty());
      return Behaviors.receiveMessage(command ->
          switch (command) {
            case Found found ->
                found
                    .page()
                    .map(page -> survey.onFound(found.prefix(), page))
                    .orElseGet(Behaviors::stopped);
            case Counted counted ->
                counted
                    .page()
                    .map(page -> survey.onCounted(counted.queue(), page))
                    .orElseGet(Behaviors::stopped);
          });
    });
  }

  private Behavior<Command> find(String prefix, Optional<String> after) {
    node.store()
        .scan(
            group,
            new ScanRange(prefix, after, 1, 1),
            false,
            page -> self.tell(new Found(prefix, page)));
    return Behaviors.same();
  }

  private Behavior<Command> onFound(String prefix, ClientReply.Page page) {
    if (prefix.equals(EntityKeys.SUSPENDED)) {
      if (!page.items().isEmpty()) queues.add(Queue.PAUSE);
      return find(EVENTS, Optional.empty());
    }
    // The events of entities come behind all queues.
    Optional<Queue> first =
        page.items().stream()
            .findFirst()
            .filter(item -> EventKeys.ownerOf(item.key()).isEmpty())
            .flatMap(item -> Stored.read(() -> queueOf(item)));
    if (first.isPresent() && queues.size() < MOST_QUEUES) {
      Queue queue = first.get();
      if (queue.name().startsWith(EntityKeys.OUTBOXES)) queues.add(queue);
      return queue.name().startsWith(EntityKeys.OUTBOXES)
              || (isOfTimers(queue) && queue.ageMillis() <= 0)
          ? findAfter(queue)
          : count(queue, Optional.empty());
    }
    if (prefix.equals(EVENTS)) return find(EntityKeys.TIMERS, Optional.empty());
    then.accept(List.copyOf(queues));
    return Behaviors.stopped();
  }

  private Queue queueOf(ScanRange.Item first) {
    String key = first.key();
    if (key.startsWith(EVENTS))
      return new Queue(StreamKeys.streamOf(key), 0, nowMillis - StreamEvent.of(first).atMillis());
    return new Queue(
        key.substring(0, key.indexOf('/', EntityKeys.TIMERS.length()) + 1),
        0,
        nowMillis - Due.ofTimer(first).atMillis());
  }

  private static boolean isOfTimers(Queue queue) {
    return queue.name().startsWith(EntityKeys.TIMERS);
  }

  private static String prefixOf(Queue queue) {
    return isOfTimers(queue) ? queue.name() : StreamKeys.events(queue.name());
  }

  /** Only digits follow the prefix of a queue. */
  private Behavior<Command> findAfter(Queue queue) {
    return find(isOfTimers(queue) ? EntityKeys.TIMERS : EVENTS, Optional.of(prefixOf(queue) + '~'));
  }

  private int mostOf(Queue queue) {
    return queue.name().equals(EntityKeys.PARKED) ? MOST_PARKED : node.setup().maxBacklog();
  }

  private Behavior<Command> count(Queue queue, Optional<String> after) {
    ScanRange keys =
        EntityStore.keys(
            prefixOf(queue), after, Math.min(PAGE_KEYS, mostOf(queue) - queue.length()));
    ScanRange range =
        isOfTimers(queue)
            ? keys.within(
                new ScanRange.Bounds(
                    "",
                    Optional.of(EntityKeys.timersFrom(queue.type(), nowMillis)),
                    false,
                    ScanRange.Content.KEYS))
            : keys;
    node.store().scan(group, range, false, page -> self.tell(new Counted(queue, page)));
    return Behaviors.same();
  }

  private Behavior<Command> onCounted(Queue before, ClientReply.Page page) {
    List<ScanRange.Item> items = page.items();
    Queue queue = new Queue(before.name(), before.length() + items.size(), before.ageMillis());
    if (page.more() && queue.length() < mostOf(queue))
      return count(queue, Optional.of(items.getLast().key()));
    queues.add(queue);
    return findAfter(queue);
  }
}
