package folkmoot.node.raft;

import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Passes the new entries and the rounds of a leader to the {@link Replicator} of one follower.
 *
 * <p>A message costs far more than an entry in it. So a busy leader holds entries back from a
 * <em>spare</em> follower, one that the last commit did not need, and sends them together. To Raft
 * that is a slow network. In the same way, frequent rounds of reads leave out the followers that
 * the last round did not need.
 *
 * <p>Once per heartbeat interval, a spare follower gets a batch or a round together with the
 * others. If it answers sooner, it takes the place of one of them.
 *
 * <p>Spare followers get the entries at once if a write wants more copies than a majority, during a
 * move or a transfer, if they serve reads or watches, and if the others have not committed within
 * 10 ms.
 *
 * <p>Rounds that follow each other within 10 ms go only to the followers that the last one needed;
 * all are asked if those do not answer within 10 ms.
 */
final class FollowerFeed {
  /** A follower that serves reads asks for a read index at least once a second. */
  private static final Duration READ_MEMORY = Duration.ofSeconds(2);

  /** A follower that lacks many more does not count as close enough to take over leadership. */
  private static final int MOST_HELD = 500;

  private final Replica replica;
  private final Voter peer;
  private final ActorRef<Replicator.Command> replicator;
  private long heartbeatNanos;
  private List<LogEntry> held = new ArrayList<>();
  private long heldBytes;
  private boolean isSpare;
  private long readsUntilNanos;
  private boolean isSpareForReads;
  private boolean lacksRound;

  /** The log that the replicator was shown last. */
  private LogTerms released;

  /** When it last got a new batch together with the others. */
  private long batchNanos;

  /** The same for a round of reads. */
  private long roundNanos;

  FollowerFeed(Replica replica, Voter peer, ActorRef<Replicator.Command> replicator) {
    this.replica = replica;
    this.peer = peer;
    this.replicator = replicator;
    this.heartbeatNanos = replica.settings().timing().heartbeat().toNanos();
    this.released = replica.log().terms();
    this.batchNanos = replica.clock().nanos();
    this.readsUntilNanos = batchNanos;
    this.roundNanos = batchNanos;
  }

  Voter peer() {
    return peer;
  }

  ActorRef<Replicator.Command> replicator() {
    return replicator;
  }

  /** Returns the log without the held entries, which the replicator would fetch otherwise. */
  LogTerms visibleLog() {
    if (!isHolding()) released = replica.log().terms();
    return released;
  }

  boolean isHolding() {
    return !held.isEmpty();
  }

  void append(List<LogEntry> entries, boolean mayHold) {
    held.addAll(entries);
    for (LogEntry entry : entries) heldBytes += entry.encodedBytes();
    long now = replica.clock().nanos();
    boolean isFull =
        held.size() >= MOST_HELD
            || heldBytes >= replica.settings().limits().messageBytes() * 3L / 4;
    if (mayHold && isSpare && !isFull && mayWait(batchNanos, now)) return;
    batchNanos = now;
    release();
  }

  /** Passes on the held entries. */
  void release() {
    if (!isHolding()) return;
    released = replica.log().terms();
    replicator.tell(new Replicator.Appended(released, held, replica.commitIndex()));
    held = new ArrayList<>();
    heldBytes = 0;
  }

  /** Sends a round that reads wait for, unless it may be omitted. */
  void readRound(Replicator.Beat beat, boolean mayOmit) {
    long now = replica.clock().nanos();
    if (mayOmit && isSpareForReads && mayWait(roundNanos, now)) {
      lacksRound = true;
      return;
    }
    roundNanos = now;
    send(beat, beat);
  }

  long releasedIndex() {
    return isHolding() ? held.get(0).index() - 1 : Long.MAX_VALUE;
  }

  /** Returns true if the latest round of reads has left this follower out. */
  boolean lacksRound() {
    return lacksRound;
  }

  /**
   * Entries stand in for an optional heartbeat only if the follower then waits at most one and a
   * half intervals.
   */
  void heartbeat(Replicator.Beat beat, boolean isOptional) {
    boolean entriesFlow =
        isOptional && (isHolding() || replica.clock().nanos() - batchNanos < heartbeatNanos / 2);
    send(beat, entriesFlow ? new Replicator.OptionalBeat(beat) : beat);
  }

  /** Sends a round, behind all held entries. */
  private void send(Replicator.Beat beat, Replicator.Command command) {
    release();
    lacksRound = false;
    released = beat.log();
    replicator.tell(command);
  }

  void setSlow(boolean isSlow) {
    RaftSettings.Timing timing = replica.settings().timing();
    heartbeatNanos = (isSlow ? timing.slowHeartbeat() : timing.heartbeat()).toNanos();
  }

  void setSpareForReads(boolean spare) {
    isSpareForReads = spare;
  }

  void setSpare(boolean spare) {
    isSpare = spare;
    if (!spare) release();
  }

  void askedForReadIndex() {
    readsUntilNanos = replica.clock().nanos() + READ_MEMORY.toNanos();
  }

  /** Returns true if this follower has lately served reads or watches. */
  boolean isRead() {
    return replica.clock().nanos() - readsUntilNanos < 0;
  }

  /** A follower that serves reads gets everything at once. */
  private boolean mayWait(long sinceNanos, long now) {
    return !isRead() && now - sinceNanos < heartbeatNanos;
  }
}
