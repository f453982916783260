package folkmoot.node.store;

import folkmoot.node.store.IdempotencyQueue.Kept;
import folkmoot.node.store.StateStore.Versioned;
import folkmoot.protocol.heap.HeapShares;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldRule;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.IdempotencyRule;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.Stamps;
import folkmoot.protocol.store.Growth;
import folkmoot.protocol.store.StoreCommand;
import java.nio.ByteBuffer;
import java.util.ArrayList;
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
 * tells a late attempt from a new call.
 *
 * <p>The keys that callers have chosen are {@link LastingKeys}. Nothing pushes them out, so at
 * their bound a new one is refused. The keys that clients make for one call have an {@link
 * IdempotencyShare}, in which the oldest gives way. So have the keys of callers from entries below
 * format 21.
 *
 * <p>The heap holds the order and the expiry of the keys of both shares, as far as the {@link
 * IdempotencyRoom} goes. Beyond it, it holds only the oldest keys, and reads all their records
 * again when those are gone. The room changes no result. All groups share a tenth of the heap, and
 * at most 35 MiB, which is room for about 500 000 keys. A group always keeps one key in 16 there,
 * so a node with that room needs more only beyond about 8 million keys.
 */
final class IdempotencyKeys {
  /** An entry deletes so many lasting keys that have expired. It adds at most one. */
  private static final int LASTING_EXPIRIES = 16;

  private final IdempotencyRule rule;
  private final HoldRule holdRule;
  private final RecordStateStore store;
  private final IdempotencyRoom room;

  /** Guards the order of both shares, which any group's thread may trim. */
  private final ReentrantLock lock = new ReentrantLock();

  private final IdempotencyShare ofCallers;
  private final IdempotencyShare ofClients;
  private final LastingKeys lasting;

  /** The room knows of so many keys in the heap. */
  private volatile int counted;

  private long highestDropped;
  private long savedHighestDropped;

  /** Keys up to this index may have a higher stamp in their record than in the heap. */
  private long restampedIndex;

  IdempotencyKeys(IdempotencyRule rule, HoldRule holdRule, RecordStateStore store) {
    this.holdRule = holdRule;
    this.rule = rule;
    this.store = store;
    this.ofCallers = new IdempotencyShare(store, true);
    this.ofClients = new IdempotencyShare(store, false);
    this.lasting = new LastingKeys(store);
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
          StoredKey answered = StoredKey.decode(stored);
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
    lasting.save(into);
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

  /** Returns the number of keys in both shares. */
  int size() {
    return locked(() -> ofCallers.size() + ofClients.size());
  }

  LastingKeys lasting() {
    return lasting;
  }

  int inHeap() {
    return counted;
  }

  private Kept oldest(IdempotencyShare share, StateBatch records) {
    return share.withOldest(allOf(share, records)).oldest();
  }

  /**
   * Applies the change of an entry if its key is new, and says what it or the first one came to.
   */
  Outcome apply(StoreCommand.Once once, long index, StateBatch records, Supplier<Outcome> change) {
    return locked(() -> applyOnce(once, index, records, change));
  }

  private Outcome applyOnce(
      StoreCommand.Once once, long index, StateBatch records, Supplier<Outcome> change) {
    Keyed keyed = once.keyed().orElseThrow();
    Digest name = keyed.name();
    long logTime = records.logTime();
    forgetExpired(ofClients, keyed.keeping().mostExpiries(), logTime, records);
    forgetExpired(ofCallers, keyed.keeping().mostExpiries(), logTime, records);
    forgetExpiredLasting(records);
    Optional<StoredKey> kept = findLasting(name, records);
    Optional<StoredKey> known = kept.or(() -> findInShares(name, records));
    if (known.isPresent() && rule.isRemembered(known.get().untilMillis(), logTime))
      return repeat(keyed, known.get(), kept.isPresent(), index, records);
    // A key that is over may still wait behind others that were to be kept longer.
    known.ifPresent(over -> highestDropped = rule.highestDropped(highestDropped, over.stamp()));
    Optional<Outcome> refusal = refusal(once, index, records);
    if (refusal.isPresent()) return refusal.get();
    Outcome outcome = change.get();
    if (!holdRule.answersRequest(outcome.kind())) return outcome;
    if (known.isPresent()) {
      IdempotencyShare former = share(known.get().isOfCaller());
      former.remove(name, allOf(former, records));
      records.remove(RecordLayout.idempotencyKey(name));
    }
    add(keyed, outcome, index, records);
    return outcome;
  }

  /** Deletes the key instead if it has expired. */
  private Optional<StoredKey> findLasting(Digest name, StateBatch records) {
    Optional<StoredKey> found = lasting.find(name, records);
    StoredKey key = found.orElse(null);
    if (key == null || rule.isRemembered(key.untilMillis(), records.logTime())) return found;
    lasting.remove(name, key.untilMillis(), records);
    highestDropped = rule.highestDropped(highestDropped, key.stamp());
    return Optional.empty();
  }

  private Optional<StoredKey> findInShares(Digest name, StateBatch records) {
    if (ofCallers.size() + ofClients.size() == 0) return Optional.empty();
    byte[] key = RecordLayout.idempotencyKey(name);
    Optional<StoredKey> found = StoredKey.read(key, records);
    long logTime = records.logTime();
    if (found.isEmpty() || rule.isRemembered(found.get().untilMillis(), logTime)) return found;
    // Else each expired key that is used again would be searched in the whole queue.
    forgetExpired(share(found.get().isOfCaller()), Integer.MAX_VALUE, logTime, records);
    return StoredKey.read(key, records);
  }

  private Outcome repeat(
      Keyed keyed, StoredKey first, boolean isLasting, long index, StateBatch records) {
    long stamp = keyed.stamp().orElse(0L);
    if (stamp > first.stamp()) {
      // Another call gets the stored answer, so its late attempts must be kept out, too.
      if (rule.isTooNew(stamp, records.logTime()))
        return Stamps.refused(true, index, records.logTime());
      replace(keyed.name(), first.withStamp(stamp), isLasting, records);
      if (!isLasting) restampedIndex = Math.max(restampedIndex, first.index());
    }
    boolean isAlike =
        (isLasting || keyed.lasts()) && rule.areAlike(first.request(), keyed.request());
    Digest asked = isAlike ? first.request() : keyed.request();
    return rule.repeated(first.outcome(), first.first(), first.request(), asked, index);
  }

  private void replace(Digest name, StoredKey key, boolean isLasting, StateBatch records) {
    if (isLasting) lasting.replace(name, key, records);
    else records.set(RecordLayout.idempotencyKey(name), key.encode());
  }

  /** Returns why a change whose key is not remembered must not be applied. */
  private Optional<Outcome> refusal(StoreCommand.Once once, long index, StateBatch records) {
    Keyed keyed = once.keyed().orElseThrow();
    long logTime = records.logTime();
    HoldCommand step =
        Growth.bare(once) instanceof StoreCommand.Holding holding ? holding.command() : null;
    boolean isDecision = step instanceof HoldCommand.Decide;
    if (keyed.stamp().isPresent()
        && rule.checksStamp(step instanceof HoldCommand.Hold, isDecision)) {
      long stamp = keyed.stamp().get();
      boolean isTooNew = rule.isTooNew(stamp, logTime);
      if (isTooNew
          || rule.isTooOld(stamp, highestDropped)
          || records.stampLimit().refuses(Stamps.millis(stamp)))
        return Optional.of(Stamps.refused(isTooNew, index, logTime));
    }
    if (keyed.ageMillis().isPresent() && mayBeForgotten(keyed, records))
      // A client that sends stamps knows whether this is its first attempt, and can then go on.
      return Optional.of(
          keyed.stamp().isPresent()
              ? Stamps.refused(false, index, logTime)
              : Outcome.refused(Outcome.Kind.KEY_FORGOTTEN, index));
    // A transaction across partitions was admitted with its hold.
    return rule.lasts(keyed) && !isDecision && isFull(keyed.keeping(), records)
        ? Optional.of(Outcome.refused(Outcome.Kind.TOO_MANY_KEYS, index))
        : Optional.empty();
  }

  private boolean mayBeForgotten(Keyed keyed, StateBatch records) {
    IdempotencyShare own = share(rule.isInShareOfCallers(keyed));
    long logTime = records.logTime();
    return rule.mayBeForgotten(
        keyed.ageMillis().orElseThrow(),
        rule.span(
            span(own, keyed, logTime, records),
            span(share(!own.isOfCallers), keyed, logTime, records)));
  }

  private boolean isFull(Keeping keeping, StateBatch records) {
    return rule.isFull(lasting.size(), keeping.mostOfCallers(), nextExpired(records).isPresent());
  }

  private void add(Keyed keyed, Outcome outcome, long index, StateBatch records) {
    IdempotencyShare share = share(rule.isInShareOfCallers(keyed));
    StoredKey key =
        new StoredKey(
            keyed.request(),
            records.logTime() + keyed.keeping().millis(),
            keyed.stamp().orElse(0L),
            outcome,
            new Outcome.First(keyed.copies(), keyed.leader()),
            share.isOfCallers);
    int bytes =
        rule.lasts(keyed)
            ? lasting.add(keyed.name(), key, records)
            : addTo(share, keyed, key, index, records);
    long mostBytes = keyed.keeping().answerBytes();
    if (mostBytes == 0 || bytes < LargeAnswers.LEAST_BYTES) return;
    LargeAnswers largeAnswers = share.largeAnswers;
    largeAnswers.add(new LargeAnswers.Listed(index, keyed.name(), bytes), records);
    while (largeAnswers.bytes() > mostBytes)
      dropAnswer(largeAnswers.takeOldest(index, records).orElseThrow(), records);
  }

  /** Returns the bytes of the record. */
  private int addTo(
      IdempotencyShare share, Keyed keyed, StoredKey key, long index, StateBatch records) {
    while (share.size() >= keyed.keeping().most()) forgetOldest(share, records);
    share.add(new Kept(index, key.untilMillis(), key.stamp(), keyed.name()));
    byte[] record = key.encode();
    records.set(RecordLayout.idempotencyKey(keyed.name()), record);
    return record.length;
  }

  private void forgetExpired(IdempotencyShare share, int most, long logTime, StateBatch records) {
    for (int left = most; left > 0 && share.size() > 0; left--) {
      if (rule.isRemembered(oldest(share, records).untilMillis(), logTime)) return;
      forgetOldest(share, records);
    }
  }

  private Optional<Kept> nextExpired(StateBatch records) {
    return lasting
        .next(records)
        .filter(key -> !rule.isRemembered(key.untilMillis(), records.logTime()));
  }

  private void forgetExpiredLasting(StateBatch records) {
    for (int left = LASTING_EXPIRIES; left > 0; left--) {
      Kept expired = nextExpired(records).orElse(null);
      if (expired == null) return;
      lasting.remove(expired.name(), expired.untilMillis(), records);
      highestDropped = rule.highestDropped(highestDropped, expired.stamp());
      ofCallers.largeAnswers.forgetThrough(expired.index(), records);
    }
  }

  /** The key stays, since a repetition would else be applied a second time. */
  private void dropAnswer(LargeAnswers.Listed listed, StateBatch records) {
    Optional<StoredKey> kept = lasting.find(listed.name(), records);
    kept.or(() -> StoredKey.read(RecordLayout.idempotencyKey(listed.name()), records))
        // The key may have expired, and been used again.
        .filter(key -> key.index() == listed.index())
        .ifPresent(key -> replace(listed.name(), key.withoutAnswer(), kept.isPresent(), records));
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
            ? StoredKey.read(key, records).orElseThrow().stamp()
            : dropped.stamp();
    records.remove(key);
    highestDropped = rule.highestDropped(highestDropped, stamp);
    share.largeAnswers.forgetThrough(dropped.index(), records);
  }
}
