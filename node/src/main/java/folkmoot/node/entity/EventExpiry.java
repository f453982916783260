package folkmoot.node.entity;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.entity.StoredEvent;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Deletes the events of a type that are old, and that all consumers have passed. It follows the
 * positions of its partition, and stops at the first event that must stay.
 */
final class EventExpiry implements Cleanup.Job {
  /** A consumer is named in an alert if it keeps an event for so much longer. */
  private static final long LAG_MILLIS = 15_000;

  private record Old(ScanRange.Item item, StreamEvent event, boolean isErasure) {
    String counter() {
      return StreamKeys.version(event.stream());
    }
  }

  private final Cleanup cleanup;
  private final String type;
  private final long keepMillis;

  /** The type has no event up to this key of a position. */
  private Optional<String> cursor = Optional.empty();

  /** The version of {@link EntityKeys#PAUSED}. A restore changes it, and brings positions back. */
  private long restoreVersion;

  EventExpiry(Cleanup cleanup, Duration keep) {
    this.cleanup = cleanup;
    this.type = cleanup.subject.type();
    this.keepMillis = keep.toMillis();
  }

  @Override
  public void begin(boolean isFresh) {
    cleanup.read(
        List.of(EntityKeys.PAUSED),
        isFresh,
        values -> {
          if (values.get(0).version() != restoreVersion) cursor = Optional.empty();
          restoreVersion = values.get(0).version();
          // Most passes find that the first event must stay.
          scan(new ScanRange(StreamKeys.POSITIONS, cursor, 1, 1));
        });
  }

  @Override
  public void reset() {
    cursor = Optional.empty();
    cleanup.node.lagging().remove(cleanup.subject);
  }

  private void scan(ScanRange positions) {
    cleanup.scan(
        positions.within(ScanRange.Bounds.NONE.with(ScanRange.Content.VALUES_AND_TARGETS)),
        false,
        this::onPage);
  }

  private long overdueMillis(StreamEvent event) {
    return cleanup.node.clock().wallMillis() - event.atMillis() - keepMillis;
  }

  private void onPage(ClientReply.Page page) {
    List<Old> old = new ArrayList<>();
    String last = StreamKeys.position(0);
    for (ScanRange.Item item : page.items()) {
      if (item.key().startsWith(StreamKeys.POSITIONS)) last = item.key();
      Optional<Old> own =
          item.key().startsWith(EventKeys.events(type))
              ? Stored.read(() -> decode(item))
              : Optional.empty();
      if (own.isPresent() && overdueMillis(own.get().event()) <= 0) {
        expire(old, () -> goOn(StreamKeys.position(own.get().event().position() - 1), false));
        return;
      }
      own.ifPresent(old::add);
    }
    String end = page.items().isEmpty() ? cursor.orElse(last) : last;
    expire(old, () -> goOn(end, page.more()));
  }

  private static Old decode(ScanRange.Item item) {
    StreamEvent event = StreamEvent.of(item);
    return new Old(item, event, StoredEvent.of(event).kind() == StoredEvent.Kind.ERASED);
  }

  private void goOn(String passed, boolean hasMore) {
    cursor = Optional.of(passed);
    if (hasMore) scan(cleanup.page(StreamKeys.POSITIONS, cursor));
    else cleanup.node.lagging().remove(cleanup.subject);
  }

  /** The key of the feed is read before the consumers, so a new one makes the deletion fail. */
  private void expire(List<Old> old, Runnable whenAllAreGone) {
    if (old.isEmpty()) {
      whenAllAreGone.run();
      return;
    }
    List<String> keys = new ArrayList<>(List.of(EventKeys.feed(type)));
    old.stream().filter(Old::isErasure).map(Old::counter).forEach(keys::add);

    cleanup.read(
        keys,
        true,
        values ->
            cleanup.scan(
                EventKeys.consumerScan(type),
                true,
                page -> {
                  if (!page.more()) delete(old, values.iterator(), page.items(), whenAllAreGone);
                }));
  }

  /** The values are that of the feed, and then the counter of each erased entity. */
  private void delete(
      List<Old> old,
      Iterator<EntityStore.Value> values,
      List<ScanRange.Item> consumers,
      Runnable whenAllAreGone) {
    Optional<ScanRange.Item> slowest =
        consumers.stream().min(Comparator.comparingLong(item -> Counters.decode(item.value())));
    List<Comparison> conditions =
        new ArrayList<>(cleanup.rule().requiresSameConsumers(type, values.next().version()));
    conditions.add(Cleanup.unchanged(EntityKeys.PAUSED, restoreVersion));
    List<Step> steps = new ArrayList<>();
    for (Old each : old) {
      if (slowest.isPresent()
          && cleanup.rule().isAwaited(each.event(), Counters.decode(slowest.get().value()))) {
        cleanup.write(conditions, steps, List.of(), () -> waitFor(slowest.get(), each.event()));
        return;
      }
      conditions.add(Cleanup.unchanged(each.item().key(), each.item().version()));
      steps.addAll(Cleanup.deletion(each.event()));
      if (each.isErasure() && Counters.decode(values.next().bytes()) == each.event().version()) {
        conditions.add(Counters.is(each.counter(), each.event().version()));
        steps.add(new Step.Delete(each.counter()));
      }
    }
    cleanup.write(conditions, steps, List.of(), whenAllAreGone);
  }

  private void waitFor(ScanRange.Item consumer, StreamEvent event) {
    cursor = Optional.of(StreamKeys.position(event.position() - 1));
    String name = consumer.key().substring(EventKeys.consumers(type).length());
    if (overdueMillis(event) <= LAG_MILLIS) cleanup.node.lagging().remove(cleanup.subject);
    else
      cleanup
          .node
          .lagging()
          .put(
              cleanup.subject,
              name
                  + " of "
                  + type
                  + " in "
                  + Keyspace.nameOf(cleanup.subject.group())
                  + " (it keeps old events from being deleted)");
  }
}
