package folkmoot.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.Repeat;
import folkmoot.client.transport.Response;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Calls one stream of events. Its versions have no gaps, and usually begin at 1. */
public final class EventStream {
  /** Lets an append succeed at any version. */
  public static final long ANY_VERSION = -1;

  private static final String EXPECTED = "expectedVersion";
  private static final int PAGE_EVENTS = 256;
  private static final int MAX_BUNDLED_NAME_BYTES = 200;
  static final long BEYOND_ALL = 999_999_999_999_999_999L;

  /** A repetition gets these if its first attempt was applied and is not remembered. */
  private static final Set<String> MAY_BE_STORED =
      Set.of("version_mismatch", "idempotency_key_forgotten");

  private final Calls calls;
  private final Supplier<String> path;
  private final Optional<Call.Place> place;

  private final boolean skipsGaps;

  EventStream(Calls calls, Supplier<String> path, Optional<Call.Place> place) {
    this(calls, path, place, false);
  }

  private EventStream(
      Calls calls, Supplier<String> path, Optional<Call.Place> place, boolean skipsGaps) {
    this.skipsGaps = skipsGaps;
    this.place = place;
    this.calls = calls;
    this.path = path;
  }

  /**
   * Returns this stream so that a read or a subscription fails with {@code compacted} if events
   * that it wants are deleted, which is the default. One that begins at version 1 or lower begins
   * at the oldest event.
   */
  public EventStream withoutGaps() {
    return new EventStream(calls, path, place, false);
  }

  /** Returns this stream so that a read or a subscription passes over deleted events. */
  public EventStream withGaps() {
    return new EventStream(calls, path, place, true);
  }

  private Call eventsFrom(long version, int limit) {
    Call read =
        events("GET", "").withParameter("from", Math.max(1, version)).withParameter("limit", limit);
    return skipsGaps ? read.withParameter("gaps", "skip") : read;
  }

  private String pathInKeyspace(String feature) {
    if (place.equals(Call.SERVICES))
      throw FolkmootException.refused(
          "not_offered", feature + " needs a keyspace of streams, and default is none", null);
    return path.get();
  }

  private Call events(String method, String body) {
    return Call.of(method, path.get() + "/events", body, place);
  }

  /**
   * Appends all events or none, and returns the version of the last one. It fails with {@code
   * version_mismatch} unless the stream has the expected version, which is 0 before its first
   * event.
   */
  public CompletableFuture<Long> append(long expectedVersion, List<NewEvent> events) {
    return append(expectedVersion, events, WriteOptions.NONE);
  }

  /**
   * Does the same with options, such as an {@linkplain WriteOptions#idempotencyKey idempotency
   * key}.
   */
  public CompletableFuture<Long> append(
      long expectedVersion, List<NewEvent> events, WriteOptions options) {
    Supplier<String> body =
        () ->
            body(
                EXPECTED,
                expectedVersion == ANY_VERSION ? "any" : (Object) expectedVersion,
                events);
    return options.isEmpty()
        ? append(body, (alone, call) -> alone.ask(call, EventStream::versionIn))
        : calls.ask(() -> options.addTo(events("POST", body.get())), EventStream::versionIn);
  }

  /** Appends in a bundle if it can, and else by {@code alone}. */
  private CompletableFuture<Long> append(
      Supplier<String> body, BiFunction<Calls, Supplier<Call>, CompletableFuture<Long>> alone) {
    Call.Place of = place.orElseThrow();
    if (of.key().filter(id -> id.getBytes(UTF_8).length <= MAX_BUNDLED_NAME_BYTES).isEmpty())
      return alone.apply(calls, () -> events("POST", body.get()));
    return calls.bundled(
        of.keyspace(),
        () ->
            new Bundle.Item(
                Bundle.Verb.APPEND,
                of.key().get(),
                body.get().getBytes(UTF_8),
                Bundle.Item.ALWAYS,
                0),
        new BundledCall.Form<>(
            Bundle.Result::number,
            (plain, item) ->
                alone.apply(plain, () -> events("POST", new String(item.value(), UTF_8)))));
  }

  /**
   * Does the same for events that no other call can append, since one of them has a unique id in
   * its data. It does not depend on the nodes remembering the call: if they do not, the client
   * looks for its events in the stream after a lost answer. If it does not find them, the outcome
   * is unknown.
   */
  public CompletableFuture<Long> appendUnique(long expectedVersion, List<NewEvent> events) {
    if (expectedVersion == ANY_VERSION) return append(expectedVersion, events);
    return appendUnique(() -> body(EXPECTED, expectedVersion, events), expectedVersion, events);
  }

  /**
   * Does the same as {@link #appendUnique} for the first events of a stream, which begin at this
   * version. It fails with {@code version_mismatch} if the stream has ever had an event.
   */
  public CompletableFuture<Long> beginAt(long firstVersion, List<NewEvent> events) {
    return appendUnique(() -> body("firstVersion", firstVersion, events), firstVersion - 1, events);
  }

  private CompletableFuture<Long> appendUnique(
      Supplier<String> body, long after, List<NewEvent> events) {
    CompletableFuture<Long> appended =
        append(
            body,
            (alone, call) ->
                alone.ask(() -> call.get().repeated(Repeat.FREELY), EventStream::versionIn));
    return Calls.cancelling(
        appended,
        appended.exceptionallyCompose(failure ->
            Calls.cause(failure) instanceof FolkmootException refusal
                    && MAY_BE_STORED.contains(refusal.code())
                    && refusal.outcome() == FolkmootException.Outcome.UNKNOWN
                ? find(after, events, refusal)
                : CompletableFuture.failedFuture(failure)));
  }

  /** Returns the version of the last event, if the stream has these events after a version. */
  private CompletableFuture<Long> find(
      long after, List<NewEvent> events, FolkmootException unknown) {
    if (events.isEmpty()) return CompletableFuture.completedFuture(after);
    return calls
        .ask(
            () ->
                events("GET", "")
                    .withParameter("from", after + 1)
                    .withParameter("limit", Math.min(events.size(), PAGE_EVENTS)),
            response -> Fields.of(response.body()).objects("events"))
        .handle((stored, failure) -> {
          if (failure != null || stored.isEmpty() || stored.get(0).number("version") != after + 1)
            throw unknown;
          for (int at = 0; at < stored.size(); at++)
            if (!isSame(stored.get(at), events.get(at))) throw unknown;
          return stored.size();
        })
        .thenCompose(found -> find(after + found, events.subList(found, events.size()), unknown));
  }

  private boolean isSame(Fields stored, NewEvent event) {
    Values values = calls.values();
    return stored.text("type").equals(event.type())
        && values
            .read(stored.json("data"), JsonNode.class)
            .equals(values.read(values.write(event.data()), JsonNode.class));
  }

  private String body(String field, Object version, List<NewEvent> events) {
    return Values.plain(
        Map.of(
            field,
            version,
            "events",
            events.stream()
                .map(
                    event -> Map.of("type", event.type(), "data", calls.values().raw(event.data())))
                .toList()));
  }

  private static long versionIn(Response response) {
    return Fields.of(response.body()).requiredNumber("version");
  }

  /** Returns the number of events that the stream has ever had. */
  public CompletableFuture<Long> version() {
    return calls.ask(
        () -> events("GET", "").withParameter("from", BEYOND_ALL), EventStream::versionIn);
  }

  /** Returns stored events from a version on: at most so many, and fewer if they exceed 1 MiB. */
  public CompletableFuture<List<StoredEvent>> page(long from, int limit) {
    return calls.read(
        () -> eventsFrom(from, limit),
        page ->
            page.objects("events").stream()
                .map(event -> event(event, "", calls.values()))
                .toList());
  }

  /** Publishes the stored events from a version on, and completes. */
  public Flow.Publisher<StoredEvent> read(long from) {
    return calls.publish(
        () ->
            calls.pages(
                () -> eventsFrom(from, PAGE_EVENTS),
                "events",
                page ->
                    Optional.of(page.number("next"))
                        .filter(next -> next > 0)
                        .map(next -> eventsFrom(next, PAGE_EVENTS))),
        event -> event(event, "", calls.values()));
  }

  /** Publishes the stored events from a version on, and then each new one. */
  public Flow.Publisher<StoredEvent> subscribe(long from) {
    return calls.publish(
        () ->
            calls.feed(
                path.get() + "/subscribe" + (skipsGaps ? "?gaps=skip" : ""),
                Optional.of(Long.toString(Math.max(1, from))),
                Set.of("event")),
        event -> event(Fields.of(event.data()), event.id(), calls.values()));
  }

  /** Deletes the events before a version. The stream keeps its version. */
  public CompletableFuture<Void> trim(long before) {
    CompletableFuture<Long> deletion =
        calls.deleteAll(() -> events("DELETE", "").withParameter("before", before));
    return Calls.cancelling(deletion, deletion.thenApply(deleted -> null));
  }

  /**
   * Removes the events, the keys and the name of a stream in a keyspace of streams. All writes to
   * it then fail with {@code stream_erased}, until ten minutes after the end. Call it again if it
   * fails.
   */
  public CompletableFuture<Void> erase() {
    CompletableFuture<Long> deletion =
        calls.deleteAll(() ->
            Call.of("DELETE", pathInKeyspace("An erasure"), "", place).repeated(Repeat.FREELY));
    return Calls.cancelling(deletion, deletion.thenApply(deleted -> null));
  }

  /** Tells whether the stream refuses writes because of its {@linkplain #erase erasure}. */
  public CompletableFuture<Boolean> isErased() {
    return calls.ask(
        () -> events("GET", "").withParameter("from", BEYOND_ALL),
        response -> Fields.of(response.body()).flag("erased"));
  }

  private Call ofKey(String method, String key, String body) {
    return Call.of(
        method, pathInKeyspace("A key at a stream") + "/keys/" + Text.escaped(key), body, place);
  }

  /** Reads a key that is kept at this stream. Only keyspaces of streams have such keys. */
  public <T> CompletableFuture<Optional<Versioned<T>>> get(String key, Class<T> type) {
    return get(key, ValueType.of(type));
  }

  public <T> CompletableFuture<Optional<Versioned<T>>> get(String key, TypeReference<T> type) {
    return get(key, ValueType.of(type));
  }

  private <T> CompletableFuture<Optional<Versioned<T>>> get(String key, ValueType<T> type) {
    return calls.find(() -> ofKey("GET", key, ""), found -> calls.values().versioned(found, type));
  }

  /** Sets a key at this stream, and returns its version. */
  public CompletableFuture<Long> put(String key, Object value, WriteOptions options) {
    return calls.ask(
        () -> options.addTo(ofKey("PUT", key, calls.values().write(value))),
        KeyspaceClient::version);
  }

  /** Deletes a key at this stream, and returns false if it did not exist. */
  public CompletableFuture<Boolean> delete(String key, WriteOptions options) {
    return calls.toUser(calls.run(() -> options.addTo(ofKey("DELETE", key, ""))), Response::isOk);
  }

  /** A failure names the stream, and the id that a subscription has, or else the version. */
  static StoredEvent event(Fields event, String id, Values values) {
    return new StoredEvent(
        event.text("stream"),
        event.number("version"),
        event.number("position"),
        event.text("type"),
        values.read(
            event.json("data"),
            ValueType.of(JsonNode.class),
            event.text("stream"),
            id.isEmpty() ? event.json("version") : id),
        Instant.ofEpochMilli(event.number("at")));
  }
}
