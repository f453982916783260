package folkmoot.node.entity;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.stream.StreamKeys;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Finds the streams that have reached their limit. Now and then it looks whether the event is still
 * there that came that many events before a new one. Only then does it count, since events go in
 * any order. It counts a full stream again until that is shorter. Only an operator shortens the
 * parked commands, so they must not stop their partition: a {@link ParkedCensus} counts them.
 */
final class Backlogs {
  sealed interface Command {}

  /** The events up to {@code last} were appended to a stream. */
  record Appended(String group, String stream, int count, long last) implements Command {}

  private record Subject(String group, String stream) {}

  private record Probed(Subject subject, Optional<List<EntityStore.Value>> values)
      implements Command {}

  private record Count(Subject subject) implements Command {}

  private record Counted(Subject subject, long before, Optional<ClientReply.Page> page)
      implements Command {}

  private record Rested(Subject subject) implements Command {}

  /** A count reads up to all keys of a stream. */
  private static final Duration BETWEEN_COUNTS = Duration.ofSeconds(2);

  private static final int PAGE_KEYS = 4096;

  private final ActorContext<Command> context;
  private final EntityNode node;
  private final ActorRef<EntityPartitions.Command> partitions;

  /** The streams that are looked at. */
  private final Set<Subject> busy = new HashSet<>();

  private Backlogs(
      ActorContext<Command> context,
      EntityNode node,
      ActorRef<EntityPartitions.Command> partitions) {
    this.context = context;
    this.node = node;
    this.partitions = partitions;
  }

  static Behavior<Command> create(EntityNode node, ActorRef<EntityPartitions.Command> partitions) {
    return Behaviors.setup(
        context -> Behaviors.receiveMessage(new Backlogs(context, node, partitions)::onMessage));
  }

  static boolean isInboxFull(EntityNode node, String group) {
    return node.full().getOrDefault(group, new TreeSet<>()).stream()
        .anyMatch(stream -> stream.startsWith(EntityKeys.INBOXES));
  }

  private Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Appended appended -> onAppended(appended);
      case Probed probed -> onProbed(probed);
      case Count count -> count(count.subject(), 0, Optional.empty());
      case Counted counted -> onCounted(counted);
      case Rested rested -> busy.remove(rested.subject());
    }
    return Behaviors.same();
  }

  private void onAppended(Appended appended) {
    int limit = node.setup().maxBacklog();
    int step = Math.max(1, limit / 100);
    Subject subject = new Subject(appended.group(), appended.stream());
    if (appended.last() < limit
        || appended.last() / step == (appended.last() - appended.count()) / step
        || !busy.add(subject)) return;
    ActorRef<Command> self = context.getSelf();
    node.store()
        .read(
            subject.group(),
            List.of(StreamKeys.event(subject.stream(), appended.last() - limit + 1)),
            reply -> self.tell(new Probed(subject, reply.value())));
  }

  private void onProbed(Probed probed) {
    if (probed.values().filter(values -> values.get(0).version() == 0).isPresent())
      busy.remove(probed.subject());
    else if (probed.subject().stream().equals(EntityKeys.PARKED)) beginCensus(probed.subject());
    else count(probed.subject(), 0, Optional.empty());
  }

  private void beginCensus(Subject parked) {
    Behavior<ParkedCensus.Command> census =
        ParkedCensus.create(
            node,
            parked.group(),
            news -> partitions.tell(new EntityPartitions.Announce(parked.group(), news)));
    context.watchWith(context.spawnAnonymous(census), new Rested(parked));
  }

  private void count(Subject subject, long before, Optional<String> after) {
    ActorRef<Command> self = context.getSelf();
    node.store()
        .scan(
            subject.group(),
            EntityStore.keys(StreamKeys.events(subject.stream()), after, PAGE_KEYS),
            true,
            page -> self.tell(new Counted(subject, before, page)));
  }

  private void onCounted(Counted counted) {
    Subject subject = counted.subject();
    List<ScanRange.Item> items = counted.page().map(ClientReply.Page::items).orElse(List.of());
    long count = counted.before() + items.size();
    boolean isFull = count >= node.setup().maxBacklog();
    if (!isFull && counted.page().filter(ClientReply.Page::more).isPresent()) {
      count(subject, count, Optional.of(items.getLast().key()));
      return;
    }
    boolean isKnown = counted.page().isPresent() || node.keyspace(subject.group()).isEmpty();
    if (isKnown) mark(subject, isFull);
    context.scheduleOnce(
        BETWEEN_COUNTS,
        context.getSelf(),
        isFull || !isKnown ? new Count(subject) : new Rested(subject));
  }

  private void mark(Subject subject, boolean isFull) {
    SortedSet<String> streams =
        new TreeSet<>(node.full().getOrDefault(subject.group(), new TreeSet<>()));
    if (!(isFull ? streams.add(subject.stream()) : streams.remove(subject.stream()))) return;
    context
        .getLog()
        .warn(
            "the stream {} of {} is {} its limit of {}",
            subject.stream(),
            subject.group(),
            isFull ? "at" : "below",
            node.setup().maxBacklog());
    if (streams.isEmpty()) node.full().remove(subject.group());
    else node.full().put(subject.group(), streams);
  }
}
