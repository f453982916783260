package folkmoot.node.raft;

import folkmoot.node.statemachine.StateMachineRef;
import folkmoot.node.store.GroupAccount;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.store.StoreCommandCodec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Hands committed entries to the state machine, in order, one batch at a time: what is committed
 * while a batch is applied forms the next one. Only behind a full batch the next one follows at
 * once, within the limits on unapplied bytes of the group and of the node, so that a replica that
 * catches up never pauses.
 */
final class Applier {
  private record Handed(long lastIndex, long bytes) {}

  private static final int BATCH_BYTES = 256 * 1024;

  private final RaftRules rules;
  private final DurableLog log;
  private final StateMachineRef stateMachine;
  private final LocalReads reads;
  private final GroupAccount unapplied;
  private final long windowBytes;
  private final int batchBytes;
  private final Deque<Handed> handed = new ArrayDeque<>();
  private long handedBytes;
  private long handedIndex;
  private long appliedIndex;
  private boolean reading;
  private boolean wasFull;

  /** The size of the next batch, if the node had no room for it. */
  private long refusedBytes;

  /** A snapshot is about to take the place of what was handed over. */
  private boolean suspended;

  /** Number of the present run of entries; what was read for an earlier one is of no use. */
  private long run;

  Applier(
      RaftRules rules,
      DurableLog log,
      StateMachineRef stateMachine,
      LocalReads reads,
      GroupAccount unapplied,
      long windowBytes,
      long appliedIndex) {
    this.rules = rules;
    this.log = log;
    this.stateMachine = stateMachine;
    this.reads = reads;
    this.unapplied = unapplied;
    this.windowBytes = windowBytes;
    this.batchBytes = (int) Math.min(BATCH_BYTES, windowBytes);
    this.appliedIndex = appliedIndex;
    this.handedIndex = appliedIndex;
  }

  long appliedIndex() {
    return appliedIndex;
  }

  /** Bytes of what the state machine has been given and not yet applied. */
  long handedBytes() {
    return handedBytes;
  }

  /** Returns true if an entry may be applied that the state machine does not have yet. */
  boolean hasNext(long committed) {
    return handedIndex < rules.apply().applicable(committed, log.durableIndex());
  }

  /** Returns true if waiting would not make the batches larger. */
  boolean isCatchingUp() {
    return wasFull;
  }

  /** Hands over what may be applied now. */
  void pump(long committed) {
    long limit = rules.apply().applicable(committed, log.durableIndex());
    while (!suspended && !reading && handedIndex < limit && mayHand()) {
      reading = true;
      // Other groups must not count on this room while the batch is read again.
      if (refusedBytes > 0) unapplied.set(handedBytes + refusedBytes);
      long ofRun = run;
      log.read(handedIndex + 1, limit, batchBytes, entries -> hand(ofRun, firstBatch(entries)));
    }
  }

  /** A batch counts as full from half of its limit on: the entry after it may have been large. */
  private boolean mayHand() {
    if (handed.isEmpty()) return unapplied.hasRoom(refusedBytes);
    return wasFull && handedBytes < windowBytes && unapplied.nodeHasRoom();
  }

  /** Returns true if only other groups can make room, so {@link #pump} must be called again. */
  boolean waitsForRoom() {
    return refusedBytes > 0 && !reading && !suspended;
  }

  /** Hands over nothing until the state is that of the snapshot. */
  void suspend() {
    suspended = true;
    reading = false;
    run++;
  }

  /** The state is that of a snapshot, of a log of this shape. */
  void resume(LogTerms applied) {
    long index = applied.lastIndex();
    suspended = false;
    handed.clear();
    handedBytes = 0;
    refusedBytes = 0;
    unapplied.set(0);
    handedIndex = index;
    appliedIndex = index;
    reads.become(applied);
  }

  /**
   * A batch ends at a checkpoint, since the state machine opens a snapshot there. An adoption is a
   * batch of its own, since the store does not show its records to other entries of the batch.
   */
  private static List<LogEntry> firstBatch(List<LogEntry> entries) {
    for (int i = 0; i < entries.size(); i++) {
      byte[] command = entries.get(i).command();
      if (StoreCommandCodec.isAdoption(command)) return entries.subList(0, Math.max(1, i));
      if (StoreCommandCodec.checkpoint(command).isPresent()) return entries.subList(0, i + 1);
    }
    return entries;
  }

  private void hand(long ofRun, List<LogEntry> entries) {
    if (ofRun != run) return;
    reading = false;
    long bytes = 0;
    for (LogEntry entry : entries) bytes += entry.encodedBytes();
    boolean isRefused = handed.isEmpty() && refusedBytes == 0 && !unapplied.hasRoom(bytes);
    refusedBytes = isRefused ? bytes : 0;
    if (isRefused || entries.isEmpty()) {
      unapplied.set(handedBytes);
      return;
    }
    handedIndex = entries.getLast().index();
    handed.add(new Handed(handedIndex, bytes));
    handedBytes += bytes;
    unapplied.set(handedBytes);
    wasFull = bytes >= batchBytes / 2;
    stateMachine.apply(entries);
    reads.handed(entries);
  }

  /** The state machine has applied everything up to here. */
  void applied(long throughIndex) {
    appliedIndex = throughIndex;
    while (!handed.isEmpty() && handed.peek().lastIndex() <= throughIndex) {
      handedBytes -= handed.poll().bytes();
    }
    unapplied.set(handedBytes);
  }

  /** Gives its bytes back to the node, because the replica stops. */
  void close() {
    unapplied.set(0);
  }
}
