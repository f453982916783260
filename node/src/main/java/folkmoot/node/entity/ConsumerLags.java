package folkmoot.node.entity;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds out how far the consumers of a type are behind in one partition. It writes nothing. */
final class ConsumerLags implements Cleanup.Job {
  /** A consumer that has unread events, and has not advanced for so long, raises an alert. */
  static final Duration STALL = Duration.ofMinutes(3);

  /**
   * Describes one consumer.
   *
   * @param ageMillis of its oldest unread event, or 0
   */
  record Lag(String consumer, long ageMillis, boolean isStalled) {}

  /** Remembers what follows the position of a consumer, so that nothing is scanned twice. */
  private static final class Position {
    final long version;
    final long seenNanos;

    /** The type has no unread event up to this key of a position. */
    String passed;

    OptionalLong oldestUnreadMillis = OptionalLong.empty();

    Position(ScanRange.Item consumer, long seenNanos) {
      this.version = consumer.version();
      this.seenNanos = seenNanos;
      this.passed = StreamKeys.position(Counters.decode(consumer.value()));
    }
  }

  private final Cleanup cleanup;
  private final String type;
  private SortedMap<String, Position> positions = new TreeMap<>();

  ConsumerLags(Cleanup cleanup) {
    this.cleanup = cleanup;
    this.type = cleanup.subject.type();
  }

  @Override
  public void begin(boolean isFresh) {
    cleanup.scan(EventKeys.consumerScan(type), false, this::onConsumers);
  }

  @Override
  public void reset() {
    positions = new TreeMap<>();
    publish();
  }

  private void onConsumers(ClientReply.Page consumers) {
    SortedMap<String, Position> before = positions;
    positions = new TreeMap<>();
    for (ScanRange.Item item : consumers.items()) {
      String name = item.key().substring(EventKeys.consumers(type).length());
      Position known = before.get(name);
      boolean isSame = known != null && known.version == item.version();
      positions.put(name, isSame ? known : new Position(item, cleanup.node.clock().nanos()));
    }
    next(List.copyOf(positions.values()).iterator());
  }

  private void next(Iterator<Position> rest) {
    if (rest.hasNext()) find(rest.next(), 1, rest);
    else publish();
  }

  /** Most scans end at their first position. Messages and other types have positions, too. */
  private void find(Position position, int limit, Iterator<Position> rest) {
    ScanRange range =
        new ScanRange(StreamKeys.POSITIONS, Optional.of(position.passed), limit, 64 << 10);
    cleanup.scan(
        range.within(ScanRange.Bounds.NONE.with(ScanRange.Content.VALUES_AND_TARGETS)),
        false,
        page -> {
          note(position, page);
          if (position.oldestUnreadMillis.isEmpty() && page.more()) find(position, 256, rest);
          else next(rest);
        });
  }

  private void note(Position position, ClientReply.Page page) {
    position.oldestUnreadMillis = OptionalLong.empty();
    for (ScanRange.Item item : page.items()) {
      if (item.key().startsWith(StreamKeys.POSITIONS)) position.passed = item.key();
      Optional<StreamEvent> own =
          item.key().startsWith(EventKeys.events(type))
              ? Stored.read(() -> StreamEvent.of(item))
              : Optional.empty();
      if (own.isPresent()) {
        position.passed = StreamKeys.position(own.get().position() - 1);
        position.oldestUnreadMillis = OptionalLong.of(own.get().atMillis());
        return;
      }
    }
  }

  private void publish() {
    List<Lag> lags = new ArrayList<>();
    positions.forEach((name, position) -> lags.add(lagOf(name, position)));
    Map<EntityNode.TypeInGroup, List<Lag>> all = cleanup.node.consumers();
    List<Lag> before =
        lags.isEmpty() ? all.remove(cleanup.subject) : all.put(cleanup.subject, lags);
    if (!lags.equals(before == null ? List.of() : before)) cleanup.updateMeters();
  }

  private Lag lagOf(String name, Position position) {
    long now = cleanup.node.clock().wallMillis();
    long age = Math.max(0, now - position.oldestUnreadMillis.orElse(now));
    long unchangedNanos = cleanup.node.clock().nanos() - position.seenNanos;
    return new Lag(name, age, age > STALL.toMillis() && unchangedNanos > STALL.toNanos());
  }
}
