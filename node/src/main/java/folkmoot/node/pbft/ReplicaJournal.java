package folkmoot.node.pbft;

import folkmoot.node.journal.Journal;
import folkmoot.protocol.pbft.DurabilityRule;
import folkmoot.protocol.pbft.DurabilityRule.Revealed;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.LogRecordCodec;
import folkmoot.protocol.pbft.LogStartRule;
import folkmoot.protocol.pbft.PbftLimits;
import folkmoot.protocol.raft.HardState;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogPosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Writes the {@link Promises} of a replica to the journal, and holds back what would show other
 * nodes more than is durable.
 *
 * <p>Each record is an entry of the replica's own log. The term of an entry is the view of the
 * replica plus the first term of its epoch, and the journal keeps the highest term apart: a replica
 * that has lost a part of its log still knows which view it may have left.
 */
final class ReplicaJournal {

  /** What waits for a write. */
  private record Held(long write, Runnable action) {}

  private record Unsynced(long write, long bytes) {}

  /**
   * The log may begin with it, once the batches up to {@code lastKept} are forgotten.
   *
   * @param after the entry before it
   */
  private record Restatement(LogPosition after, long offset, long lastKept) {}

  private final String storage;
  private final long firstTerm;
  private final DurabilityRule rule;
  private final LogStartRule startRule;
  private final long spareBytes;
  private final Promises promises;
  private final BooleanSupplier isSilent;
  private final ActorRef<Journal.Command> journal;
  private final ActorRef<Journal.Event> replyTo;
  private final PbftObserver observer;
  private final String self;
  private final Deque<Held> held = new ArrayDeque<>();
  private final ReplicaMemory memory;
  private final Deque<Unsynced> unsynced = new ArrayDeque<>();
  private final Deque<Restatement> restatements = new ArrayDeque<>();
  private long unsyncedBytes;
  private long lastIndex;
  private long lastTerm;
  private long writes;
  private long durableWrites;

  /** The write of the latest record about a view; 0 if that was in the log from the start. */
  private long viewWrite;

  /** The end of the log. Offsets count the bytes from where it began when it was opened. */
  private long offset;

  private long startOffset;

  /** The size with which the log was written anew; 0 if its start has moved since. */
  private long rewrittenBytes;

  /** The offset of the latest restatement, and its size. */
  private long restatedAt;

  private long restatedBytes;

  /**
   * @param isSilent true while the replica may promise nothing: it is joining, or has lost a part
   *     of its log
   * @param promises what the log says up to {@code last}
   * @param last entry of the log
   * @param bytes of the log
   */
  ReplicaJournal(
      PbftReplica.Dependencies dependencies,
      BooleanSupplier isSilent,
      Promises promises,
      ActorRef<Journal.Event> replyTo,
      LogPosition last,
      long bytes) {
    this.storage = dependencies.storage();
    this.firstTerm = dependencies.epoch().firstTerm();
    this.self = dependencies.self();
    this.observer = dependencies.observer();
    this.rule = dependencies.rules().durability();
    this.startRule = dependencies.rules().logStart();
    this.spareBytes = dependencies.spareLogBytes();
    this.memory = dependencies.memory();
    this.isSilent = isSilent;
    this.promises = promises;
    this.journal = dependencies.journal();
    this.replyTo = replyTo;
    this.lastIndex = last.index();
    this.lastTerm = last.term();
    this.offset = bytes;
    memory.batches().set(promises.bytes());
  }

  /** Adds records, which are true from now on and durable later. */
  void append(LogRecord... records) {
    boolean isView = false;
    for (LogRecord record : records) {
      promises.apply(record);
      isView |=
          record instanceof LogRecord.ViewLeft
              || record instanceof LogRecord.ViewEntered
              || record instanceof LogRecord.EpochEntered;
    }
    memory.batches().set(promises.bytes());
    write(List.of(records), isView, Optional.empty());
    if (isView) viewWrite = writes;
  }

  /** Forgets batches as {@link Promises#forget} does, with the window before {@code notNeeded}. */
  void forget(long notNeeded, long mostBytes) {
    promises.forget(notNeeded - PbftLimits.WINDOW, notNeeded, mostBytes);
    memory.batches().set(promises.bytes());
  }

  /**
   * Keeps the log short. It moves the start to a restatement of the promises, so that no batch is
   * written twice. Only a log that is still mostly forgotten records is written anew, as when a
   * batch far ahead holds the start back.
   *
   * @param now true if the log must be written anew, because the journal or the heap needs the room
   */
  void compact(boolean now) {
    Optional<Restatement> start = Optional.empty();
    while (!restatements.isEmpty()
        && startRule.mayBeginAt(restatements.peek().lastKept(), promises.firstKept()))
      start = Optional.of(restatements.remove());
    if (start.isPresent()) {
      startOffset = start.get().offset();
      rewrittenBytes = 0;
    }
    long needed = Math.max(promises.bytes() + restatedBytes, rewrittenBytes);
    Optional<LogPosition> base = start.map(Restatement::after);
    if (now || offset - startOffset >= spareBytes + 2 * needed) rewrite();
    else if (offset - restatedAt >= spareBytes / 4 + 8 * restatedBytes) restate(base);
    else if (base.isPresent()) write(List.of(), false, base);
  }

  private void rewrite() {
    restatements.clear();
    startOffset = offset;
    write(promises.records(), true, Optional.of(end()));
    rewrittenBytes = offset - startOffset;
  }

  /** It is one write, since its first records alone would take back the accepted proposals. */
  private void restate(Optional<LogPosition> base) {
    restatements.add(new Restatement(end(), offset, promises.lastKept()));
    restatedAt = offset;
    write(promises.records().stream().filter(startRule::restates).toList(), false, base);
    restatedBytes = offset - restatedAt;
  }

  private LogPosition end() {
    return new LogPosition(lastTerm, lastIndex);
  }

  private void write(List<LogRecord> records, boolean withTerm, Optional<LogPosition> base) {
    long term = firstTerm + promises.view();
    List<LogEntry> entries = new ArrayList<>();
    long before = offset;
    for (LogRecord record : records) {
      byte[] encoded = LogRecordCodec.encode(record);
      entries.add(LogEntry.of(term, ++lastIndex, 0, LogEntry.Kind.COMMAND, "", 0, encoded));
      offset += encoded.length;
    }
    if (!entries.isEmpty()) lastTerm = term;
    writes++;
    unsynced.add(new Unsynced(writes, offset - before));
    countUnsynced(offset - before);
    Optional<HardState> state =
        withTerm ? Optional.of(new HardState(term, Optional.empty())) : Optional.empty();
    observer.written(self, writes, records);
    journal.tell(new Journal.Write(storage, writes, state, base, 0, entries, replyTo));
  }

  private void countUnsynced(long more) {
    unsyncedBytes += more;
    memory.unsynced().set(unsyncedBytes);
  }

  /** What was lost of this log does not matter any more. */
  void madeWhole() {
    journal.tell(new Journal.Whole(storage, replyTo));
  }

  /** The journal reports that all writes up to this one are durable. */
  void persisted(long write) {
    durableWrites = Math.max(durableWrites, write);
    observer.durable(self, durableWrites);
    while (!unsynced.isEmpty() && unsynced.peek().write() <= durableWrites)
      countUnsynced(-unsynced.remove().bytes());
    while (!held.isEmpty() && held.peek().write() <= durableWrites) held.poll().action().run();
  }

  /** Whether other nodes may learn that the replica is in its view. */
  boolean viewIsDurable() {
    boolean isDurable = viewWrite <= durableWrites;
    return !isSilent.getAsBoolean() && (isDurable || !rule.waits(Revealed.PROPOSAL));
  }

  /** Runs it once all that was appended so far is durable; never if the replica is silent. */
  void whenDurable(Revealed what, Runnable action) {
    if (isSilent.getAsBoolean()) return;
    if (!rule.waits(what) || writes <= durableWrites) action.run();
    else held.add(new Held(writes, action));
  }
}
