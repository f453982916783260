package folkmoot.gateway.routes.services;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.EventStream;
import folkmoot.gateway.services.EventPage;
import folkmoot.gateway.services.StreamSubscription;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.stream.SkippedRange;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.TrimMarks;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;

/** Writes the events that one subscriber wants, and tells it how far it is. */
final class EventSelection {
  /**
   * Holds what the subscriber has asked for.
   *
   * @param stream empty for all streams
   * @param types empty for all types
   * @param follows false if it ends after the events that existed at the beginning
   */
  record Wish(
      Optional<String> stream,
      SortedSet<String> types,
      StreamFilter filter,
      boolean follows,
      RefusedGaps refused) {}

  private final Wish wish;
  private final Counter sentEvents;

  /** The number of the last event that was passed. */
  private long passed;

  /** The number of the last event that existed at the beginning. */
  private long lastAtStart;

  /** A split has given some of the numbers up to this one to other partitions. */
  private final long lastInherited;

  /** It has turned out to wait after the position of a lost event. */
  private boolean isLost;

  /** It has missed an event that it wants. */
  private boolean isCompacted;

  /** A number was missing. The mark of its event may lie behind {@link #lastAtStart}. */
  private boolean hasPassedGap;

  private boolean hasCaughtUp;

  EventSelection(Wish wish, long lastInherited, Counter sentEvents) {
    this.wish = wish;
    this.lastInherited = lastInherited;
    this.sentEvents = sentEvents;
  }

  Wish wish() {
    return wish;
  }

  /** A subscriber with a lost position connects again, and is then refused. */
  Optional<String> reasonToEnd() {
    if (isCompacted) return Optional.of(ServiceEvents.ALREADY_ENDED);
    if (isLost) return Optional.of("unavailable");
    boolean mayMeetMark = wish.refused() == RefusedGaps.TRIMS && hasPassedGap && !hasCaughtUp;
    return hasAllEvents() && !mayMeetMark ? Optional.of("complete") : Optional.empty();
  }

  private boolean hasAllEvents() {
    return !wish.follows() && passed >= lastAtStart;
  }

  /** Returns the number from which to go on, if a first page shows that events were missed. */
  OptionalLong oldest(EventPage first, long after, long last) {
    long next = first.events().isEmpty() ? first.end() + 1 : numberOf(first.events().getFirst());
    if (first.end() == 0) next = last + 1;
    boolean misses = wish.stream().isPresent() ? next > after + 1 : hasMarkBefore(next, first);
    return misses ? OptionalLong.of(next) : OptionalLong.empty();
  }

  /**
   * Returns the first event.
   *
   * @param since is told to the subscriber, which passes it when it connects again; 0 for none
   */
  ByteString begin(long after, long last, long since) {
    passed = after;
    lastAtStart = last;
    JsonWriter first = progress(after >= last);
    if (since > 0) first.field("since", since);
    return EventStream.written(
        Long.toString(after),
        "progress",
        after > last ? first.field("ahead", true).field("last", last) : first);
  }

  ByteString written(StreamSubscription.Batch batch) {
    isLost |= batch.skipped().stream().anyMatch(range -> range.isLost(passed));
    if (isLost) return EventStream.written("", "progress", progress(false));
    if (batch.events().isEmpty() || hasAllEvents()) return withoutEvents(batch);
    ByteStringBuilder all = ByteString.createBuilder();
    boolean wantsLast = false;
    for (StreamEvent event : batch.events()) {
      long number = numberOf(event);
      if (misses(number, batch)) return all.append(compacted(number)).result();
      if (followsDeleted(number, batch))
        all.append(EventStream.written("", "progress", progress(false).field("oldest", number)));
      hasPassedGap |= number > passed + 1;
      passed = number;
      wantsLast = wants(event);
      if (!wantsLast) continue;
      all.append(EventStream.written(Long.toString(number), "event", StreamRoute.written(event)));
      sentEvents.add(1);
    }
    long next = batch.page().end() + 1;
    if (hasMarkBefore(next, batch.page())) return all.append(compacted(next)).result();
    if (!wantsLast || (batch.isCaughtUp() && !hasCaughtUp))
      all.append(
          EventStream.written(Long.toString(passed), "progress", progress(batch.isCaughtUp())));
    return all.result();
  }

  private ByteString withoutEvents(StreamSubscription.Batch batch) {
    long end = Math.max(batch.page().end(), batch.isCaughtUp() ? lastAtStart : 0);
    if (misses(end + 1, batch)) return compacted(end + 1);
    JsonWriter progress = progress(batch.isCaughtUp());
    if (batch.isCaughtUp() && passed < end && !hasAllEvents()) {
      if (followsDeleted(end + 1, batch)) progress.field("oldest", end + 1);
      passed = end;
    }
    return EventStream.written("", "progress", progress);
  }

  private long numberOf(StreamEvent event) {
    return wish.stream().isPresent() ? event.version() : event.position();
  }

  /** A subscriber that has passed nothing begins at the oldest event. */
  private boolean misses(long next, StreamSubscription.Batch batch) {
    return hasMarkBefore(next, batch.page())
        || (wish.refused() == RefusedGaps.ANY && passed > 0 && followsDeleted(next, batch));
  }

  private boolean hasMarkBefore(long next, EventPage page) {
    return wish.refused() != RefusedGaps.NONE
        && page.marks().stream().anyMatch(mark -> mark.position() < next && wants(mark));
  }

  private ByteString compacted(long oldest) {
    isCompacted = true;
    return EventStream.written("", "compacted", RefusedGaps.refusal(oldest));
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
    if (!wish.filter().wantsStream(event.stream())) return false;
    return event.type().equals(TrimMarks.ANY_TYPE)
        || ((wish.types().isEmpty() || wish.types().contains(event.type()))
            && wish.filter().wantsTags(event.data()));
  }
}
