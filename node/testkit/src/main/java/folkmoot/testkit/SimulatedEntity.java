package folkmoot.testkit;

import com.fasterxml.jackson.databind.DeserializationFeature;
import folkmoot.client.Clients;
import folkmoot.client.Consistency;
import folkmoot.client.transport.Response;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.node.simulation.ScriptedEntities;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityLimits;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** An entity of an {@link EntityCluster}. Its futures complete while that cluster runs. */
record SimulatedEntity<C, S, R>(ScriptedEntities cluster, EntityType<C, S, R> type, EntityId id)
    implements EntityRef<C, S, R> {
  /** Reads JSON. */
  private interface Reading<T> {
    T read() throws IOException;
  }

  @Override
  public CompletableFuture<R> ask(C command) {
    return ask(command, Optional.empty());
  }

  @Override
  public CompletableFuture<R> ask(C command, String idempotencyKey) {
    return ask(command, Optional.of(idempotencyKey));
  }

  private CompletableFuture<R> ask(C command, Optional<String> idempotencyKey) {
    CompletableFuture<R> reply = new CompletableFuture<>();
    try {
      byte[] body = EntityJson.MAPPER.writeValueAsBytes(command);
      Consumer<Response> onAnswer =
          answer -> {
            if (answer.isOk())
              complete(
                  reply,
                  () ->
                      EntityJson.MAPPER
                          .readerFor(type.replyClass())
                          .at("/reply")
                          .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                          .<R>readValue(answer.body()));
            else reply.completeExceptionally(Clients.failure(answer));
          };
      if (body.length <= EntityLimits.MESSAGE_BYTES)
        cluster.ask(id, command.getClass().getSimpleName(), body, idempotencyKey, onAnswer);
      else
        onAnswer.accept(
            new Response(
                413, Map.of(), "{\"error\":\"Command too large\",\"code\":\"too_large\"}"));
    } catch (IOException unfit) {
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
        stored ->
            complete(
                state,
                () ->
                    stored.hasState()
                        ? Optional.of(EntityJson.state(type, stored.version(), stored.state()))
                        : Optional.empty()),
        failure -> state.completeExceptionally(Clients.failure(failure)));
    return state;
  }

  private static <T> void complete(CompletableFuture<T> future, Reading<T> reading) {
    try {
      future.complete(reading.read());
    } catch (IOException | RuntimeException unfit) {
      future.completeExceptionally(unfit);
    }
  }
}
