package folkmoot.pekko;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import folkmoot.client.Versioned;
import folkmoot.client.WriteOptions;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;
import org.apache.pekko.persistence.state.exception.DeleteRevisionException;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import scala.concurrent.Future;

/**
 * Keeps each durable state with its revision in a key at the stream of its persistence id. Only
 * Pekko creates it.
 */
public final class StateStore implements DurableStateStoreProvider {
  private static final String KEY = "state";

  private final ExtendedActorSystem system;
  private final Config config;
  private final Serialization serialization;
  private final Turns turns = new Turns();

  public StateStore(ExtendedActorSystem system, Config config) {
    this.system = system;
    this.config = config;
    this.serialization = SerializationExtension.get(system);
  }

  private CompletableFuture<GetObjectResult<Object>> get(String id) {
    return turns
        .take(
            id,
            () ->
                Connection.of(system).stream(config, id)
                    .thenCompose(stream -> stream.get(KEY, JsonNode.class)))
        .thenApplyAsync(
            stored ->
                new GetObjectResult<>(
                    stored
                        .map(found -> found.value().get("value"))
                        .map(value -> Payload.of(value).value(serialization)),
                    revision(stored)),
            system.dispatcher());
  }

  private static long revision(Optional<Versioned<JsonNode>> stored) {
    return stored.map(found -> found.value().path("revision").asLong()).orElse(0L);
  }

  private CompletableFuture<Done> upsert(String id, long revision, Object value) {
    try {
      return replace(
          id,
          OptionalLong.of(revision),
          Optional.of(Payload.of(value, serialization)),
          IllegalStateException::new);
    } catch (Exception unwritable) {
      // Serializers also throw checked exceptions.
      return CompletableFuture.failedFuture(unwritable);
    }
  }

  /** A deleted state keeps a revision, so a writer from before cannot bring it back. */
  private CompletableFuture<Done> delete(String id, OptionalLong revision) {
    return replace(id, revision, Optional.empty(), DeleteRevisionException::new);
  }

  /** Writes the revision after the stored one, which must be {@code revision} if that is given. */
  private CompletableFuture<Done> replace(
      String id,
      OptionalLong revision,
      Optional<Payload> value,
      Function<String, RuntimeException> conflict) {
    return turns
        .take(
            id,
            () ->
                Connection.of(system).stream(config, id)
                    .thenCompose(
                        stream ->
                            stream
                                .get(KEY, JsonNode.class)
                                .thenCompose(
                                    stored -> {
                                      long next = revision(stored) + 1;
                                      if (revision.orElse(next) != next)
                                        throw conflict.apply(
                                            "The next revision of "
                                                + id
                                                + " is "
                                                + next
                                                + ", not "
                                                + revision.getAsLong()
                                                + ": it may have a second writer");
                                      ObjectNode state =
                                          JsonNodeFactory.instance
                                              .objectNode()
                                              .put("revision", next);
                                      value.ifPresent(
                                          payload -> state.set("value", payload.toJson()));
                                      return stream.put(
                                          KEY,
                                          state,
                                          stored
                                              .map(found -> WriteOptions.ifVersion(found.version()))
                                              .orElse(WriteOptions.ifAbsent()));
                                    })))
        .thenApply(version -> Done.done())
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedFuture(
                    Connection.hasCode(failure, "precondition_failed")
                        ? conflict.apply("A second writer has changed " + id + " meanwhile")
                        : failure));
  }

  @Override
  public DurableStateUpdateStore<Object> javadslDurableStateStore() {
    return new DurableStateUpdateStore<>() {
      @Override
      public CompletionStage<GetObjectResult<Object>> getObject(String id) {
        return get(id);
      }

      @Override
      public CompletionStage<Done> upsertObject(
          String id, long revision, Object value, String tag) {
        return upsert(id, revision, value);
      }

      @Override
      public CompletionStage<Done> deleteObject(String id, long revision) {
        return delete(id, OptionalLong.of(revision));
      }

      @Override
      @SuppressWarnings("deprecation")
      public CompletionStage<Done> deleteObject(String id) {
        return delete(id, OptionalLong.empty());
      }
    };
  }

  @Override
  public org.apache.pekko.persistence.state.scaladsl.DurableStateUpdateStore<Object>
      scaladslDurableStateStore() {
    return new org.apache.pekko.persistence.state.scaladsl.DurableStateUpdateStore<>() {
      @Override
      public Future<org.apache.pekko.persistence.state.scaladsl.GetObjectResult<Object>> getObject(
          String id) {
        return Stages.toScala(get(id).thenApply(GetObjectResult::toScala));
      }

      @Override
      public Future<Done> upsertObject(String id, long revision, Object value, String tag) {
        return Stages.toScala(upsert(id, revision, value));
      }

      @Override
      public Future<Done> deleteObject(String id, long revision) {
        return Stages.toScala(delete(id, OptionalLong.of(revision)));
      }

      @Override
      @SuppressWarnings("deprecation")
      public Future<Done> deleteObject(String id) {
        return Stages.toScala(delete(id, OptionalLong.empty()));
      }
    };
  }
}
