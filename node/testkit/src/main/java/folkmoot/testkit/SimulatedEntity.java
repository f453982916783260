package folkmoot.testkit;

import folkmoot.client.Clients;
import folkmoot.client.Consistency;
import folkmoot.client.FolkmootException;
import folkmoot.client.transport.Response;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.SealedTypes;
import folkmoot.node.simulation.ScriptedEntities;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.Repairs;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** An entity of an {@link EntityCluster}. Its futures complete while that cluster runs. */
record SimulatedEntity<C, S, R>(ScriptedEntities cluster, EntityType<C, S, R> type, EntityId id)
    implements EntityRef<C, S, R> {
  @Override
  public CompletableFuture<R> ask(C command) {
    return ask(command, Optional.empty(), EntityLimits.LEAST_REMEMBER_MILLIS);
  }

  @Override
  public CompletableFuture<R> ask(C command, String idempotencyKey) {
    return ask(command, Optional.of(idempotencyKey), EntityLimits.USUAL_REMEMBER_MILLIS);
  }

  @Override
  public CompletableFuture<R> ask(C command, String idempotencyKey, Duration remember) {
    return ask(command, Optional.of(idempotencyKey), TimeUnit.MILLISECONDS.convert(remember));
  }

  private CompletableFuture<R> ask(
      C command, Optional<String> idempotencyKey, long rememberMillis) {
    CompletableFuture<R> reply = new CompletableFuture<>();
    try {
      idempotencyKey.ifPresent(Clients::checkIdempotencyKey);
      byte[] body = Clients.command(type, command).getBytes(StandardCharsets.UTF_8);
      Consumer<Response> onAnswer =
          answer -> complete(reply, answer, () -> Clients.reply(type, answer));
      if (body.length <= EntityLimits.MESSAGE_BYTES)
        cluster.ask(
            id,
            SealedTypes.nameOf(command),
            body,
            idempotencyKey,
            rememberMillis,
            Optional.of(new Operation.Ask.Caller(type.version(), type.compatibleWith())),
            onAnswer);
      else
        onAnswer.accept(
            new Response(
                413,
                Map.of(),
                "{\"error\":\"Command too large: at most "
                    + EntityLimits.MESSAGE_BYTES
                    + " bytes\",\"code\":\"too_large\"}"));
    } catch (FolkmootException unfit) {
      reply.completeExceptionally(unfit);
    }
    return reply;
  }

  /** There are no sessions here, so all levels but {@code EVENTUAL} are linearizable. */
  @Override
  public CompletableFuture<Optional<S>> state(Consistency level) {
    CompletableFuture<Optional<S>> state = new CompletableFuture<>();
    cluster.read(
        id,
        level.equals(Consistency.EVENTUAL) ? ReadLevel.EVENTUAL : ReadLevel.STRONG,
        answer -> {
          if (!answer.isOk() && Clients.failure(answer).code().equals("entity_not_found"))
            state.complete(Optional.empty());
          else complete(state, answer, () -> Optional.of(Clients.state(type, answer)));
        });
    return state;
  }

  /** Reads the state every 50 ms of simulated time. */
  @Override
  public CompletableFuture<S> await(Predicate<? super S> condition, Duration timeout) {
    return Clients.poll(this, condition, timeout, task -> cluster.after(50, task), cluster::nanos);
  }

  @Override
  public Flow.Publisher<EntityEvent> events(long after) {
    return subscriber -> {
      List<EntityEvent> found = new ArrayList<>();
      cluster.controls.events(
          type,
          id.id(),
          after,
          found,
          () -> {
            try (var all = new SubmissionPublisher<EntityEvent>(Runnable::run, found.size() + 1)) {
              all.subscribe(subscriber);
              found.forEach(all::submit);
            }
          });
    };
  }

  /** Sends a command as an operator does, who may also send internal ones. */
  CompletableFuture<Void> sendAsOperator(Object command) {
    return operate(
        Repairs.send(SealedTypes.nameOf(command)),
        Clients.command(type, command).getBytes(StandardCharsets.UTF_8));
  }

  /** Changes the entity as an operator does, whatever its version is. */
  CompletableFuture<Void> repair(String command, String state) {
    return operate(
        command,
        new Repairs.Change(List.of(0L), true, state.getBytes(StandardCharsets.UTF_8)).encode());
  }

  private CompletableFuture<Void> operate(String command, byte[] body) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    cluster.ask(
        id,
        command,
        body,
        Optional.empty(),
        EntityLimits.LEAST_REMEMBER_MILLIS,
        Optional.empty(),
        answer -> complete(done, answer, () -> null));
    return done;
  }

  static <T> void complete(CompletableFuture<T> future, Response answer, Supplier<T> reading) {
    try {
      if (!answer.isOk()) throw Clients.failure(answer);
      future.complete(reading.get());
    } catch (RuntimeException failed) {
      future.completeExceptionally(failed);
    }
  }
}
