package folkmoot.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.RetryRule;
import folkmoot.client.transport.TypeVersions;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.SealedTypes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Asks an entity through the HTTP API. */
record RemoteEntity<C, S, R>(Calls calls, String keyspace, EntityType<C, S, R> type, String id)
    implements EntityRef<C, S, R> {
  /** Nobody repeats a key of the client's own after the call has ended. */
  private static final int REMEMBER_OWN_KEY_MILLIS = 60_000;

  @Override
  public CompletableFuture<R> ask(C command) {
    String name = SealedTypes.nameOf(command);
    return calls.bundled(
        keyspace,
        () ->
            new Bundle.Item(
                Bundle.Verb.COMMAND,
                type.name() + '|' + id + '|' + name,
                EntityValues.command(type, command).getBytes(UTF_8),
                Bundle.Item.ALWAYS,
                0),
        new BundledCall.Form<>(
            this::reply,
            (plain, item) ->
                plain.ask(
                    () ->
                        command(name, new String(item.value(), UTF_8))
                            .withParameter("remember", REMEMBER_OWN_KEY_MILLIS),
                    response -> reply(response.body())),
            version()));
  }

  @Override
  public CompletableFuture<R> ask(C command, String idempotencyKey) {
    return ask(command, call -> call.withHeader(RetryRule.KEY_HEADER, idempotencyKey));
  }

  @Override
  public CompletableFuture<R> ask(C command, String idempotencyKey, Duration remember) {
    return ask(
        command,
        call ->
            call.withHeader(RetryRule.KEY_HEADER, idempotencyKey)
                .withParameter("remember", TimeUnit.MILLISECONDS.convert(remember)));
  }

  /** Runs a command that must not be a part of a bundle. */
  CompletableFuture<R> askAlone(C command) {
    return ask(command, call -> call.withParameter("remember", REMEMBER_OWN_KEY_MILLIS));
  }

  private CompletableFuture<R> ask(C command, UnaryOperator<Call> options) {
    String name = SealedTypes.nameOf(command);
    return calls.ask(
        () -> options.apply(command(name, EntityValues.command(type, command))),
        response -> reply(response.body()));
  }

  private Call command(String name, String json) {
    return call("POST", "/" + Text.escaped(name), json).withHeader(TypeVersions.HEADER, version());
  }

  private String version() {
    return TypeVersions.entry(type.name(), type.version(), type.compatibleWith());
  }

  private R reply(String json) {
    return EntityValues.reply(type, Fields.of(json));
  }

  private R reply(Bundle.Result result) {
    try {
      return reply(new String(result.body(), UTF_8));
    } catch (FolkmootException unreadable) {
      throw unreadable.withUnknownOutcome();
    }
  }

  @Override
  public CompletableFuture<Optional<S>> state(Consistency level) {
    return calls.find(
        () -> level.addTo(call("GET", "", "")), found -> EntityValues.state(type, found, id, ""));
  }

  @Override
  public CompletableFuture<S> await(Predicate<? super S> condition, Duration timeout) {
    Optional<FolkmootException> refusal = calls.cluster().refusalOf(0);
    if (refusal.isPresent()) return CompletableFuture.failedFuture(refusal.get());
    StateWait<S> wait = new StateWait<>(calls, type, id, () -> call("GET", "", ""), condition);
    calls.cluster().sharedWatch(watchPath(keyspace, type)).add(id, wait);
    return wait.within(timeout);
  }

  @Override
  public Flow.Publisher<EntityEvent> events(long after) {
    return calls.publish(
        () -> calls.pages(() -> eventsAfter(after), "events", this::following),
        event -> ReceivedEvent.of(type, event));
  }

  private Call eventsAfter(long number) {
    return call("GET", "/events?limit=1000&after=" + number, "");
  }

  private Optional<Call> following(Fields page) {
    if (!page.flag("more")) return Optional.empty();
    List<Fields> events = page.objects("events");
    return Optional.of(eventsAfter(events.getLast().requiredNumber("number")));
  }

  static String watchPath(String keyspace, EntityType<?, ?, ?> type) {
    return "/v1/keyspaces/" + Text.escaped(keyspace) + "/watch?entityType=" + type.name();
  }

  private Call call(String method, String suffix, String body) {
    return Call.of(
        method,
        "/v1/keyspaces/"
            + Text.escaped(keyspace)
            + "/entities/"
            + type.name()
            + "/"
            + Text.escaped(id)
            + suffix,
        body,
        Optional.of(new Call.Place(keyspace, Optional.of(type.name() + "|" + id))));
  }
}
