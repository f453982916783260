package folkmoot.node.store;

import folkmoot.protocol.data.DataRules;
import folkmoot.protocol.data.IncrementRule;
import folkmoot.protocol.data.Told;
import folkmoot.protocol.data.VersionRule;
import folkmoot.protocol.load.StagedContent;
import folkmoot.protocol.membership.FormationRule;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommand.FormCluster;
import folkmoot.protocol.store.StoreCommandCodec;
import folkmoot.protocol.token.SessionToken;
import folkmoot.protocol.watch.EventRule;
import folkmoot.protocol.watch.EventRule.Deed;
import folkmoot.protocol.watch.HistoryBounds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * What a batch of commands does to the records, put together before any of it is written: the one
 * place that says what a change of keys means, for every store. What the batch did to a record is
 * remembered here, since the store does not show it yet.
 */
public final class StateBatch {
  /** The records as they were before the batch. */
  interface Before {
    /** The value of a record, null if there is none. */
    byte[] value(byte[] key);

    /** True if there is such a record; spares reading a large value. */
    boolean has(byte[] key);

    /**
     * The first {@link RecordLayout#HEAD_BYTES} bytes of its value or more, if there are so many;
     * null if there is no such record. Good until the next call; spares reading a large value.
     */
    byte[] head(byte[] key);

    /** Tells whether a hold keeps a key alive; unlike the records, as the batch has left it. */
    boolean keepsAlive(String key);

    /** Tells whether a user has a key that is not among these. */
    boolean hasUserKeyBeside(Set<ByteBuffer> keys);

    /** Returns false if it is certain that no key of a user is one of these, or between them. */
    default boolean mayHaveAny(byte[] first, byte[] last) {
      return true;
    }
  }

  private static final byte[] NOTHING = new byte[0];

  /** A batch copies so many bytes of stored values into the heap, and borrows the others. */
  private static final int MAX_COPIED_BYTES = 4 << 20;

  private final DataRules rules;
  private final Before before;
  // In the order in which records were first touched, which is the same at every replica.
  private final Map<ByteBuffer, Optional<byte[]>> changed = new LinkedHashMap<>();
  private final ExpiryChanges expiries;
  private final ChangeHistory history;
  private final StampLimit stampLimit;

  /** The heads of stored records that were looked up: a transaction needs each several times. */
  private final Map<ByteBuffer, Optional<byte[]>> heads = new HashMap<>();

  /**
   * Each of these changed records ends with the stored value of a key, which is read when needed.
   */
  private final Map<ByteBuffer, byte[]> borrowed = new HashMap<>();

  private long copiedBytes;
  private long logTime;
  private boolean mayHaveExpired;
  private long earliestPut = RecordLayout.NEVER;
  private boolean hasLoad;
  private boolean hasEvents;
  private Optional<StagedContent> adoption = Optional.empty();
  private long keys;
  private final boolean wasCountExact;
  private boolean skipsLookups;
  private int skippedLookups;
  private long versionBase;

  /**
   * @param history where changes of users' keys are noted
   */
  StateBatch(
      DataRules rules,
      Before before,
      ExpiryChanges expiries,
      ChangeHistory history,
      StampLimit stampLimit,
      RecordLayout.Progress progress,
      long versionBase) {
    this.versionBase = versionBase;
    this.history = history;
    this.stampLimit = stampLimit;
    this.expiries = expiries;
    this.rules = rules;
    this.before = before;
    this.keys = progress.keys();
    this.wasCountExact = progress.isExact();
  }

  /** The time of the log as of the entry that comes next. */
  void at(long now) {
    logTime = now;
  }

  /** Whether some key that is over may still have its record: then a put looks at what is there. */
  void mayHaveExpired(boolean may) {
    mayHaveExpired = may;
  }

  /** From now on so much is remembered of what changes. */
  void keep(HistoryBounds bounds) {
    history.keep(bounds);
  }

  /** From now on a plain put takes its key to exist, see {@link KeyCount}. */
  void skipLookups() {
    skipsLookups = true;
  }

  /** Returns how many puts have taken their keys to exist. */
  public int skippedLookups() {
    return skippedLookups;
  }

  /** Returns the progress with this batch. Keys that have expired count until they are removed. */
  RecordLayout.Progress progress(AppliedPoint end) {
    return new RecordLayout.Progress(end, keys, isCountExact());
  }

  private boolean isCountExact() {
    return wasCountExact && skippedLookups == 0;
  }

  /** Tells whether a user has a key with this batch. It is exact, whatever the count is. */
  @SuppressWarnings("ByteBufferBackingArray") // A batch wraps whole arrays.
  boolean hasKeys() {
    if (keys > 0 || isCountExact()) return keys > 0;
    return changed.entrySet().stream()
            .anyMatch(record ->
                record.getValue().isPresent() && RecordLayout.isUserKey(record.getKey().array()))
        || before.hasUserKeyBeside(changed.keySet());
  }

  StampLimit stampLimit() {
    return stampLimit;
  }

  /** Returns the base of versions as the batch has left it. */
  long versionBase() {
    return versionBase;
  }

  /**
   * Returns the new records by their keys, with an empty value for a removed one. A record that
   * borrows its value is complete only after {@link #complete}.
   */
  public Map<ByteBuffer, Optional<byte[]>> changed() {
    return changed;
  }

  /**
   * Returns the keys of the records that borrow their values. Together they may exceed the heap.
   */
  public Set<ByteBuffer> borrowers() {
    return borrowed.keySet();
  }

  /** Adds its borrowed value to a changed record. The store must not have the batch yet. */
  public byte[] complete(byte[] key, byte[] record) {
    byte[] source = borrowed.isEmpty() ? null : borrowed.get(ByteBuffer.wrap(key));
    return source == null ? record : RecordLayout.withValueOf(record, before.value(source));
  }

  /** Sets a record to these bytes, followed by the present value of a user's key. */
  void setWithValueOf(byte[] key, byte[] start, byte[] source) {
    ByteBuffer wrapped = ByteBuffer.wrap(source);
    boolean isStored = !changed.containsKey(wrapped) || borrowed.containsKey(wrapped);
    if (isStored && copiedBytes >= MAX_COPIED_BYTES) {
      set(key, start);
      borrowed.put(ByteBuffer.wrap(key), source);
      return;
    }
    byte[] record = RecordLayout.withValueOf(start, value(source).orElseThrow());
    if (isStored) copiedBytes += record.length;
    set(key, record);
  }

  /** Returns true if the batch has a {@link StoreCommand.Load}. */
  boolean hasLoad() {
    return hasLoad;
  }

  /** Returns true if the batch appends to a stream. */
  public boolean hasEvents() {
    return hasEvents;
  }

  /** Adds a change of keys that {@link Holds} has let through. */
  Outcome add(StoreCommand.Change change, long index) {
    return switch (change) {
      case StoreCommand.Put put -> {
        put(put.key(), put.value(), index);
        yield Outcome.done(index, 1);
      }
      case StoreCommand.PutFor put -> {
        put(put.key(), put.value(), index, logTime + put.ttlMillis());
        yield Outcome.done(index, 1);
      }
      case StoreCommand.Delete delete ->
          delete(delete.key()) ? Outcome.done(index, 1) : Outcome.absent(index);
      case StoreCommand.PutAll all -> {
        all.updates().forEach((key, value) -> put(key, value, index));
        yield Outcome.done(index, all.updates().size());
      }
      case StoreCommand.Load load -> load(load.keys().updates(), index);
      case StoreCommand.When when -> add(when, index);
      case StoreCommand.Increment add -> add(add, index);
      case StoreCommand.Checkpoint _ -> Outcome.nothing(index);
      case StoreCommand.Rebase rebase -> add(rebase, index);
      case StoreCommand.SkipPositions skip -> {
        new StreamPositions(this).skip(skip.above());
        yield Outcome.nothing(index);
      }
      case StoreCommand.Transact transact ->
          new TransactionRun(rules, this, index).run(transact.transaction());
      case StoreCommand.Bundle _,
          StoreCommand.Holding _,
          StoreCommand.Loading _,
          StoreCommand.After _ ->
          throw new IllegalArgumentException(
              "a change that the batch does not apply itself: " + change);
    };
  }

  /** One search of the store mostly shows that all keys are new. */
  private Outcome load(SortedMap<String, byte[]> updates, long index) {
    history.clear(this);
    hasLoad = true;
    if (updates.isEmpty()) return Outcome.done(index, 0);
    List<byte[]> storedKeys = updates.keySet().stream().map(RecordLayout::userKey).toList();
    boolean mayExist =
        before.mayHaveAny(
            Collections.min(storedKeys, Arrays::compareUnsigned),
            Collections.max(storedKeys, Arrays::compareUnsigned));
    Iterator<byte[]> values = updates.values().iterator();
    for (byte[] stored : storedKeys) {
      boolean exists = (mayExist || changed.containsKey(ByteBuffer.wrap(stored))) && has(stored);
      if (!exists) keys++;
      set(stored, RecordLayout.value(index, values.next()));
    }
    return Outcome.done(index, updates.size());
  }

  /** The store is to add the staged records. It has no keys, and watchers see none of them. */
  void adopt(StagedContent content) {
    history.clear(this);
    keys += content.records();
    adoption = Optional.of(content);
  }

  public Optional<StagedContent> adoption() {
    return adoption;
  }

  /** The state depends on this in other groups from now on. */
  void dependOn(SessionToken seen) {
    SessionToken before = RecordLayout.behind(value(RecordLayout.BEHIND));
    SessionToken more = before.andInState(seen);
    if (!more.equals(before)) set(RecordLayout.BEHIND, RecordLayout.behind(more));
  }

  /** Makes changes as if at the time of an earlier entry, and with its index as their version. */
  void asOf(long earlierMillis, long version, Runnable changes) {
    long now = logTime;
    logTime = earlierMillis;
    history.withVersion(version, changes);
    logTime = now;
  }

  private Outcome add(StoreCommand.Rebase rebase, long index) {
    if (VersionRule.refusesStamps(rebase.base())) stampLimit.raise(this);
    versionBase = VersionRule.rebased(versionBase, index, rebase.base());
    set(RecordLayout.VERSION_BASE, RecordLayout.value(versionBase, NOTHING));
    return Outcome.nothing(index);
  }

  private Outcome add(StoreCommand.When when, long index) {
    long version = version(when.change().key());
    if (when.change() instanceof StoreCommand.Delete && version == 0) return Outcome.absent(index);
    return rules.condition().holds(when.condition(), version)
        ? add(when.change(), index)
        : Outcome.telling(Outcome.Kind.NOT_MATCHED, index, 0, Told.number(version));
  }

  private Outcome add(StoreCommand.Increment add, long index) {
    IncrementRule.Sum sum =
        rules.increment().add(user(add.key()).map(StateStore.Versioned::value), add.by());
    if (sum == IncrementRule.Sum.None.NOT_AN_INTEGER)
      return Outcome.refused(Outcome.Kind.NOT_AN_INTEGER, index);
    if (sum == IncrementRule.Sum.None.OUT_OF_RANGE)
      return Outcome.refused(Outcome.Kind.OUT_OF_RANGE, index);
    long value = ((IncrementRule.Sum.Is) sum).value();
    byte[] json = Long.toString(value).getBytes(StandardCharsets.US_ASCII);
    // It is the same key, and is there for as long as it was.
    long until = user(add.key()).isEmpty() ? RecordLayout.NEVER : until(add.key());
    if (until == RecordLayout.NEVER) put(add.key(), json, index);
    else put(add.key(), json, index, until);
    return Outcome.telling(Outcome.Kind.COUNTED, index, 1, Told.number(value));
  }

  void put(String key, byte[] value, long version) {
    byte[] stored = RecordLayout.userKey(key);
    EventRule.Before was = before(stored);
    history.note(was, Deed.PUT, stored, value, this);
    put(stored, was, value, version);
  }

  /** Puts the version of a stream, or the last position of all streams. */
  void putOfCounter(String key, byte[] value, long version) {
    byte[] stored = RecordLayout.userKey(key);
    EventRule.Before was = before(stored);
    history.noteCounter(was, stored, value, this);
    put(stored, was, value, version);
  }

  private EventRule.Before before(byte[] stored) {
    if (mayHaveExpired) return was(head(stored));
    if (!skipsLookups || known(stored) != null) return was(has(stored));
    skippedLookups++;
    return EventRule.Before.A_VALUE;
  }

  private void put(byte[] stored, EventRule.Before was, byte[] value, long version) {
    if (was == EventRule.Before.NOTHING) keys++;
    set(stored, RecordLayout.value(version, value));
  }

  /** Puts a key of an event. It has never been there, which saves the lookup. */
  void putOfEvent(String key, byte[] value, long version) {
    hasEvents = true;
    byte[] stored = RecordLayout.userKey(key);
    history.noteEvent(stored, value, this);
    put(stored, EventRule.Before.NOTHING, value, version);
  }

  private static EventRule.Before was(boolean there) {
    return there ? EventRule.Before.A_VALUE : EventRule.Before.NOTHING;
  }

  private EventRule.Before was(byte[] head) {
    return head == null || isAlive(head) ? was(head != null) : EventRule.Before.AN_EXPIRED_VALUE;
  }

  private void put(String key, byte[] value, long version, long until) {
    byte[] stored = RecordLayout.userKey(key);
    byte[] head = head(stored);
    history.note(was(head), Deed.PUT, stored, value, this);
    if (head == null) keys++;
    setUntil(stored, value, version, until);
  }

  void putFor(String key, byte[] value, long version, long ttlMillis) {
    put(key, value, version, logTime + ttlMillis);
  }

  /** Changes only when a key expires, and returns its version; 0 if there is none. */
  long extend(String key, long ttlMillis) {
    long version = version(key);
    if (version == 0) return 0;
    byte[] stored = RecordLayout.userKey(key);
    long until = logTime + ttlMillis;
    moveExpiry(stored, until);
    setWithValueOf(stored, RecordLayout.value(version - versionBase, until, NOTHING), stored);
    return version;
  }

  /** Returns the number of a marker; 0 if there is none. */
  long marker(String name) {
    return value(RecordLayout.marker(name))
        .filter(this::isAlive)
        .map(RecordLayout::version)
        .orElse(0L);
  }

  void mark(String name, long number, long ttlMillis) {
    setUntil(RecordLayout.marker(name), NOTHING, number, logTime + ttlMillis);
  }

  long logTime() {
    return logTime;
  }

  private void setUntil(byte[] stored, byte[] value, long version, long until) {
    moveExpiry(stored, until);
    set(stored, RecordLayout.value(version, until, value));
  }

  private void moveExpiry(byte[] stored, long until) {
    byte[] head = head(stored);
    if (head != null) forgetExpiry(stored, head);
    byte[] expiry = RecordLayout.expiry(until, stored);
    set(expiry, NOTHING);
    expiries.added(expiry);
    earliestPut = Math.min(earliestPut, until);
  }

  /** The earliest that anything which the batch has put expires. */
  long earliestPut() {
    return earliestPut;
  }

  /** False if there was none. */
  boolean delete(String key) {
    byte[] stored = RecordLayout.userKey(key);
    byte[] head = head(stored);
    history.note(was(head), Deed.DELETE, stored, NOTHING, this);
    if (head == null) return false;
    boolean was = isAlive(head);
    forgetExpiry(stored, head);
    keys--;
    remove(stored);
    return was;
  }

  /** A put without a time leaves that of the put before it behind; its own time takes it away. */
  private void forgetExpiry(byte[] stored, byte[] head) {
    long until = RecordLayout.until(head);
    if (until != RecordLayout.NEVER) forget(RecordLayout.expiry(until, stored));
  }

  private void forget(byte[] expiry) {
    remove(expiry);
    expiries.removed(expiry);
  }

  /**
   * The first that is to expire, if any is.
   *
   * @param from nothing before it is left
   */
  Optional<byte[]> firstExpiry(byte[] from) {
    return expiries.first(from, logTime);
  }

  /** Takes away a user's key whose time is over. */
  void expireIfOver(String key) {
    byte[] stored = RecordLayout.userKey(key);
    byte[] head = head(stored);
    if (head != null && !isAlive(head))
      expire(RecordLayout.expiry(RecordLayout.until(head), stored));
  }

  /** Takes away what expires by this record, unless it was put anew since, or is held. */
  void expire(byte[] expiry) {
    forget(expiry);
    byte[] stored = RecordLayout.expiring(expiry);
    if (RecordLayout.isUserKey(stored) && before.keepsAlive(RecordLayout.userKeyText(stored)))
      return;
    byte[] head = head(stored);
    if (head == null || RecordLayout.until(head) != RecordLayout.expiresAt(expiry)) return;
    if (RecordLayout.isUserKey(stored)) {
      history.note(EventRule.Before.AN_EXPIRED_VALUE, Deed.EXPIRE, stored, NOTHING, this);
      keys--;
    }
    remove(stored);
  }

  /** See {@link StateStore#formation()}. */
  void form(FormCluster form) {
    Optional<FormCluster> standing = formation(value(RecordLayout.FORMATION_KEY));
    if (FormationRule.STRICT.accepts(standing, form)) {
      set(RecordLayout.FORMATION_KEY, StoreCommandCodec.encode(form));
    }
  }

  static Optional<FormCluster> formation(Optional<byte[]> record) {
    return record.map(bytes -> (FormCluster) StoreCommandCodec.decode(bytes));
  }

  /** Sets a record that is no user's. */
  void set(byte[] key, byte[] value) {
    change(ByteBuffer.wrap(key), Optional.of(value));
  }

  /** Removes a record that is no user's. */
  void remove(byte[] key) {
    change(ByteBuffer.wrap(key), Optional.empty());
  }

  private void change(ByteBuffer key, Optional<byte[]> record) {
    changed.put(key, record);
    if (!borrowed.isEmpty()) borrowed.remove(key);
  }

  /** The value of a record as the batch has left it. */
  Optional<byte[]> value(byte[] key) {
    Optional<byte[]> known = changed.get(ByteBuffer.wrap(key));
    if (known != null) return known.map(record -> complete(key, record));
    ByteBuffer wrapped = ByteBuffer.wrap(key);
    if (Optional.empty().equals(heads.get(wrapped))) return Optional.empty();
    Optional<byte[]> value = Optional.ofNullable(before.value(key));
    heads.put(wrapped, value.map(StateBatch::headOf));
    return value;
  }

  private static byte[] headOf(byte[] record) {
    return Arrays.copyOf(record, Math.min(record.length, RecordLayout.HEAD_BYTES));
  }

  /** A user's key as the batch has left it. Its version lacks the base. */
  Optional<StateStore.Versioned> user(String key) {
    return value(RecordLayout.userKey(key)).filter(this::isAlive).map(RecordLayout::versioned);
  }

  private boolean isAlive(byte[] head) {
    long until = RecordLayout.until(head);
    return until == RecordLayout.NEVER || !rules.expiry().isOver(until, logTime);
  }

  private long until(String key) {
    byte[] head = head(RecordLayout.userKey(key));
    return head == null ? RecordLayout.NEVER : RecordLayout.until(head);
  }

  private byte[] head(byte[] stored) {
    Optional<byte[]> known = changed.get(ByteBuffer.wrap(stored));
    if (known != null) return known.orElse(null);
    return heads
        .computeIfAbsent(
            ByteBuffer.wrap(stored),
            first -> Optional.ofNullable(before.head(stored)).map(StateBatch::headOf))
        .orElse(null);
  }

  /** The version of a user's key with the base, 0 if there is none. */
  long version(String key) {
    byte[] head = head(RecordLayout.userKey(key));
    return head == null || !isAlive(head) ? 0 : versionBase + RecordLayout.version(head);
  }

  private boolean has(byte[] key) {
    Optional<byte[]> known = known(key);
    return known != null ? known.isPresent() : before.has(key);
  }

  /** Returns null if the batch has neither changed the record nor looked it up. */
  private Optional<byte[]> known(byte[] key) {
    ByteBuffer wrapped = ByteBuffer.wrap(key);
    Optional<byte[]> record = changed.get(wrapped);
    return record != null || heads.isEmpty() ? record : heads.get(wrapped);
  }
}
