package folkmoot.node.quorum;

import folkmoot.node.store.RowStore;
import folkmoot.node.store.RowStore.Row;
import folkmoot.protocol.quorum.Change;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.Dot;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.KeyState.Latest;
import folkmoot.protocol.quorum.KeyState.Nothing;
import folkmoot.protocol.quorum.KeyState.Siblings;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.quorum.ReadContext;
import folkmoot.protocol.quorum.Report;
import folkmoot.protocol.quorum.Reports;
import folkmoot.protocol.quorum.Roster;
import folkmoot.protocol.quorum.SeenWrites;
import folkmoot.protocol.quorum.SkewRule;
import folkmoot.protocol.quorum.Version;
import folkmoot.protocol.quorum.Write;
import folkmoot.protocol.quorum.Writer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Changes the data of a partition at this node. Changes are written in batches, and later ones
 * build on earlier ones that are not durable yet. Clients and other members are told only what is
 * durable.
 */
final class Partition {
  /** Most rows that one look at old ones deletes. */
  private static final int MOST_OLD = 2000;

  /** One look at expired keys ends when it has read so many bytes of values. */
  private static final int MOST_EXPIRED_BYTES = 64 << 20;

  /** It also ends when so many bytes of their living siblings wait for the disk. */
  private static final int MOST_KEPT_BYTES = 8 << 20;

  /** Most keys in {@link #givenAhead}. */
  private static final int MOST_GIVEN_AHEAD = 64;

  /**
   * Changes that are written at once.
   *
   * @param own writes that this node coordinates, with the states that they led to
   */
  record Batch(List<Row> rows, List<Change> own) {}

  /**
   * The state of a key before and after a change.
   *
   * @param isNews whether the change brought a write that was not seen before
   */
  record Changed(Optional<KeyState> before, Optional<KeyState> after, boolean isNews) {}

  /** A write that this node coordinates. */
  record Coordinated(Dot dot, long timeMicros, Changed changed) {}

  /** Changes that are not durable. */
  private static final class Unsynced {
    private final SortedMap<String, Optional<KeyState>> states = new TreeMap<>();
    private final SortedMap<String, Boolean> deletions = new TreeMap<>();
    private final SortedMap<Dot, String> writes = new TreeMap<>();
    private final SortedMap<String, List<Dot>> own = new TreeMap<>();
    private final List<Row> old = new ArrayList<>();
    private final List<Row> expiries = new ArrayList<>();
    private long stateBytes;
  }

  private final Rows rows;
  private final PartitionReader reader;
  private final ConflictPolicy policy;
  private final QuorumRules rules;
  private final LongSupplier horizonMicros;
  private Progress durable;

  /** The latest that was given to the disk; null before the first. */
  private Progress taken;

  private Progress now;
  private Unsynced underWay = new Unsynced();
  private Unsynced next = new Unsynced();

  /**
   * The times of recent writes of this node that were beyond the horizon, by key. A deletion of
   * siblings keeps no time, so the next write would repeat its version.
   */
  private final SortedMap<String, Long> givenAhead = new TreeMap<>();

  /** Where the next look at deleted keys begins. */
  private String nextDeleted = "";

  /**
   * @param begin where the replica is if there is nothing on the disk
   * @param horizonMicros see {@link folkmoot.protocol.quorum.HorizonRule}
   */
  Partition(
      String group,
      RowStore store,
      ConflictPolicy policy,
      QuorumRules rules,
      Progress begin,
      LongSupplier horizonMicros) {
    this.rows = new Rows(group);
    this.reader = new PartitionReader(store, rows);
    this.policy = policy;
    this.rules = rules;
    this.horizonMicros = horizonMicros;
    Optional<Progress> known = reader.progress();
    this.durable = known.orElse(begin);
    this.taken = known.orElse(null);
    this.now = durable;
  }

  PartitionReader reader() {
    return reader;
  }

  /** Where the replica is after a crash. */
  Progress durable() {
    return durable;
  }

  /** Where it is once all changes are durable. */
  Progress now() {
    return now;
  }

  /** Tells whether this copy counts in writes, and in reads of up to a majority. */
  boolean counts() {
    return counts(1);
  }

  /** Tells whether this copy counts in a read that awaits so many replies. */
  boolean counts(int replies) {
    if (durable.isComplete()) return true;
    // A newcomer needs a source even if it takes the place of the only member.
    int members = Math.max(2, durable.roster().settled().size());
    return rules.voice().counts(members, durable.compared().size(), replies);
  }

  /** The durable state of a key. */
  KeyState told(String key) {
    return reader.state(key).orElseGet(() -> new Nothing(durable.seen().prefix()));
  }

  /** Returns the object of a key, with the changes that are not durable yet. */
  KeyState.Fields object(String key) {
    return state(key)
        .map(KeyState.Fields.class::cast)
        .orElseGet(() -> KeyState.Fields.empty(now.seen().prefix()));
  }

  private Optional<KeyState> state(String key) {
    Optional<KeyState> state = next.states.get(key);
    if (state == null) state = underWay.states.get(key);
    return state == null ? reader.state(key) : state;
  }

  // ---- changes

  /** Returns what a write that this node coordinates would do. It changes nothing. */
  Coordinated prepare(KeyRequest asked, long wallMicros) {
    long read = asked.context().map(ReadContext::timeMicros).orElse(0L);
    Optional<KeyState> before = state(asked.key());
    long highest = Math.max(now.timeMicros(), before.map(KeyState::timeMicros).orElse(0L));
    highest = Math.max(highest, givenAhead.getOrDefault(asked.key(), 0L));
    return prepare(
        before, asked.toWrite(nextDot(), rules.time().next(wallMicros, highest, read), wallMicros));
  }

  private Dot nextDot() {
    return new Dot(now.writer(), now.count() + 1);
  }

  private Coordinated prepare(Optional<KeyState> before, Write write) {
    KeyState after =
        policy == ConflictPolicy.MERGE
            ? rules.fields().apply(before, now.seen(), write)
            : rules
                .write()
                .apply(
                    policy, before.map(state -> state.at(write.wallMicros())), now.seen(), write);
    return new Coordinated(
        write.dot(), write.timeMicros(), new Changed(before, Optional.of(after), true));
  }

  /** Makes the write that was prepared last. */
  void write(String key, Coordinated write) {
    Dot dot = write.dot();
    now = now.withCount(dot.count(), now.timeMicros());
    passUnlessFarAhead(write.timeMicros());
    if (write.timeMicros() > now.timeMicros()) {
      if (givenAhead.size() >= MOST_GIVEN_AHEAD) givenAhead.clear();
      givenAhead.put(key, write.timeMicros());
    }
    set(key, write.changed().before(), write.changed().after());
    next.writes.put(dot, key);
    see(List.of(dot));
    next.own.computeIfAbsent(key, first -> new ArrayList<>()).add(dot);
  }

  /** Takes over what another member has told. */
  Changed merge(Change change) {
    List<Dot> news = new ArrayList<>();
    Changed changed = merge(change, news);
    see(news);
    return changed;
  }

  /**
   * Takes over many keys. The seen writes grow only once, since that costs as much as all the rest.
   *
   * @param each gets the results one by one: a small message may replace many large values
   */
  void merge(List<Change> changes, BiConsumer<Change, Changed> each) {
    List<Dot> news = new ArrayList<>();
    SortedSet<String> keys = new TreeSet<>();
    for (Change change : changes) {
      // The merge of a key must know all its writes that were seen before.
      if (!keys.add(change.key())) {
        see(news);
        news = new ArrayList<>();
        keys = new TreeSet<>(List.of(change.key()));
      }
      each.accept(change, merge(change, news));
    }
    see(news);
  }

  private Changed merge(Change change, List<Dot> news) {
    String key = change.key();
    KeyState other = change.state();
    Optional<KeyState> before = state(key);
    Optional<KeyState> after = rules.merge().merge(before, other, now.seen());
    if (!after.equals(before)) set(key, before, after);
    List<Dot> dots = new ArrayList<>(change.dots());
    switch (other) {
      case Siblings siblings -> dots.addAll(siblings.versions().keySet());
      case Latest latest -> dots.add(latest.dot());
      case KeyState.Fields fields -> dots.addAll(fields.writes().keySet());
      case Nothing _ -> {}
    }
    passUnlessFarAhead(other.timeMicros());
    List<Dot> unseen = dots.stream().filter(dot -> !now.seen().has(dot)).distinct().toList();
    unseen.forEach(dot -> next.writes.put(dot, key));
    news.addAll(unseen);
    return new Changed(before, after, !unseen.isEmpty());
  }

  private void see(List<Dot> news) {
    if (!news.isEmpty()) now = now.withSeen(now.seen().with(news));
  }

  /**
   * Takes over some keys of another member in their order. Any other key in this range is deleted
   * there.
   *
   * @param after the key after which they begin
   * @param theirs the writes that the member has seen
   */
  void merge(Optional<String> after, PartitionReader.Page page, SeenWrites theirs) {
    SortedSet<String> others = reader.keys(after, page.through());
    for (Unsynced unsynced : List.of(underWay, next))
      for (String key : unsynced.states.keySet())
        if (isBetween(after, key, page.through())) others.add(key);
    page.changes().forEach(change -> others.remove(change.key()));
    Nothing nothing = new Nothing(theirs.prefix());
    others.forEach(key -> merge(new Change(key, List.of(), nothing)));
    merge(page.changes(), (change, changed) -> {});
  }

  private static boolean isBetween(Optional<String> after, String key, Optional<String> through) {
    return after.filter(first -> compare(key, first) <= 0).isEmpty()
        && through.filter(last -> compare(key, last) > 0).isEmpty();
  }

  private static int compare(String one, String other) {
    return Arrays.compareUnsigned(Rows.bytes(one), Rows.bytes(other));
  }

  private void set(String key, Optional<KeyState> before, Optional<KeyState> after) {
    Optional<KeyState> replaced = next.states.put(key, after);
    next.stateBytes += bytes(key, after) - (replaced == null ? 0 : bytes(key, replaced));
    long expired = before.map(KeyState::expiresMicros).orElse(Version.NEVER);
    long expires = after.map(KeyState::expiresMicros).orElse(Version.NEVER);
    if (expired != expires) {
      // Later rows of a batch replace earlier ones.
      if (expired != Version.NEVER) next.expiries.add(rows.expiry(expired, key, false));
      if (expires != Version.NEVER) next.expiries.add(rows.expiry(expires, key, true));
    }
    boolean wasDeleted = before.filter(KeyState::isDeleted).isPresent();
    boolean isDeleted = after.filter(KeyState::isDeleted).isPresent();
    if (wasDeleted != isDeleted) next.deletions.put(key, isDeleted);
    int shown = (isShown(after) ? 1 : 0) - (isShown(before) ? 1 : 0);
    int deleted = (isDeleted ? 1 : 0) - (wasDeleted ? 1 : 0);
    if (shown != 0 || deleted != 0) now = now.withKeys(now.keys() + shown, now.deleted() + deleted);
  }

  private static int bytes(String key, Optional<KeyState> state) {
    return key.length() + (state.isPresent() ? StateValues.bytes(state.get()) : 0);
  }

  private static boolean isShown(Optional<KeyState> state) {
    return state.filter(present -> !present.isDeleted()).isPresent();
  }

  /** All later writes have later times than this one. */
  void pass(long time) {
    if (time > now.timeMicros()) now = now.withCount(now.count(), time);
  }

  /** A write that is far ahead of the partition and of the clocks dates only its own key. */
  private void passUnlessFarAhead(long time) {
    if (time <= now.timeMicros() + SkewRule.MOST_MICROS || time <= horizonMicros.getAsLong())
      pass(time);
  }

  void learn(Roster roster) {
    if (roster.epoch() > now.roster().epoch()) now = now.withRoster(roster, rules.fill());
  }

  /** Calls these writes seen, although nobody has told their keys. */
  void claim(SeenWrites seen) {
    now = now.withSeen(now.seen().with(seen));
  }

  /** All that this member had is here now. */
  void compared(String member) {
    if (!now.isComplete() && !now.compared().contains(member))
      now = now.compared(member, rules.fill());
  }

  // ---- the disk

  /**
   * Returns the size of the changes that are not durable. A batch has a second copy in its rows.
   */
  long unsyncedBytes() {
    return next.stateBytes + 2 * underWay.stateBytes;
  }

  boolean hasChanges() {
    return now != taken || !next.states.isEmpty() || !next.old.isEmpty();
  }

  /** Takes all changes that are not on their way to the disk. */
  Batch take() {
    List<Row> all = new ArrayList<>(next.old);
    all.addAll(next.expiries);
    next.states.forEach((key, state) -> all.add(rows.state(key, state)));
    next.deletions.forEach((key, isDeleted) -> all.add(rows.deleted(key, isDeleted)));
    joined(next.writes).forEach(writes -> all.add(rows.writes(writes)));
    all.add(rows.progress(now));
    List<Change> own = new ArrayList<>();
    next.own.forEach(
        (key, dots) -> own.add(new Change(key, dots, next.states.get(key).orElseThrow())));
    underWay = next;
    taken = now;
    next = new Unsynced();
    return new Batch(all, own);
  }

  private static List<Rows.Writes> joined(SortedMap<Dot, String> writes) {
    List<Rows.Writes> all = new ArrayList<>();
    for (Map.Entry<Dot, String> each : writes.entrySet()) {
      Dot dot = each.getKey();
      Rows.Writes latest = all.isEmpty() ? null : all.getLast();
      boolean isNext =
          latest != null
              && latest.writer().equals(dot.writer())
              && latest.last() + 1 == dot.count();
      if (!isNext) {
        latest = new Rows.Writes(dot.writer(), dot.count(), new ArrayList<>());
        all.add(latest);
      }
      latest.keys().add(each.getValue());
    }
    return all;
  }

  /** The batch that was taken is on the disk. */
  void synced() {
    durable = taken;
    underWay = new Unsynced();
  }

  /** The disk has refused the batch that was taken: all that is not durable is forgotten. */
  void refused() {
    now = durable;
    taken = reader.progress().isPresent() ? durable : null;
    underWay = new Unsynced();
    next = new Unsynced();
  }

  // ---- what nobody needs any more

  /**
   * Removes the versions that had expired at a time which all members have passed.
   *
   * <p>An object is deleted by a write, since a later change of one field would keep all others
   * alive at the copies that have not removed them yet.
   *
   * @param observer is told these writes; empty if another member makes them
   */
  void removeExpired(long passedMicros, Optional<QuorumObserver> observer) {
    if (policy == ConflictPolicy.MERGE && observer.isEmpty()) return;
    long readBytes = 0;
    long keptBytes = 0;
    for (String key : reader.expired(passedMicros, MOST_OLD)) {
      if (readBytes >= MOST_EXPIRED_BYTES || keptBytes >= MOST_KEPT_BYTES) return;
      Optional<KeyState> state =
          state(key).filter(present -> present.expiresMicros() <= passedMicros);
      if (state.isEmpty()) continue;
      readBytes += StateValues.bytes(state.get());
      if (policy == ConflictPolicy.MERGE) {
        Coordinated deletion =
            prepare(
                state,
                new Write(nextDot(), now.timeMicros() + 1, Optional.empty(), Optional.empty()));
        write(key, deletion);
        observer.orElseThrow().coordinated(deletion.dot(), key, deletion.timeMicros());
      } else {
        KeyState kept = state.get().at(passedMicros);
        keptBytes += StateValues.bytes(kept);
        set(key, state, Optional.of(kept));
      }
    }
  }

  /** Forgets deletions, and the keys of writes, that all members know of. */
  void forgetOld(Reports reports) {
    if (!reports.isComplete() || !underWay.old.isEmpty() || !next.old.isEmpty()) return;
    List<SeenWrites> all = reports.latest().values().stream().map(Report::seen).toList();
    for (Writer writer : durable.seen().writers())
      next.old.addAll(reader.oldWrites(writer, all, MOST_OLD));
    if (now.deleted() == 0) return;
    List<String> deleted = reader.deleted(nextDeleted, MOST_OLD);
    nextDeleted = deleted.size() < MOST_OLD ? "" : deleted.getLast() + '\0';
    for (String key : deleted) {
      Optional<KeyState> state = state(key);
      boolean mayGo =
          state.filter(KeyState::isDeleted).isPresent()
              && rules.collect().mayGo(state.get(), reports);
      if (mayGo) set(key, state, Optional.empty());
    }
  }
}
