package folkmoot.node.store;

import folkmoot.node.store.IdempotencyQueue.Kept;
import folkmoot.node.store.StateStore.Versioned;
import folkmoot.protocol.VarInt;
import folkmoot.protocol.heap.HeapShares;
import folkmoot.protocol.hold.HoldRule;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.IdempotencyRule;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.OutcomeCodec;
import folkmoot.protocol.once.Stamps;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Keeps the first answer to each request with an idempotency key, in a record of its own. Only
 * entries with such a key remove older ones. Past their limit in bytes, the oldest large answers
 * are dropped before their keys. One more record has the highest stamp of all dropped keys, which
 * tells a late attempt from a new call. The keys that callers have chosen have a {@linkplain
 * IdempotencyShare share} of their own.
 *
 * <p>The heap holds the order and the expiry of the keys, as far as the {@link IdempotencyRoom}
 * goes. Beyond it, it holds only the oldest keys, and reads all records again when those are gone.
 * The room changes no result. All groups share a tenth of the heap, and at most 35 MiB, which is
 * room for about 500 000 keys. A group always keeps one key in 16 there, so a node with that room
 * needs more only beyond about 8 million keys.
 */
final class IdempotencyKeys {
  /**
   * A request and its answer.
   *
   * @param stamp 0 if the request had none
   * @param outcome has the index of the entry as its version
   */
  private record Answered(
      Digest request,
      long untilMillis,
      long stamp,
      Outcome outcome,
      Outcome.First first,
      boolean isOfCaller) {}

  private final IdempotencyRule rule;
  private final HoldRule holdRule;
  private final RecordStateStore store;
  private final IdempotencyRoom room;

  /** Guards the order of both shares, which any group's thread may trim. */
  private final ReentrantLock lock = new ReentrantLock();

  private final IdempotencyShare ofCallers;
  private final IdempotencyShare ofClients;

  /** The room knows of so many keys in the heap. */
  private volatile int counted;

  private long highestDropped;
  private long savedHighestDropped;
  private boolean hasDroppedEarly;

  /** Keys up to this index may have a higher stamp in their record than in the heap. */
  private long restampedIndex;

  IdempotencyKeys(IdempotencyRule rule, HoldRule holdRule, RecordStateStore store) {
    this.holdRule = holdRule;
    this.rule = rule;
    this.store = store;
    this.ofCallers = new IdempotencyShare(store, true);
    this.ofClients = new IdempotencyShare(store, false);
    store.each(
        RecordLayout.HIGHEST_DROPPED_STAMP,
        (key, stored) -> highestDropped = ByteBuffer.wrap(stored.value()).getLong());
    savedHighestDropped = highestDropped;
    read(Map.of()).forEach((isOfCaller, keys) -> share(isOfCaller).fill(keys));
    this.room = store.idempotencyRoom();
    count();
    room.join(this);
    room.enforce();
  }

  private IdempotencyShare share(boolean isOfCaller) {
    return isOfCaller ? ofCallers : ofClients;
  }

  /**
   * Reads all keys, by whether callers have chosen them.
   *
   * @param changed the records of the present batch, which the store does not show yet
   */
  private Map<Boolean, List<Kept>> read(Map<ByteBuffer, Optional<byte[]>> changed) {
    Map<Boolean, List<Kept>> found = new TreeMap<>();
    for (boolean isOfCaller : List.of(false, true)) found.put(isOfCaller, new ArrayList<>());
    BiConsumer<byte[], Versioned> add =
        (key, stored) -> {
          Answered answered = decode(stored);
          Digest name = RecordLayout.idempotencyKeyName(key);
          found
              .get(answered.isOfCaller())
              .add(new Kept(stored.version(), answered.untilMillis(), answered.stamp(), name));
        };
    store.each(
        RecordLayout.IDEMPOTENCY_KEYS,
        (key, stored) -> {
          if (!changed.containsKey(ByteBuffer.wrap(key))) add.accept(key, stored);
        });
    changed.forEach((key, value) -> {
      if (value.isPresent() && RecordLayout.startsWith(key.array(), RecordLayout.IDEMPOTENCY_KEYS))
        add.accept(key.array(), RecordLayout.versioned(value.get()));
    });
    return found;
  }

  private Supplier<List<Kept>> allOf(IdempotencyShare share, StateBatch records) {
    return () -> read(records.changed()).get(share.isOfCallers);
  }

  /** Ends a batch. */
  void save(StateBatch into) {
    room.enforce();
    if (hasDroppedEarly) store.onKeyDroppedEarly();
    hasDroppedEarly = false;
    if (highestDropped == savedHighestDropped) return;
    byte[] stamp = ByteBuffer.allocate(Long.BYTES).putLong(highestDropped).array();
    into.set(RecordLayout.HIGHEST_DROPPED_STAMP, RecordLayout.value(0, stamp));
    savedHighestDropped = highestDropped;
  }

  /**
   * Leaves the keys beyond this number to the disk. Any thread may call it. It does not wait for a
   * group that is at work, whose disk may hang: that one enforces the room at the end of its batch.
   */
  void trim(int allowed) {
    if (counted <= allowed || !lock.tryLock()) return;
    try {
      // A share that runs out reads the records of both.
      int least = HeapShares.leastKeysInHeap(Math.max(ofCallers.size(), ofClients.size()));
      ofCallers.trim(Math.max(least, Math.max(allowed / 2, allowed - ofClients.inHeap())));
      ofClients.trim(Math.max(least, allowed - ofCallers.inHeap()));
      count();
    } finally {
      lock.unlock();
    }
  }

  private void count() {
    int inHeap = ofCallers.inHeap() + ofClients.inHeap();
    room.count(inHeap - counted);
    counted = inHeap;
  }

  private <T> T locked(Supplier<T> work) {
    lock.lock();
    try {
      return work.get();
    } finally {
      count();
      lock.unlock();
    }
  }

  /** Gives all its room back, when the state is closed or replaced. */
  void close() {
    room.leave(this);
    locked(() -> {
      ofCallers.fill(List.of());
      ofClients.fill(List.of());
      return null;
    });
  }

  int size() {
    return locked(() -> ofCallers.size() + ofClients.size());
  }

  int inHeap() {
    return counted;
  }

  private Kept oldest(IdempotencyShare share, StateBatch records) {
    return share.withOldest(allOf(share, records)).oldest();
  }

  /** Applies a change if its key is new, and says what it or the first one came to. */
  Outcome apply(
      Keyed keyed,
      boolean checksStamp,
      long index,
      long logTime,
      StateBatch records,
      Supplier<Outcome> change) {
    return locked(() -> applyOnce(keyed, checksStamp, index, logTime, records, change));
  }

  private Outcome applyOnce(
      Keyed keyed,
      boolean checksStamp,
      long index,
      long logTime,
      StateBatch records,
      Supplier<Outcome> change) {
    forgetExpired(ofClients, keyed.keeping().mostExpiries(), logTime, records);
    forgetExpired(ofCallers, keyed.keeping().mostExpiries(), logTime, records);
    IdempotencyShare share = share(rule.isInShareOfCallers(keyed));
    byte[] key = RecordLayout.idempotencyKey(keyed.name());
    long stamp = keyed.stamp().orElse(0L);
    Optional<Answered> known = stored(key, records);
    if (known.isPresent() && !rule.isRemembered(known.get().untilMillis(), logTime)) {
      // Else each expired key that is used again would be searched in the whole queue.
      forgetExpired(share(known.get().isOfCaller()), Integer.MAX_VALUE, logTime, records);
      known = stored(key, records);
    }
    if (known.isPresent() && rule.isRemembered(known.get().untilMillis(), logTime)) {
      Answered first = known.get();
      if (stamp > first.stamp()) {
        // Another call gets the stored answer, so its late attempts must be kept out, too.
        if (rule.isTooNew(stamp, logTime)) return Stamps.refused(true, index, logTime);
        records.set(
            key,
            encode(
                new Answered(
                    first.request(),
                    first.untilMillis(),
                    stamp,
                    first.outcome(),
                    first.first(),
                    first.isOfCaller())));
        restampedIndex = Math.max(restampedIndex, first.outcome().version());
      }
      return rule.repeated(first.outcome(), first.first(), first.request(), keyed.request(), index);
    }
    // A key that is over may still wait behind others that were to be kept longer.
    known.ifPresent(over -> highestDropped = rule.highestDropped(highestDropped, over.stamp()));
    if (checksStamp && keyed.stamp().isPresent()) {
      boolean isTooNew = rule.isTooNew(stamp, logTime);
      if (isTooNew
          || rule.isTooOld(stamp, highestDropped)
          || records.stampLimit().refuses(Stamps.millis(stamp)))
        return Stamps.refused(isTooNew, index, logTime);
    }
    if (keyed.ageMillis().isPresent()
        && rule.mayBeForgotten(
            keyed.ageMillis().get(),
            rule.span(
                span(share, keyed, logTime, records),
                span(share(!share.isOfCallers), keyed, logTime, records))))
      // A client that sends stamps knows whether this is its first attempt, and can then go on.
      return keyed.stamp().isPresent()
          ? Stamps.refused(false, index, logTime)
          : Outcome.refused(Outcome.Kind.KEY_FORGOTTEN, index);
    Outcome outcome = change.get();
    if (!holdRule.answersRequest(outcome.kind())) return outcome;
    known
        .map(over -> share(over.isOfCaller()))
        .ifPresent(former -> former.remove(keyed.name(), allOf(former, records)));
    while (share.size() >= keyed.keeping().most()) {
      hasDroppedEarly |=
          share.isOfCallers && rule.isRemembered(oldest(share, records).untilMillis(), logTime);
      forgetOldest(share, records);
    }
    long until = logTime + keyed.keeping().millis();
    Outcome.First first = new Outcome.First(keyed.copies(), keyed.leader());
    share.add(new Kept(index, until, stamp, keyed.name()));
    byte[] record =
        encode(new Answered(keyed.request(), until, stamp, outcome, first, share.isOfCallers));
    records.set(key, record);
    long mostBytes = keyed.keeping().answerBytes();
    if (mostBytes > 0 && record.length >= LargeAnswers.LEAST_BYTES) {
      LargeAnswers largeAnswers = share.largeAnswers;
      largeAnswers.add(new LargeAnswers.Listed(index, keyed.name(), record.length), records);
      while (largeAnswers.bytes() > mostBytes)
        dropAnswer(largeAnswers.takeOldest(index, records).orElseThrow(), records);
    }
    return outcome;
  }

  private static Optional<Answered> stored(byte[] key, StateBatch records) {
    return records.value(key).map(RecordLayout::versioned).map(IdempotencyKeys::decode);
  }

  private void forgetExpired(IdempotencyShare share, int most, long logTime, StateBatch records) {
    for (int left = most; left > 0 && share.size() > 0; left--) {
      if (rule.isRemembered(oldest(share, records).untilMillis(), logTime)) return;
      forgetOldest(share, records);
    }
  }

  /** The key stays, since a repetition would else be applied a second time. */
  private static void dropAnswer(LargeAnswers.Listed listed, StateBatch records) {
    byte[] key = RecordLayout.idempotencyKey(listed.name());
    Versioned stored = records.value(key).map(RecordLayout::versioned).orElse(null);
    // The key may have expired, and been used again.
    if (stored == null || stored.version() != listed.index()) return;
    Answered whole = decode(stored);
    Outcome forgotten = Outcome.refused(Outcome.Kind.KEY_FORGOTTEN, listed.index());
    records.set(
        key,
        encode(
            new Answered(
                whole.request(),
                whole.untilMillis(),
                whole.stamp(),
                forgotten,
                whole.first(),
                whole.isOfCaller())));
  }

  /**
   * Returns for how long all keys are remembered: a full share has dropped those before its oldest.
   */
  private long span(IdempotencyShare share, Keyed keyed, long logTime, StateBatch records) {
    long lifetime = keyed.keeping().millis();
    return share.size() < keyed.keeping().most()
        ? lifetime
        : lifetime - Math.max(0, oldest(share, records).untilMillis() - logTime);
  }

  private void forgetOldest(IdempotencyShare share, StateBatch records) {
    Kept dropped = share.withOldest(allOf(share, records)).removeOldest();
    byte[] key = RecordLayout.idempotencyKey(dropped.name());
    long stamp =
        dropped.index() <= restampedIndex
            ? stored(key, records).orElseThrow().stamp()
            : dropped.stamp();
    records.remove(key);
    highestDropped = rule.highestDropped(highestDropped, stamp);
    while (share.largeAnswers.takeOldest(dropped.index(), records).isPresent()) {
      // The list has nothing of keys that are forgotten.
    }
  }

  private static byte[] encode(Answered answered) {
    Outcome whole = answered.outcome().repeating(answered.first());
    ByteBuffer into =
        ByteBuffer.allocate(Digest.BYTES + 10 + Long.BYTES + OutcomeCodec.mostBytes(whole));
    into.putLong(answered.request().high()).putLong(answered.request().low());
    VarInt.put(into, answered.untilMillis());
    OutcomeCodec.put(into, whole, whole.version());
    if (answered.stamp() != 0) into.putLong(answered.stamp());
    if (answered.isOfCaller()) into.put((byte) 1);
    return RecordLayout.value(whole.version(), Arrays.copyOf(into.array(), into.position()));
  }

  private static Answered decode(Versioned stored) {
    ByteBuffer from = ByteBuffer.wrap(stored.value());
    Digest request = new Digest(from.getLong(), from.getLong());
    long until = VarInt.get(from);
    Outcome whole = OutcomeCodec.get(from, stored.version());
    Outcome outcome =
        new Outcome(whole.kind(), whole.version(), whole.count(), whole.told(), Optional.empty());
    long stamp = from.remaining() >= Long.BYTES ? from.getLong() : 0;
    return new Answered(
        request, until, stamp, outcome, whole.first().orElseThrow(), from.hasRemaining());
  }
}
