package folkmoot.gateway.routes.services;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.EventStream;
import folkmoot.gateway.services.StreamSubscription;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.stream.SkippedRange;
import folkmoot.protocol.stream.StreamEvent;
import java.util.Optional;
import java.util.SortedSet;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;

/** Writes the events that one subscriber wants, and tells it how far it is. */
final class EventSelection {
  private final Optional<String> stream;
  private final SortedSet<String> types;
  private final StreamFilter filter;
  private final Counter sentEvents;

  /** False if it ends after the events that existed at the beginning. */
  private final boolean follows;

  /** The number of the last event that was passed. */
  private long passed;

  /** The number of the last event that existed at the beginning. */
  private long lastAtStart;

  /** A split has given some of the numbers up to this one to other partitions. */
  private final long lastInherited;

  /** It has turned out to wait after the position of a lost event. */
  private boolean isLost;

  private boolean hasCaughtUp;

  /** No stream stands for all streams, and no type for all types. */
  EventSelection(
      Optional<String> stream,
      SortedSet<String> types,
      StreamFilter filter,
      long lastInherited,
      boolean follows,
      Counter sentEvents) {
    this.sentEvents = sentEvents;
    this.filter = filter;
    this.lastInherited = lastInherited;
    this.follows = follows;
    this.stream = stream;
    this.types = types;
  }

  Optional<String> stream() {
    return stream;
  }

  boolean follows() {
    return follows;
  }

  /** A subscriber with a lost position connects again, and is then refused. */
  Optional<String> reasonToEnd() {
    if (isLost) return Optional.of("unavailable");
    return !follows && passed >= lastAtStart ? Optional.of("complete") : Optional.empty();
  }

  ByteString begin(long after, long last) {
    passed = after;
    lastAtStart = last;
    JsonWriter first = progress(after >= last);
    return EventStream.written(
        Long.toString(after),
        "progress",
        after > last ? first.field("ahead", true).field("last", last) : first);
  }

  ByteString written(StreamSubscription.Batch batch) {
    isLost |= batch.skipped().stream().anyMatch(range -> range.isLost(passed));
    if (isLost) return EventStream.written("", "progress", progress(false));
    if (batch.events().isEmpty()) {
      JsonWriter progress = progress(batch.isCaughtUp());
      if (batch.isCaughtUp() && passed < lastAtStart) {
        if (followsDeleted(lastAtStart + 1, batch)) progress.field("oldest", lastAtStart + 1);
        passed = lastAtStart;
      }
      return EventStream.written("", "progress", progress);
    }
    ByteStringBuilder all = ByteString.createBuilder();
    boolean wantsLast = false;
    for (StreamEvent event : batch.events()) {
      long number = stream.isPresent() ? event.version() : event.position();
      if (followsDeleted(number, batch))
        all.append(EventStream.written("", "progress", progress(false).field("oldest", number)));
      passed = number;
      wantsLast = wants(event);
      if (!wantsLast) continue;
      all.append(EventStream.written(Long.toString(number), "event", StreamRoute.written(event)));
      sentEvents.add(1);
    }
    if (!wantsLast || (batch.isCaughtUp() && !hasCaughtUp))
      all.append(
          EventStream.written(Long.toString(passed), "progress", progress(batch.isCaughtUp())));
    return all.result();
  }

  private boolean followsDeleted(long number, StreamSubscription.Batch batch) {
    long before = Math.max(passed, lastInherited);
    return number > before + 1 && !batch.skipped().contains(new SkippedRange(before, number - 1));
  }

  private JsonWriter progress(boolean isCaughtUp) {
    hasCaughtUp = isCaughtUp;
    return new JsonWriter(60).field("caughtUp", isCaughtUp);
  }

  private boolean wants(StreamEvent event) {
    return (types.isEmpty() || types.contains(event.type())) && filter.wants(event);
  }
}
