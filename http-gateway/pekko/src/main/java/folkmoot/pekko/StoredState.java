package folkmoot.pekko;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.client.EventStream;
import folkmoot.client.Versioned;
import folkmoot.client.WriteOptions;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Holds a durable state as its key has it. A deleted one keeps its revision, so a writer from
 * before cannot bring it back.
 *
 * @param version of the key; 0 if there is none
 */
record StoredState(long revision, Optional<Payload> value, String tag, long version) {
  static final String KEY = "state";

  static CompletableFuture<StoredState> read(EventStream stream) {
    return Admission.awaiting(() -> stream.get(KEY, JsonNode.class))
        .thenApply(found ->
            found.map(StoredState::of).orElse(new StoredState(0, Optional.empty(), "", 0)));
  }

  private static StoredState of(Versioned<JsonNode> key) {
    JsonNode json = key.value();
    return new StoredState(
        json.path("revision").asLong(),
        Optional.ofNullable(json.get("value")).map(Payload::of),
        json.path("tag").asText(),
        key.version());
  }

  /** Returns what replaces it. */
  StoredState next(long nextRevision, Optional<Payload> nextValue, String nextTag) {
    return new StoredState(nextRevision, nextValue, nextTag, version);
  }

  /** Writes it, unless the key has changed since it was read. */
  CompletableFuture<Long> writeTo(EventStream stream) {
    WriteOptions unchanged =
        version == 0 ? WriteOptions.ifAbsent() : WriteOptions.ifVersion(version);
    ObjectNode change = JsonNodeFactory.instance.objectNode();
    if (!tag.isEmpty()) change.putArray("tags").add(tag);
    WriteOptions options = unchanged.and(WriteOptions.change(change.toString()));
    return Admission.awaiting(() -> stream.put(KEY, toJson(), options));
  }

  private ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("revision", revision);
    if (!tag.isEmpty()) json.put("tag", tag);
    value.ifPresent(payload -> json.set("value", payload.toJson()));
    return json;
  }
}
