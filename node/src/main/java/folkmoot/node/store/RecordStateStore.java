package folkmoot.node.store;

import folkmoot.node.store.RecordLayout.Progress;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.client.LoadCall;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.VersionRule;
import folkmoot.protocol.hold.HoldState;
import folkmoot.protocol.load.LoadAnswer;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.raft.ConfigurationEntry;
import folkmoot.protocol.split.Seal;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitProgress;
import folkmoot.protocol.split.SplitRule;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.token.SessionToken;
import folkmoot.protocol.watch.HistoryBounds;
import folkmoot.protocol.watch.Position;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * What all stores do alike: commands become records, and records answer. A store only keeps the
 * records; whatever is in them is in every store and in every snapshot.
 */
public abstract class RecordStateStore implements StateStore, StateBatch.Before {
  /** A page ends when it has read so many bytes, also if it returns none of them. */
  private static final int MAX_SCANNED_BYTES = 16 << 20;

  private final StateRules rules;
  private final KeyCount count;
  private BooleanSupplier maySizeLag = () -> false;
  private Progress progress = Progress.START;
  private Optional<StoreCommand.FormCluster> formation = Optional.empty();
  private final ChildStates children;
  private SplitState split;
  private Loads loads;
  private Holds holds;
  private Deduplicator deduplicator;
  private StampLimit stampLimit;
  private Expiries expiries;
  private ExpiryChanges expiryChanges;
  private TermStarts terms;
  private SessionToken behind = SessionToken.EMPTY;
  private ChangeHistory history;
  private BatchHistory batches;
  private final Set<RecordSnapshot> open = ConcurrentHashMap.newKeySet();
  private DiskBudget.Room room = DiskBudget.unlimited();
  private long firstBase;
  private boolean replacesFormerData;
  private long loggedBase;
  private long lastCrossing;
  private boolean closed;

  /**
   * @param rules by which it applies commands
   * @param busyPutsPerSecond see {@link KeyCount}
   */
  @SuppressWarnings("this-escape") // The constructor of ChildStates only keeps the reference.
  protected RecordStateStore(StateRules rules, int busyPutsPerSecond) {
    this.rules = rules;
    this.count = new KeyCount(busyPutsPerSecond);
    this.children = new ChildStates(rules.splits().stages(), this);
  }

  /** Writes a batch, all of it or, if this throws, nothing. */
  protected abstract void write(Progress next, StateBatch batch);

  /** Returns the records that {@link #write} adds if its batch has an adoption. */
  protected abstract StagedRecords stagedRecords();

  /** Begins to fill these children, which no replica has opened. */
  protected abstract ChildStaging stageChildren(List<String> groups, SplitRule rule);

  /** Deletes the children of a cancelled split. */
  protected abstract void deleteChildren(List<String> groups);

  /** The next batch has many new keys, and more such batches will probably follow. */
  protected void expectLoad() {}

  /** Notes that {@link #has} has found its key. */
  protected final void onFound(boolean isOnDisk) {
    if (isOnDisk) count.onSlowLookup();
    else count.onQuickLookup();
  }

  /** The content from a key on. The cursor must be closed before the next batch is written. */
  protected abstract RecordCursor from(byte[] key);

  /** Returns the records from a key on. It may leave out those from {@code upper} on. */
  protected RecordCursor between(byte[] lower, byte[] upper) {
    return from(lower);
  }

  /** Like {@link #between}, but the cursor outlasts later batches, and any thread may move it. */
  protected RecordCursor lasting(byte[] lower, byte[] upper) {
    return between(lower, upper);
  }

  /** Returns the records with a prefix, and perhaps later ones. */
  final RecordCursor within(byte[] prefix) {
    return between(prefix, RecordLayout.endOf(prefix));
  }

  /** Returns the expiry times from this one on, and perhaps later records. */
  final RecordCursor expiriesFrom(byte[] first) {
    return between(first, RecordLayout.endOf(RecordLayout.firstExpiry()));
  }

  /**
   * Returns the records of a range in descending order, perhaps with {@code upper} and lower ones.
   */
  protected abstract RecordCursor descending(byte[] lower, byte[] upper);

  protected abstract IdempotencyRoom idempotencyRoom();

  /** Lets go of what the store holds; called once. */
  protected abstract void release();

  /** Takes the records to be those of another state. */
  protected final void become(Progress found) {
    progress = found;
    lastCrossing = rules.holds().cut().crossingAfterStart(found.applied().index());
    formation = StateBatch.formation(Optional.ofNullable(value(RecordLayout.FORMATION_KEY)));
    behind = RecordLayout.behind(Optional.ofNullable(value(RecordLayout.BEHIND)));
    byte[] base = value(RecordLayout.VERSION_BASE);
    loggedBase = base == null ? 0 : RecordLayout.version(base);
    remember();
    children.follow(split.command());
  }

  private void remember() {
    loads = new Loads(rules.loads(), this);
    holds = new Holds(rules, this, loads);
    split = new SplitState(rules.splits().stages(), this);
    closeDeduplicator();
    deduplicator = new Deduplicator(rules, this, holds, split);
    stampLimit = new StampLimit(rules.once().idempotency(), this);
    expiries = new Expiries(rules.data().expiry(), this);
    expiryChanges = new ExpiryChanges(this::expiriesFrom);
    terms = new TermStarts(this);
    history = new ChangeHistory(rules.watch(), this, progress.applied().index());
    batches = new BatchHistory(this);
  }

  /** Visits the records whose keys begin so and whose values have a version, in their order. */
  final void each(byte[] prefix, BiConsumer<byte[], Versioned> visitor) {
    try (RecordCursor records = within(prefix)) {
      while (records.next() && RecordLayout.startsWith(records.key(), prefix)) {
        visitor.accept(records.key(), RecordLayout.versioned(records.value()));
      }
    }
  }

  /** Puts what is staged in the place of the state, durably. */
  protected abstract Progress replaceByStaged();

  /** Called when a snapshot is closed; by whatever thread. */
  protected abstract Runnable whenReleased();

  @Override
  public final StateSnapshot snapshot() {
    checkOpen();
    return snapshotOf(lasting(new byte[0], RecordLayout.afterAll()));
  }

  protected final StateSnapshot snapshotOf(RecordCursor records) {
    Runnable released = whenReleased();
    RecordSnapshot snapshot =
        new RecordSnapshot(
            progress,
            records,
            storedBytes(),
            closed -> {
              open.remove(closed);
              released.run();
            });
    open.add(snapshot);
    return snapshot;
  }

  @Override
  public final void install() {
    checkOpen();
    AppliedPoint staged = staged().orElse(AppliedPoint.START);
    Invariants.check(
        staged.index() > progress.applied().index() && staged.term() >= progress.applied().term(),
        "what is installed, %s, is further than the state %s",
        staged,
        progress.applied());
    count.stop();
    become(replaceByStaged());
    dropEndedLoad();
  }

  protected final void dropEndedLoad() {
    stagedRecords().dropUnlessNeeded(loads.open(), appliedIndex());
  }

  @Override
  public final LoadAnswer load(LoadCall call, boolean isAboveReserve) {
    checkOpen();
    if (call.load() > appliedIndex()) return LoadAnswer.of(LoadAnswer.Status.BUSY, 0);
    return call.load() != 0 && call.load() == loads.open()
        ? stagedRecords().answer(call, isAboveReserve)
        : LoadAnswer.of(LoadAnswer.Status.ENDED, 0);
  }

  @Override
  public final long cutThrough() {
    return rules.loads().cutThrough(loads.adoptionIndex());
  }

  @Override
  public final SplitProgress split() {
    return split.command().number() == 0
        ? SplitProgress.NONE
        : new SplitProgress(
            split.command(),
            split.seal(),
            split.isDrained(),
            children.fill(),
            children.percent(progress.keys()));
  }

  @Override
  public final void fillChildren(boolean isAboveReserve) {
    checkOpen();
    children.advance(split.seal(), isAboveReserve);
  }

  @Override
  public final boolean divide(SplitCommand sealing, Seal seal, List<String> wanted) {
    checkOpen();
    return children.divide(sealing, seal, wanted);
  }

  @Override
  public final void limitTo(DiskBudget.Room limited) {
    room = limited;
  }

  @Override
  public final DiskBudget.Room room() {
    return room;
  }

  @Override
  public final int idempotencyKeys() {
    return deduplicator.idempotencyKeys();
  }

  final LastingKeys lastingKeys() {
    return deduplicator.lastingKeys();
  }

  @Override
  public final boolean servesReads() {
    return split.servesReads();
  }

  final byte[] historyOfChild() {
    return history.headOfChild(rules.splits().ancestors());
  }

  public final boolean isOpen() {
    return !closed;
  }

  protected final void checkOpen() {
    Invariants.check(!closed, "a store that is used is open");
  }

  @Override
  public final List<Outcome> apply(List<Change> changes) {
    checkOpen();
    if (changes.isEmpty()) return List.of();
    AppliedPoint end = progress.applied().after(changes);
    StateBatch written =
        new StateBatch(
            rules.data(), this, expiryChanges, history, stampLimit, progress, versionBase());
    if (maySizeLag.getAsBoolean()
        && !isDamaged()
        && count.skipsLookups(progress.keys(), logTime(), this::storedBytes)) written.skipLookups();
    List<Outcome> outcomes = new ArrayList<>(changes.size());
    Progress next;
    try {
      for (Change change : changes) {
        terms.pass(change, written);
        deduplicator.pass(change);
        written.at(deduplicator.logTime());
        if (split.timePasses()) stampLimit.pass(replacesFormerData, written);
        history.at(change.index());
        boolean isBehind = split.timePasses() && expiries.pass(written, deduplicator.logTime());
        written.mayHaveExpired(isBehind);
        batches.pass(change, outcomes, written);
        outcomes.add(deduplicator.apply(change, written));
        loads.after(change, written, holds);
        if (Crossings.isOne(change, rules.holds().cut())) lastCrossing = change.index();
        expiries.put(written.earliestPut());
        history.ends(written);
      }
      deduplicator.save(written);
      history.save(written);
      next = written.progress(end);
      if (written.hasLoad()) expectLoad();
      if (written.adoption().isPresent()) {
        Invariants.check(changes.size() == 1, "an adoption is a batch of its own");
        stagedRecords().require(written.adoption().get());
      }
      children.mirror(written, end.index());
      write(next, written);
    } catch (RuntimeException failed) {
      if (failed instanceof StoreFailedException ofDisk) children.onFailedBatch(ofDisk);

      // Nothing was applied, and whoever tries again must not be told that it was.
      remember();
      throw failed;
    }
    progress = next;
    count.onSkipped(written.skippedLookups());
    expiryChanges.onWritten(written.adoption().isPresent());
    children.follow(split.command());
    dropEndedLoad();
    if (written.versionBase() != versionBase()) loggedBase = written.versionBase();
    Optional<byte[]> formed = written.changed().get(ByteBuffer.wrap(RecordLayout.FORMATION_KEY));
    if (formed != null) formation = StateBatch.formation(formed);
    Optional<byte[]> dependsOn = written.changed().get(ByteBuffer.wrap(RecordLayout.BEHIND));
    if (dependsOn != null) behind = RecordLayout.behind(dependsOn);
    return outcomes;
  }

  @Override
  public final void startVersionsAt(long base) {
    firstBase = base == VersionRule.ONLY_STAMPS ? 0 : base;
    replacesFormerData = VersionRule.refusesStamps(base);
  }

  @Override
  public final long versionBase() {
    return Math.max(firstBase, loggedBase);
  }

  private Versioned withBase(byte[] record) {
    Versioned stored = RecordLayout.versioned(record);
    return new Versioned(stored.value(), versionBase() + stored.version());
  }

  @Override
  public final Optional<Versioned> get(String key) {
    checkOpen();
    return Optional.ofNullable(value(RecordLayout.userKey(key)))
        .filter(record -> !isOver(record) || keepsAlive(key))
        .map(this::withBase);
  }

  private boolean isOver(byte[] head) {
    long until = RecordLayout.until(head);
    return until != RecordLayout.NEVER
        && rules.data().expiry().isOver(until, deduplicator.logTime());
  }

  private boolean isAlive(byte[] key, byte[] head) {
    return !isOver(head) || keepsAlive(RecordLayout.userKeyText(key));
  }

  @Override
  public final boolean keepsAlive(String key) {
    return holds.keepsAlive(key);
  }

  @Override
  public final HoldState holds() {
    return holds.state();
  }

  @Override
  public final long nextExpiry() {
    return split.timePasses() ? Math.min(expiries.earliest(), loads.end()) : RecordLayout.NEVER;
  }

  @Override
  public final Page scan(ScanRange range) {
    checkOpen();
    List<ScanRange.Item> items = new ArrayList<>();
    byte[] lower = RecordLayout.userKey(range.lower());
    byte[] upper = RecordLayout.userKey(range.upper());
    if (Arrays.compareUnsigned(lower, upper) >= 0) return new Page(items, false);
    long bytes = 0;
    long scannedBytes = 0;
    int found = 0;
    try (RecordCursor records =
        range.reverse() ? descending(lower, upper) : between(lower, upper)) {
      while (records.next()) {
        byte[] key = records.key();
        if (range.reverse() && Arrays.equals(key, upper)) continue;
        if (Arrays.compareUnsigned(key, lower) < 0 || Arrays.compareUnsigned(key, upper) >= 0)
          break;
        if (scannedBytes >= Math.max(MAX_SCANNED_BYTES, range.mostBytes()) && !items.isEmpty())
          return new Page(items, true);
        byte[] record = records.value();
        scannedBytes += record.length;
        if (!isAlive(key, record)) continue;
        if (found++ == range.limit()) return new Page(items, true);
        ScanRange.Item item = item(key, record, range.content());
        Optional<ScanRange.Item> target =
            range.content() == ScanRange.Content.VALUES_AND_TARGETS
                ? target(item)
                : Optional.empty();
        bytes +=
            key.length
                - 1
                + item.value().length
                + target.map(named -> named.value().length).orElse(0);
        if (bytes > range.mostBytes() && !items.isEmpty()) return new Page(items, true);
        items.add(item);
        target.ifPresent(items::add);
      }
    }
    return new Page(items, false);
  }

  private Optional<ScanRange.Item> target(ScanRange.Item reference) {
    String key = new String(reference.value(), StandardCharsets.UTF_8);
    return get(key).map(found -> new ScanRange.Item(key, found.version(), found.value()));
  }

  private ScanRange.Item item(byte[] key, byte[] record, ScanRange.Content content) {
    long until = RecordLayout.until(record);
    return new ScanRange.Item(
        RecordLayout.userKeyText(key),
        versionBase() + RecordLayout.version(record),
        content == ScanRange.Content.KEYS ? new byte[0] : RecordLayout.versioned(record).value(),
        content == ScanRange.Content.VALUES_AND_EXPIRY && until != RecordLayout.NEVER
            ? Optional.of(until)
            : Optional.empty());
  }

  @Override
  public final Changes changes(Position seen, int mostBytes) {
    checkOpen();
    long base = versionBase();
    if (base == 0) return history.after(seen, mostBytes, this, appliedIndex());
    Position inLog = seen.index() > base ? seen.plus(-base) : Position.START;
    Changes found = history.after(inLog, mostBytes, this, appliedIndex());
    // A watcher that has seen nothing begins at the start, whatever the base is.
    boolean hasAll = seen.equals(Position.START) && found.oldest().equals(Position.START);
    return new Changes(
        hasAll ? Position.START : found.oldest().plus(base),
        base + found.appliedIndex(),
        found.pages().stream()
            .map(page -> new ChangePage(page.first().plus(base), page.changes()))
            .toList(),
        found.more());
  }

  @Override
  public final HistoryBounds historyBounds() {
    return history.bounds();
  }

  @Override
  public final List<String> firstKeys(int limit) {
    checkOpen();
    if (limit == 0) return List.of();
    List<String> keys = new ArrayList<>();
    long scannedBytes = 0;
    try (RecordCursor records = within(RecordLayout.FIRST_USER_KEY)) {
      while (keys.size() < limit
          && scannedBytes < MAX_SCANNED_BYTES
          && records.next()
          && RecordLayout.isUserKey(records.key())) {
        byte[] record = records.value();
        scannedBytes += record.length;
        if (isAlive(records.key(), record)) keys.add(RecordLayout.userKeyText(records.key()));
      }
    }
    return keys;
  }

  @Override
  public final long size() {
    return Math.max(0, progress.keys() - expired());
  }

  @Override
  public final void letSizeLag(BooleanSupplier isAllowed) {
    maySizeLag = isAllowed;
  }

  @Override
  public final boolean isSizeExact() {
    return progress.isExact();
  }

  @Override
  public final boolean countKeys() {
    checkOpen();
    if (progress.isExact()) return false;
    try {
      progress =
          count.advance(
              progress,
              () -> lasting(RecordLayout.FIRST_USER_KEY, RecordLayout.firstAfterUserKeys()));
    } catch (StoreFailedException failed) {
      count.stop();
      throw failed;
    }
    return count.isCounting();
  }

  @Override
  public final boolean hasUserKeyBeside(Set<ByteBuffer> keys) {
    try (RecordCursor records = within(RecordLayout.FIRST_USER_KEY)) {
      while (records.next() && RecordLayout.isUserKey(records.key()))
        if (!keys.contains(ByteBuffer.wrap(records.key()))) return true;
    }
    return false;
  }

  /** How many keys are over and not taken away yet: mostly none. */
  private long expired() {
    long logTime = deduplicator.logTime();
    if (!rules.data().expiry().isOver(expiries.earliest(), logTime)) return 0;
    long expired = 0;
    try (RecordCursor records = expiriesFrom(expiries.gone())) {
      while (records.next() && RecordLayout.isExpiry(records.key())) {
        long until = RecordLayout.expiresAt(records.key());
        if (!rules.data().expiry().isOver(until, logTime)) break;
        byte[] stored = RecordLayout.expiring(records.key());
        byte[] head = RecordLayout.isUserKey(stored) ? head(stored) : null;
        if (head != null && RecordLayout.until(head) == until) expired++;
      }
    }
    return expired;
  }

  @Override
  public final long appliedIndex() {
    return progress.applied().index();
  }

  @Override
  public final long appliedTerm() {
    return progress.applied().term();
  }

  @Override
  public final SessionToken behind() {
    return behind;
  }

  @Override
  public final long logTime() {
    return deduplicator.logTime();
  }

  @Override
  public final List<AppliedPoint> termStarts() {
    return terms.all();
  }

  @Override
  public final BatchEnd lastBatch() {
    return batches.last();
  }

  @Override
  public final Optional<StoreCommand.FormCluster> formation() {
    return formation;
  }

  @Override
  public final void close() {
    if (closed) return;
    closed = true;
    for (RecordSnapshot snapshot : List.copyOf(open)) snapshot.close();
    count.stop();
    children.close();
    room.close();
    closeDeduplicator();
    release();
  }

  /** A store that fails while it opens calls this, too. */
  protected final void closeDeduplicator() {
    if (deduplicator != null) deduplicator.close();
  }

  @Override
  public final Optional<ConfigurationEntry> configuration() {
    return Optional.ofNullable(value(RecordLayout.CONFIGURATION)).map(ConfigurationEntry::decode);
  }

  @Override
  public final long lastCrossing() {
    return lastCrossing;
  }
}
