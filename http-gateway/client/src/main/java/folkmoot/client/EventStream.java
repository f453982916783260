package folkmoot.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Calls one stream of events. Its versions begin at 1, and have no gaps. */
public final class EventStream {
  /** Lets an append succeed at any version. */
  public static final long ANY_VERSION = -1;

  private final Calls calls;
  private final Supplier<String> path;

  EventStream(Calls calls, Supplier<String> path) {
    this.calls = calls;
    this.path = path;
  }

  private Call events(String method, String body) {
    return Call.of(method, path.get() + "/events", body, Call.SERVICES);
  }

  /**
   * Appends all events or none, and returns the version of the last one. It fails with {@code
   * version_mismatch} unless the stream has the expected version, which is 0 before its first
   * event.
   */
  public CompletableFuture<Long> append(long expectedVersion, List<NewEvent> events) {
    return calls.ask(
        () ->
            events(
                "POST",
                Values.plain(
                    Map.of(
                        "expectedVersion",
                        expectedVersion == ANY_VERSION ? "any" : (Object) expectedVersion,
                        "events",
                        events.stream()
                            .map(
                                event ->
                                    Map.of(
                                        "type",
                                        event.type(),
                                        "data",
                                        calls.values().raw(event.data())))
                            .toList()))),
        response -> Fields.of(response.body()).number("version"));
  }

  /** Publishes the stored events from a version on, and completes. */
  public Flow.Publisher<StoredEvent> read(long from) {
    LongFunction<Call> page = first -> events("GET", "").withParameter("from", Math.max(1, first));
    return calls.publish(
        () ->
            calls.pages(
                () -> page.apply(from),
                "events",
                read -> Optional.of(read.number("next")).filter(next -> next > 0).map(page::apply)),
        this::event);
  }

  /** Publishes the stored events from a version on, and then each new one. */
  public Flow.Publisher<StoredEvent> subscribe(long from) {
    return calls.publish(
        () ->
            new EventFeed(
                calls.cluster(),
                path.get() + "/subscribe",
                Optional.of(Long.toString(Math.max(1, from))),
                Set.of("event")),
        event -> event(Fields.of(event.data())));
  }

  /** Deletes the events before a version. The stream keeps its version. */
  public CompletableFuture<Void> trim(long before) {
    return calls
        .deleteAll(() -> events("DELETE", "").withParameter("before", before))
        .thenApply(deleted -> null);
  }

  private StoredEvent event(Fields event) {
    return new StoredEvent(
        event.text("stream"),
        event.number("version"),
        event.number("position"),
        event.text("type"),
        calls.values().read(event.json("data"), JsonNode.class),
        Instant.ofEpochMilli(event.number("at")));
  }
}
