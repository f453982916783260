package folkmoot.node.raft;

import folkmoot.node.journal.Journal;
import folkmoot.node.store.CacheBudget;
import folkmoot.node.store.GroupAccount;
import folkmoot.node.time.Clock;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.raft.HardState;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.raft.RevealRule.Revealed;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Keeps the log, term and vote of a replica in memory, and writes them to the journal. It knows
 * which part is durable, and holds back every message that would show other nodes more than that
 * (Raft Figure 2).
 */
final class DurableLog {
  /**
   * A write that the disk has not reported as done.
   *
   * @param keptIndex up to where the log was not forgotten since
   * @param bytes of its entries, which the journal holds even if they were truncated since
   */
  private record Outstanding(
      long sequence, long lastIndex, long keptIndex, long sinceNanos, long bytes) {
    Outstanding kept(long index) {
      return new Outstanding(sequence, lastIndex, index, sinceNanos, bytes);
    }
  }

  /** A message that waits for the disk. */
  private record Held(Revealed what, Runnable reveal) {}

  private final String group;
  private final RaftRules rules;
  private final Voter self;
  private final ReplicaObserver observer;
  private final Clock clock;
  private final ActorRef<Journal.Command> journal;
  private final ActorRef<Journal.Event> replyTo;
  private final EntryCache cache;
  private final LogSizes sizes;
  private final GroupAccount unsynced;

  private HardState hardState;
  private LogTerms terms;
  private long durableIndex;

  private long sequence;
  private long persistedSequence;
  private long hardStateSequence;
  private long unsyncedBytes;
  private final Deque<Outstanding> outstanding = new ArrayDeque<>();
  private final SortedMap<Long, List<Held>> held = new TreeMap<>();

  private boolean whole;
  private long readToken;
  private final SortedMap<Long, Consumer<List<LogEntry>>> reads = new TreeMap<>();

  DurableLog(
      RaftSettings settings,
      RaftRules rules,
      RaftReplica.Dependencies dependencies,
      ActorRef<Journal.Event> replyTo,
      Journal.Opened opened) {
    this.group = settings.storage();
    this.rules = rules;
    this.self = settings.self();
    this.observer = dependencies.probe();
    this.clock = dependencies.clock();
    this.journal = dependencies.journal();
    this.replyTo = replyTo;
    this.cache =
        new EntryCache(
            dependencies
                .cacheRoom()
                .orElseGet(() -> new CacheBudget(settings.limits().cacheBytes())));
    this.sizes = new LogSizes(settings.snapshots().spareBytes());
    this.unsynced = new GroupAccount(dependencies.heap().account(Share.UNSYNCED_WRITES));
    this.hardState = opened.hardState();
    this.terms = opened.log();
    this.durableIndex = terms.lastIndex();
  }

  HardState hardState() {
    return hardState;
  }

  long term() {
    return hardState.term();
  }

  LogTerms terms() {
    return terms;
  }

  long lastIndex() {
    return terms.lastIndex();
  }

  LogSizes sizes() {
    return sizes;
  }

  /** Up to where the log, as it is now, is on the disk. */
  long durableIndex() {
    return durableIndex;
  }

  /** Drops entries from memory, see {@link EntryCache#release}. */
  void release(long applied, long replicated) {
    cache.release(applied, replicated);
  }

  /** Nothing is kept of it in memory any more. */
  void close() {
    cache.close();
    unsynced.set(0);
  }

  /**
   * Returns false while this log and those of the other groups have too much waiting for the disk.
   */
  boolean hasRoom(long bytes) {
    return unsynced.hasRoom(bytes);
  }

  /** What was lost of this log is here again: the disk need not remember that it was. */
  void madeWhole() {
    if (whole) return;
    whole = true;
    journal.tell(new Journal.Whole(group, replyTo));
  }

  /** How long the oldest write has waited that the disk has not reported; 0 if there is none. */
  long waitedNanos(long nowNanos) {
    return outstanding.isEmpty() ? 0 : nowNanos - outstanding.peek().sinceNanos();
  }

  /** Returns how long the entry after an index has waited for the disk; 0 if it does not wait. */
  long waitedNanosAfter(long index, long nowNanos) {
    for (Outstanding write : outstanding)
      if (write.lastIndex() > index) return nowNanos - write.sinceNanos();
    return 0;
  }

  /** Where the log ended at the oldest write that the disk has not reported, or ends now. */
  long waitingIndex() {
    return outstanding.isEmpty() ? lastIndex() : outstanding.peek().lastIndex();
  }

  /** Changes term or vote. */
  void persist(HardState next) {
    if (next.equals(hardState)) return;
    Invariants.check(next.term() >= hardState.term(), "term %s is not before %s", next, hardState);
    hardState = next;
    observer.hardState(self, next);
    write(Optional.of(next), Optional.empty(), 0, List.of());
    hardStateSequence = sequence;
  }

  /** Forgets the log from an index on (0: nothing) and adds entries at its then end. */
  void append(long truncateFrom, List<LogEntry> entries) {
    if (truncateFrom > 0) {
      terms = terms.truncateFrom(truncateFrom);
      cache.truncateFrom(truncateFrom);
      sizes.truncateFrom(truncateFrom);
      forget(truncateFrom);
    }
    for (LogEntry entry : entries) {
      Invariants.check(
          entry.index() == terms.lastIndex() + 1, "%s continues %s", entry, terms.end());
      terms = terms.append(entry.term());
      cache.append(entry);
      sizes.append(entry.index(), entry.encodedBytes());
    }
    observer.log(self, truncateFrom, entries);
    write(Optional.empty(), Optional.empty(), truncateFrom, entries);
  }

  /** What is durable from there on is no longer the log. */
  private void forget(long from) {
    durableIndex = rules.persisted().forgotten(durableIndex, from);
    for (int left = outstanding.size(); left > 0; left--) {
      Outstanding write = outstanding.poll();
      outstanding.add(write.kept(rules.persisted().forgotten(write.keptIndex(), from)));
    }
  }

  /** Forgets the log up to an index, which it has. */
  void compact(long through) {
    LogPosition base = new LogPosition(terms.termAt(through), through);
    terms = terms.beginAfter(base);
    sizes.beginAfter(through);
    observer.compacted(self, base);
    write(Optional.empty(), Optional.of(base), 0, List.of());
  }

  /**
   * Begins after a snapshot from now on, and keeps of the log only what follows it.
   *
   * @param committed up to where the log is committed; the snapshot has the same up to there
   */
  void begin(LogPosition snapshot, long committed) {
    boolean follows = terms.has(snapshot);
    terms = rules.install().replaced(terms, snapshot);
    if (!follows) {
      cache.clear();
      sizes.truncateFrom(1);
      forget(committed + 1);
    }
    durableIndex = rules.install().durableMeanwhile(durableIndex, snapshot);
    observer.begun(self, snapshot);
    write(Optional.empty(), Optional.of(snapshot), 0, List.of());
  }

  private void write(
      Optional<HardState> state,
      Optional<LogPosition> base,
      long truncateFrom,
      List<LogEntry> entries) {
    sequence++;
    long bytes = 0;
    for (LogEntry entry : entries) bytes += entry.encodedBytes();
    outstanding.add(
        new Outstanding(sequence, terms.lastIndex(), Long.MAX_VALUE, clock.nanos(), bytes));
    unsyncedBytes += bytes;
    unsynced.set(unsyncedBytes);
    Journal.Write write =
        new Journal.Write(group, sequence, state, base, truncateFrom, entries, replyTo);
    observer.written(self, write);
    journal.tell(write);
  }

  /** Takes the disk's report and lets go what waited for it. */
  void persisted(long through) {
    observer.persisted(self, through);
    persistedSequence = Math.max(persistedSequence, through);
    while (!outstanding.isEmpty() && outstanding.peek().sequence() <= through) {
      Outstanding done = outstanding.poll();
      durableIndex = rules.persisted().durable(done.lastIndex(), done.keptIndex(), durableIndex);
      unsyncedBytes -= done.bytes();
    }
    unsynced.set(unsyncedBytes);
    while (!held.isEmpty() && mayLeave(held.firstKey(), held.get(held.firstKey()))) {
      held.remove(held.firstKey()).forEach(each -> each.reveal().run());
    }
  }

  private boolean mayLeave(long needed, List<Held> together) {
    return together.stream()
        .allMatch(each -> rules.reveal().mayLeave(each.what(), needed, persistedSequence));
  }

  /**
   * Runs it once what it reveals is durable as it is now: the log with everything written so far,
   * else term and vote.
   */
  void whenDurable(Revealed what, Runnable reveal) {
    boolean wholeLog = what == Revealed.LOG || what == Revealed.STATE;
    long needed = wholeLog ? sequence : hardStateSequence;
    if (rules.reveal().mayLeave(what, needed, persistedSequence)) reveal.run();
    else held.computeIfAbsent(needed, number -> new ArrayList<>()).add(new Held(what, reveal));
  }

  /**
   * Hands entries from {@code from} up to {@code to} to {@code reader}: now if they are in memory,
   * else when the journal has read them. None if there are none.
   */
  void read(long from, long to, int maxBytes, Consumer<List<LogEntry>> reader) {
    List<LogEntry> cached = cache.read(from, to, maxBytes);
    if (!cached.isEmpty() || from > to) {
      reader.accept(cached);
      return;
    }
    readToken++;
    reads.put(readToken, entries -> reader.accept(upTo(to, entries)));
    journal.tell(new Journal.Read(group, from, maxBytes, readToken, replyTo));
  }

  /** Takes what the journal has read. */
  void entriesRead(Journal.Entries answer) {
    Consumer<List<LogEntry>> reader = reads.remove(answer.token());
    if (reader != null) reader.accept(answer.entries());
  }

  private static List<LogEntry> upTo(long to, List<LogEntry> entries) {
    return entries.stream().filter(entry -> entry.index() <= to).toList();
  }
}
