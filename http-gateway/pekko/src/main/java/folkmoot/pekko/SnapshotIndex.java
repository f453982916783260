package folkmoot.pekko;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import folkmoot.client.EventStream;
import folkmoot.client.Versioned;
import folkmoot.client.WriteOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * Lists the snapshots of one persistence id in a key at its stream. It names chunks before they are
 * written and until they are deleted, so a crash leaves none behind.
 */
record SnapshotIndex(EventStream stream) {
  static final String KEY = "snapshots";
  private static final int MAX_CONFLICTS = 10;

  enum State {
    WRITING,
    COMPLETE,
    DELETED
  }

  /**
   * Describes one snapshot.
   *
   * @param id that of no other snapshot
   */
  record Entry(String id, long sequenceNr, long timestamp, int chunks, State state) {
    Entry in(State next) {
      return new Entry(id, sequenceNr, timestamp, chunks, next);
    }

    String chunkKey(int number) {
      return "snapshot/" + id + "/" + number;
    }
  }

  CompletableFuture<List<Entry>> read() {
    return Admission.awaiting(() -> stream.get(KEY, JsonNode.class))
        .thenApply(SnapshotIndex::entries);
  }

  /**
   * Changes the index, again if another writer has changed it meanwhile, and returns its entries.
   */
  CompletableFuture<List<Entry>> update(UnaryOperator<List<Entry>> change) {
    return Admission.awaiting(() -> update(change, MAX_CONFLICTS));
  }

  private CompletableFuture<List<Entry>> update(UnaryOperator<List<Entry>> change, int tries) {
    return stream
        .get(KEY, JsonNode.class)
        .thenCompose(stored -> {
          List<Entry> before = entries(stored);
          List<Entry> after = change.apply(before);
          if (after.equals(before)) return CompletableFuture.completedFuture(after);
          WriteOptions unchanged =
              stored
                  .map(found -> WriteOptions.ifVersion(found.version()))
                  .orElse(WriteOptions.ifAbsent());
          return (after.isEmpty()
                  ? stream.delete(KEY, unchanged)
                  : stream.put(KEY, toJson(after), unchanged))
              .thenApply(written -> after);
        })
        .exceptionallyCompose(failure ->
            tries > 1 && Connection.hasCode(failure, "precondition_failed")
                ? update(change, tries - 1)
                : CompletableFuture.failedFuture(failure));
  }

  private static List<Entry> entries(Optional<Versioned<JsonNode>> stored) {
    List<Entry> entries = new ArrayList<>();
    stored.ifPresent(found ->
        found
            .value()
            .forEach(each ->
                entries.add(
                    new Entry(
                        each.path("id").asText(),
                        each.path("sequenceNr").asLong(),
                        each.path("timestamp").asLong(),
                        each.path("chunks").asInt(),
                        State.valueOf(each.path("state").asText())))));
    return entries;
  }

  private static JsonNode toJson(List<Entry> entries) {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    for (Entry each : entries)
      all.addObject()
          .put("id", each.id())
          .put("sequenceNr", each.sequenceNr())
          .put("timestamp", each.timestamp())
          .put("chunks", each.chunks())
          .put("state", each.state().name());
    return all;
  }
}
