package folkmoot.client;

import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Asks an entity through the HTTP API. */
record RemoteEntity<C, S, R>(Calls calls, String keyspace, EntityType<C, S, R> type, String id)
    implements EntityRef<C, S, R> {
  /** Nobody repeats a key of the client's own after the call has ended. */
  private static final int REMEMBER_OWN_KEY_MILLIS = 60_000;

  @Override
  public CompletableFuture<R> ask(C command) {
    return run(command, call -> call.withParameter("remember", REMEMBER_OWN_KEY_MILLIS));
  }

  @Override
  public CompletableFuture<R> ask(C command, String idempotencyKey) {
    return run(command, call -> call.withHeader(Call.KEY_HEADER, idempotencyKey));
  }

  private CompletableFuture<R> run(C command, UnaryOperator<Call> keyed) {
    String name = command.getClass().getSimpleName();
    return calls.ask(
        () ->
            keyed.apply(
                call("POST", "/" + Text.escaped(name), EntityValues.command(type, command))),
        response -> EntityValues.reply(type, Fields.of(response.body())));
  }

  @Override
  public CompletableFuture<Optional<S>> state(Consistency level) {
    return calls.find(
        () -> level.addTo(call("GET", "", "")), found -> EntityValues.state(type, found));
  }

  @Override
  public CompletableFuture<S> await(Predicate<? super S> condition, Duration timeout) {
    StateWait<S> wait = new StateWait<>(calls, type, () -> call("GET", "", ""), condition);
    calls.cluster().sharedWatch(watchPath(keyspace, type)).add(id, wait);
    return wait.within(timeout);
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
