package folkmoot.pekko;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.EventStream;
import folkmoot.client.NewEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.persistence.AtomicWrite;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Splits the writes of one persistence id into appends. It never splits an atomic write that it
 * accepts.
 */
final class WriteBatch {
  private static final int MAX_EVENTS = 1000;

  /** The JSON around the events of an append, and around the data of each. */
  private static final int FRAME_BYTES = 64;

  private static final int EVENT_BYTES = 32;

  private record Append(long expectedVersion, List<NewEvent> events) {}

  private final EventCodec codec;
  private final long maxBytes;
  private final List<Append> appends = new ArrayList<>();
  private long bytesOfLast;

  WriteBatch(EventCodec codec, long maxBytes) {
    this.codec = codec;
    this.maxBytes = maxBytes - FRAME_BYTES;
  }

  /** Adds a write, and returns why it is rejected, if it is. */
  Optional<Exception> add(AtomicWrite write) {
    try {
      if (write.size() > MAX_EVENTS)
        throw new UnsupportedOperationException(
            "An atomic write has at most "
                + MAX_EVENTS
                + " events, and this one has "
                + write.size());
      List<NewEvent> events =
          CollectionConverters.asJava(write.payload()).stream().map(codec::encode).toList();
      long bytes =
          events.stream().mapToLong(event -> EVENT_BYTES + bytes((JsonNode) event.data())).sum();
      if (bytes > maxBytes)
        throw new IllegalArgumentException(
            "An atomic write has at most "
                + maxBytes
                + " bytes in JSON and base64, and this one has "
                + bytes);
      add(write.lowestSequenceNr(), events, bytes);
      return Optional.empty();
    } catch (Exception rejected) {
      // Serializers also throw checked exceptions.
      for (long number = write.lowestSequenceNr(); number <= write.highestSequenceNr(); number++)
        add(number, List.of(EventCodec.FILLER), EVENT_BYTES);
      return Optional.of(rejected);
    }
  }

  private void add(long firstNumber, List<NewEvent> events, long bytes) {
    Append last = appends.isEmpty() ? null : appends.getLast();
    if (last != null
        && last.expectedVersion() + last.events().size() + 1 == firstNumber
        && last.events().size() + events.size() <= MAX_EVENTS
        && bytesOfLast + bytes <= maxBytes) {
      last.events().addAll(events);
      bytesOfLast += bytes;
    } else {
      appends.add(new Append(firstNumber - 1, new ArrayList<>(events)));
      bytesOfLast = bytes;
    }
  }

  /** Returns at least the size of the JSON, without writing it. */
  private static long bytes(JsonNode json) {
    long bytes =
        json.isTextual()
            ? json.textValue()
                    .chars()
                    .map(each -> each < ' ' || each > '~' || each == '"' || each == '\\' ? 6 : 1)
                    .sum()
                + 2
            : 12;
    for (JsonNode child : json) bytes += bytes(child) + (json.isObject() ? 20 : 1);
    return bytes;
  }

  /** Returns the sequence number that its first event follows. */
  long after() {
    return appends.get(0).expectedVersion();
  }

  /** Appends in order, and ends at the first failure. */
  CompletableFuture<Long> appendTo(EventStream stream) {
    CompletableFuture<Long> all = CompletableFuture.completedFuture(0L);
    for (Append append : appends)
      all = all.thenCompose(before -> append(stream, append.expectedVersion(), append.events()));
    return all;
  }

  /** Does the same after a lower version, and gives fillers to the numbers that have no event. */
  CompletableFuture<Long> appendOverGaps(EventStream stream, long version) {
    CompletableFuture<Long> all = CompletableFuture.completedFuture(version);
    for (Append append : appends)
      all =
          all.thenCompose(
              before -> appendOverGap(stream, before, append.expectedVersion(), append.events()));
    return all;
  }

  private static CompletableFuture<Long> append(
      EventStream stream, long after, List<NewEvent> events) {
    return Admission.awaiting(() -> stream.appendUnique(after, events));
  }

  /** Appends events after a number, to a stream whose version may be lower. */
  static CompletableFuture<Long> appendOverGap(
      EventStream stream, long version, long after, List<NewEvent> events) {
    if (version >= after) return append(stream, after, events);
    if (version == 0) return Admission.awaiting(() -> stream.beginAt(after + 1, events));
    return append(
            stream,
            version,
            Collections.nCopies((int) Math.min(MAX_EVENTS, after - version), EventCodec.FILLER))
        .thenCompose(filled -> appendOverGap(stream, filled, after, events));
  }
}
