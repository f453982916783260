package folkmoot.pekko;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.client.WriteOptions;
import folkmoot.pekko.SnapshotIndex.Entry;
import folkmoot.pekko.SnapshotIndex.State;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Writes, reads and deletes the snapshots of one persistence id in chunks. */
record Snapshots(SnapshotIndex index) {
  private static final int CHUNK_BYTES = 512 << 10;
  private static final int MAX_LOADS = 3;
  private static final Comparator<Entry> BY_AGE =
      Comparator.comparingLong(Entry::sequenceNr).thenComparingLong(Entry::timestamp);

  /** Holds a snapshot, and the metadata of a replicated entity if it has any. */
  record Content(Payload snapshot, Optional<Payload> metadata) {}

  record Loaded(Entry entry, Content content) {}

  /**
   * Saves a snapshot. It replaces one of the same sequence number, and the oldest beyond {@code
   * maxKept}.
   */
  CompletableFuture<Void> save(long sequenceNr, long timestamp, Content content, int maxKept) {
    int chunks = Math.max(1, (content.snapshot().bytes().length + CHUNK_BYTES - 1) / CHUNK_BYTES);
    Entry entry =
        new Entry(UUID.randomUUID().toString(), sequenceNr, timestamp, chunks, State.WRITING);
    // A snapshot that is still being written belongs to a writer that has crashed or was replaced.
    return index
        .update(all ->
            Stream.concat(
                    deleting(all, each -> each.state() == State.WRITING).stream(), Stream.of(entry))
                .toList())
        .thenCompose(named ->
            eachChunk(
                entry,
                number ->
                    index.stream()
                        .put(entry.chunkKey(number), chunk(content, number), WriteOptions.NONE)))
        .thenCompose(written -> index.update(all -> completed(all, entry, maxKept)))
        .thenCompose(all ->
            all.contains(entry.in(State.COMPLETE))
                // The next save or deletion sweeps again.
                ? sweep(all).exceptionally(later -> null)
                : deleteChunks(entry)
                    .thenCompose(gone ->
                        CompletableFuture.failedFuture(
                            new IllegalStateException(
                                "A second writer has saved or deleted snapshots meanwhile"))));
  }

  private static JsonNode chunk(Content content, int number) {
    Payload whole = content.snapshot();
    int begin = number * CHUNK_BYTES;
    ObjectNode chunk =
        new Payload(
                whole.serializer(),
                whole.manifest(),
                Arrays.copyOfRange(
                    whole.bytes(), begin, Math.min(whole.bytes().length, begin + CHUNK_BYTES)))
            .toJson();
    if (number == 0)
      content.metadata().ifPresent(metadata -> chunk.set("metadata", metadata.toJson()));
    return chunk;
  }

  private static List<Entry> completed(List<Entry> all, Entry entry, int maxKept) {
    if (!all.contains(entry)) return all;
    List<Entry> kept =
        all.stream()
            .filter(
                each -> each.state() == State.COMPLETE && each.sequenceNr() != entry.sequenceNr())
            .sorted(BY_AGE.reversed())
            .limit(maxKept - 1L)
            .toList();
    return all.stream()
        .map(each ->
            each.equals(entry)
                ? each.in(State.COMPLETE)
                : kept.contains(each) ? each : each.in(State.DELETED))
        .toList();
  }

  CompletableFuture<Optional<Loaded>> loadNewest(Predicate<Entry> isWanted) {
    return loadNewest(isWanted, MAX_LOADS);
  }

  private CompletableFuture<Optional<Loaded>> loadNewest(Predicate<Entry> isWanted, int tries) {
    return index
        .read()
        .thenCompose(all ->
            all.stream()
                .filter(each -> each.state() == State.COMPLETE && isWanted.test(each))
                .max(BY_AGE)
                .map(newest -> load(newest).thenApply(Optional::of))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())))
        .exceptionallyCompose(failure ->
            tries > 1 && Stages.cause(failure) instanceof NoSuchElementException
                ? loadNewest(isWanted, tries - 1)
                : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<Loaded> load(Entry entry) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    AtomicReference<JsonNode> first = new AtomicReference<>();
    return eachChunk(
            entry,
            number ->
                index.stream()
                    .get(entry.chunkKey(number), JsonNode.class)
                    .thenAccept(found -> {
                      // Another writer may delete the snapshot while it is read.
                      JsonNode chunk =
                          found
                              .orElseThrow(() ->
                                  new NoSuchElementException(
                                      "A snapshot lacks the key " + entry.chunkKey(number)))
                              .value();
                      first.compareAndSet(null, chunk);
                      bytes.writeBytes(Payload.of(chunk).bytes());
                    }))
        .thenApply(read -> {
          Payload head = Payload.of(first.get());
          return new Loaded(
              entry,
              new Content(
                  new Payload(head.serializer(), head.manifest(), bytes.toByteArray()),
                  Optional.ofNullable(first.get().get("metadata")).map(Payload::of)));
        });
  }

  CompletableFuture<Void> delete(Predicate<Entry> isUnwanted) {
    return index.update(all -> deleting(all, isUnwanted)).thenCompose(this::sweep);
  }

  private static List<Entry> deleting(List<Entry> all, Predicate<Entry> isUnwanted) {
    return all.stream().map(each -> isUnwanted.test(each) ? each.in(State.DELETED) : each).toList();
  }

  private CompletableFuture<Void> sweep(List<Entry> all) {
    List<Entry> deleted = all.stream().filter(each -> each.state() == State.DELETED).toList();
    if (deleted.isEmpty()) return CompletableFuture.completedFuture(null);
    return CompletableFuture.allOf(
            deleted.stream().map(this::deleteChunks).toArray(CompletableFuture<?>[]::new))
        .thenCompose(gone ->
            index.update(now -> now.stream().filter(each -> !deleted.contains(each)).toList()))
        .thenApply(updated -> null);
  }

  private CompletableFuture<?> deleteChunks(Entry entry) {
    return eachChunk(
        entry, number -> index.stream().delete(entry.chunkKey(number), WriteOptions.NONE));
  }

  private static CompletableFuture<?> eachChunk(
      Entry entry, IntFunction<CompletableFuture<?>> step) {
    CompletableFuture<?> all = CompletableFuture.completedFuture(null);
    for (int chunk = 0; chunk < entry.chunks(); chunk++) {
      int number = chunk;
      all =
          all.thenCompose(
              before -> Admission.awaiting(() -> step.apply(number).thenApply(done -> null)));
    }
    return all;
  }
}
