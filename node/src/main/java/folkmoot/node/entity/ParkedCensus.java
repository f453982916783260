package folkmoot.node.entity;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Parked;
import folkmoot.protocol.entity.ParkingRule;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Counts the parked commands of one partition by their entities, and names the entities that have
 * too many. It counts again and again, and stops when the whole queue is below the limit.
 */
final class ParkedCensus {
  sealed interface Command {}

  private record Scanned(Optional<ClientReply.Page> page) implements Command {}

  private enum Tick implements Command {
    SCAN,
    ANNOUNCE
  }

  /** A node forgets an entity that has not been named for so long. */
  static final Duration VALID = Duration.ofSeconds(10);

  private static final Duration BETWEEN_ANNOUNCEMENTS = Duration.ofSeconds(2);
  private static final long LEAST_REST_MILLIS = 2000;
  private static final long MOST_REST_MILLIS = 60_000;
  private static final long REST_MILLIS_PER_PAGE = 50;

  /**
   * Beyond so many entities, a count may be too low by a thousandth of the queue (Misra and Gries:
   * <i>Finding Repeated Elements</i>, 1982).
   */
  private static final int MOST_COUNTS = 1000;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final EntityNode node;
  private final String group;
  private final Consumer<WakeUp.Overfull> announce;
  private final Map<EntityId, Long> counts = new LinkedHashMap<>();
  private Optional<String> after = Optional.empty();
  private long total;
  private int pages;
  private List<EntityId> overfull = List.of();

  private ParkedCensus(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      EntityNode node,
      String group,
      Consumer<WakeUp.Overfull> announce) {
    this.context = context;
    context.setLoggerName(ParkedCensus.class);
    this.timers = timers;
    this.node = node;
    this.group = group;
    this.announce = announce;
  }

  static Behavior<Command> create(
      EntityNode node, String group, Consumer<WakeUp.Overfull> announce) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          ParkedCensus census = new ParkedCensus(context, timers, node, group, announce);
          timers.startTimerWithFixedDelay(Tick.ANNOUNCE, BETWEEN_ANNOUNCEMENTS);
          census.scan();
          return Behaviors.receiveMessage(command ->
              switch (command) {
                case Tick.SCAN -> census.scan();
                case Tick.ANNOUNCE -> census.announce();
                case Scanned scanned ->
                    scanned.page().map(census::onPage).orElseGet(census::onFailure);
              });
        }));
  }

  private Behavior<Command> scan() {
    ActorRef<Command> self = context.getSelf();
    ScanRange range = new ScanRange(StreamKeys.events(EntityKeys.PARKED), after, 4096, 128 << 10);
    node.store().scan(group, range, true, page -> self.tell(new Scanned(page)));
    return Behaviors.same();
  }

  private Behavior<Command> onFailure() {
    if (node.keyspace(group).isEmpty()) return Behaviors.stopped();
    timers.startSingleTimer(Tick.SCAN, Duration.ofMillis(LEAST_REST_MILLIS));
    return Behaviors.same();
  }

  private Behavior<Command> onPage(ClientReply.Page page) {
    for (ScanRange.Item item : page.items())
      Stored.read(() -> Parked.decode(StreamEvent.of(item).data()).message().to())
          .ifPresent(this::count);
    pages++;
    if (!page.more()) return onCounted();
    after = Optional.of(page.items().getLast().key());
    return scan();
  }

  private void count(EntityId entity) {
    total++;
    counts.merge(entity, 1L, Long::sum);
    if (counts.size() <= MOST_COUNTS) return;
    counts.replaceAll((_, count) -> count - 1);
    counts.values().removeIf(count -> count == 0);
  }

  private Behavior<Command> onCounted() {
    int limit = node.setup().maxBacklog();
    ParkingRule rule = node.setup().rules().parking();
    counts.values().removeIf(count -> !rule.isOverfull(count, total, limit));
    replace(List.copyOf(counts.keySet()));
    if (total < limit) return Behaviors.stopped();
    long restMillis = Math.clamp(pages * REST_MILLIS_PER_PAGE, LEAST_REST_MILLIS, MOST_REST_MILLIS);
    timers.startSingleTimer(Tick.SCAN, Duration.ofMillis(restMillis));
    counts.clear();
    after = Optional.empty();
    total = 0;
    pages = 0;
    return Behaviors.same();
  }

  private void replace(List<EntityId> now) {
    for (EntityId entity : overfull) if (!now.contains(entity)) tellChange(entity, false);
    for (EntityId entity : now) if (!overfull.contains(entity)) tellChange(entity, true);
    overfull = now;
  }

  private void tellChange(EntityId entity, boolean isOverfull) {
    context
        .getLog()
        .warn(
            "the entity {} in {} is {} its limit of {} parked commands",
            entity,
            group,
            isOverfull ? "at" : "below",
            node.setup().maxBacklog());
    announce.accept(new WakeUp.Overfull(entity, isOverfull));
  }

  private Behavior<Command> announce() {
    overfull.forEach(entity -> announce.accept(new WakeUp.Overfull(entity, true)));
    return Behaviors.same();
  }
}
