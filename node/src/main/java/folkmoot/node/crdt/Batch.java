package folkmoot.node.crdt;

import folkmoot.crdt.bucket.BatchUpdate;
import folkmoot.crdt.bucket.Bucket;
import folkmoot.crdt.bucket.BucketRules;
import folkmoot.crdt.update.Outcome;
import folkmoot.crdt.update.Refusal;
import folkmoot.crdt.update.ReplicatedType;
import folkmoot.crdt.update.UpdateContext;
import folkmoot.protocol.crdt.Copies;
import folkmoot.protocol.merge.Update;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.apache.pekko.cluster.ddata.AbstractDeltaReplicatedData;
import org.apache.pekko.cluster.ddata.ReplicatedDelta;

/** What is done to a bucket at once. */
final class Batch {
  private static final int LARGE_CHARACTERS = 8 << 10;

  private final BucketState bucket;
  private final List<BucketWrite> writes;
  private final List<Bucket> above;
  private final BucketRules rules;
  private final UpdateContext at;
  private final ToLongFunction<String> generations;
  private final List<Optional<UpdateResult>> updateResult = new ArrayList<>();
  private Bucket before;
  private Bucket after;
  private List<String> changedKeys = List.of();

  /**
   * @param above the buckets on its path, as they are known
   */
  Batch(
      BucketState bucket,
      List<BucketWrite> writes,
      List<Bucket> above,
      BucketRules rules,
      UpdateContext at,
      ToLongFunction<String> generations) {
    this.generations = generations;
    this.bucket = bucket;
    this.writes = List.copyOf(writes);
    this.above = List.copyOf(above);
    this.rules = rules;
    this.at = at;
    this.before = Bucket.empty(bucket.name().held());
    this.after = before;
  }

  /**
   * @param known what there is of the bucket
   * @param belongsHere is false for a write that must go to another bucket
   * @param full is the answer to updates that grow, if there is no room for them
   */
  void run(Bucket known, Predicate<BucketWrite> belongsHere, Optional<Refusal> full) {
    before = known;
    run(bucket.name().held(), belongsHere, full);
  }

  private <T extends AbstractDeltaReplicatedData<T, T> & ReplicatedDelta> void run(
      ReplicatedType<T> type, Predicate<BucketWrite> belongsHere, Optional<Refusal> full) {
    BatchUpdate<T> batchUpdate =
        new BatchUpdate<>(
            rules,
            bucket.name(),
            type,
            before,
            key -> joined(type, key, generations.applyAsLong(key), above),
            generations);
    Map<String, Optional<UpdateResult>> joint =
        type.isDivisible() && full.isEmpty()
            ? updateJointly(type, batchUpdate, belongsHere)
            : Map.of();
    for (BucketWrite write : writes) {
      switch (write.action()) {
        case BucketWrite.Clear _ -> {
          updateResult.add(Optional.of(new UpdateResult.Cleared()));
          continue;
        }
        case BucketWrite.Count count
            when count.generation() != generations.applyAsLong(write.key()) -> {
          updateResult.add(Optional.of(new UpdateResult.Cleared()));
          continue;
        }
        case BucketWrite.Apply _ when joint.containsKey(write.key()) -> {
          updateResult.add(joint.get(write.key()));
          continue;
        }
        case BucketWrite.Apply _, BucketWrite.Count _ -> {}
      }
      Optional<Outcome<T>> outcome;
      if (!belongsHere.test(write)) outcome = Optional.empty();
      else if (full.isEmpty())
        outcome = batchUpdate.edit(write.key(), value -> type.update(value, update(write), at));
      else
        outcome =
            Optional.of(
                batchUpdate.editInPlace(
                    write.key(), value -> withoutGrowth(type, value, write, full.get())));
      updateResult.add(outcome.map(made -> UpdateResult.of(type, made)));
      if (type.isDivisible()) shareIfLarge(write.key());
    }
    after = batchUpdate.after();
    changedKeys = after.deltaData().map(delta -> delta.keysFrom("")).orElse(List.of());
    // A deletion wins over the updates of its batch: they are concurrent with it.
    for (BucketWrite write : writes)
      if (write.action() instanceof BucketWrite.Clear clear)
        after = after.cleared(write.key(), clear.generation());
  }

  /**
   * Makes the updates of each key as one, since each update of a set or map takes time for all of
   * it. Returns their common result, except for keys that have a single update, or a refusal.
   */
  private <T extends AbstractDeltaReplicatedData<T, T> & ReplicatedDelta>
      Map<String, Optional<UpdateResult>> updateJointly(
          ReplicatedType<T> type, BatchUpdate<T> batchUpdate, Predicate<BucketWrite> belongsHere) {
    Map<String, List<Update>> byKey = new LinkedHashMap<>();
    for (BucketWrite write : writes)
      if (write.action() instanceof BucketWrite.Apply apply && belongsHere.test(write))
        byKey.computeIfAbsent(write.key(), _ -> new ArrayList<>()).add(apply.update());
    Map<String, Optional<UpdateResult>> results = new HashMap<>();
    byKey.forEach((key, updates) -> {
      if (updates.size() == 1) return;
      Optional<Outcome<T>> outcome =
          batchUpdate.edit(key, value -> type.updateAll(value, updates, at));
      if (outcome.filter(Outcome.Refused.class::isInstance).isEmpty())
        results.put(key, outcome.map(made -> UpdateResult.of(type, made)));
    });
    return results;
  }

  private static Update update(BucketWrite write) {
    return write.action() instanceof BucketWrite.Count count
        ? new Update.Increment(count.chunks())
        : ((BucketWrite.Apply) write.action()).update();
  }

  /**
   * Earlier updates of a large set or map show its latest state: a copy for each fills the heap.
   */
  private void shareIfLarge(String key) {
    Optional<UpdateResult> latest = updateResult.getLast();
    if (!(latest.orElse(null) instanceof UpdateResult.Made made)
        || made.value().size() < LARGE_CHARACTERS) return;
    for (int i = 0; i < updateResult.size(); i++)
      if (writes.get(i).key().equals(key)
          && updateResult.get(i).orElse(null) instanceof UpdateResult.Made)
        updateResult.set(i, latest);
  }

  private <T extends AbstractDeltaReplicatedData<T, T> & ReplicatedDelta> Outcome<T> withoutGrowth(
      ReplicatedType<T> type, T value, BucketWrite write, Refusal full) {
    Outcome<T> outcome = type.update(value, update(write), at);
    boolean grows =
        outcome instanceof Outcome.Made<T> made
            && made.value().deltaData().isPresent()
            && (!before.has(write.key(), generations.applyAsLong(write.key()))
                || type.grows(value, made.value()));
    return grows ? new Outcome.Refused<>(full) : outcome;
  }

  /** Returns the bytes of heap that it adds. */
  long growth() {
    return Math.max(0, after.heapBytes() - before.heapBytes());
  }

  /** Returns the keys that it updates. */
  List<String> changedKeys() {
    return changedKeys;
  }

  /** Made of what there is of the bucket by now. Called by the replicator, on its own thread. */
  Bucket onto(Bucket now) {
    return now == before ? after : after.deltaData().map(now::changed).orElse(now);
  }

  /** Whether there is anything to keep: all may have been refused, or be so already. */
  boolean changes() {
    return after.deltaData().isPresent();
  }

  Copies copies() {
    return writes.get(0).copies();
  }

  /** What these buckets together have of a key. */
  static <T extends AbstractDeltaReplicatedData<T, T> & ReplicatedDelta> Optional<T> joined(
      ReplicatedType<T> type, String key, long generation, List<Bucket> of) {
    Optional<T> all = Optional.empty();
    for (Bucket bucket : of) {
      Optional<T> more = bucket.value(type, key, generation);
      if (more.isPresent()) all = Optional.of(all.map(more.get()::mergeData).orElse(more.get()));
    }
    return all;
  }

  List<BucketWrite> writes() {
    return writes;
  }

  /** Returns the result of one of its writes; empty if the write goes to another bucket. */
  Optional<UpdateResult> answered(int index) {
    return updateResult.get(index);
  }

  BucketState bucket() {
    return bucket;
  }

  /** With what was changed as its delta. */
  Bucket after() {
    return after;
  }

  RocksDurableStore.Change change() {
    return new RocksDurableStore.Change(bucket.key().id(), after);
  }

  boolean splits() {
    return after.isSplit() && !before.isSplit();
  }
}
