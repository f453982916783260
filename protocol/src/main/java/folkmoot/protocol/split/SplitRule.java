package folkmoot.protocol.split;

import java.time.Duration;
import java.util.Arrays;

/**
 * Makes the decisions of a split, from the fill to the start of the children.
 *
 * <p>A parent goes through these stages:
 *
 * <ul>
 *   <li><b>filling:</b> It begins when the catalog has the split. Between two batches, each replica
 *       copies a page into staged states. A batch that changes a copied record changes the copy,
 *       too. A restart, a snapshot or a load begins the fill again.
 *   <li><b>closed:</b> It begins when all replicas have filled, or a majority of each parent if the
 *       others get no further or stay down. The parent refuses new holds, freezes and messages for
 *       other partitions. Relays ignore full inboxes.
 *   <li><b>sealed:</b> It begins when no parent has a hold or an outgoing message. The parent
 *       refuses reads and writes, and its time stands still. Each replica makes its children
 *       durable, with the term and index of the seal.
 *   <li><b>swapped:</b> It begins when all replicas have done so, or a majority of each parent
 *       after a second. The catalog drops the parent. Each founder of a child stores the start of
 *       its log before it votes. It then installs the staged state, or fetches it. A node keeps its
 *       copy of the parent until its children have their states, see {@code Inheritance}.
 *   <li><b>reopened:</b> It begins when its leader's catalog has cancelled the split. The parent
 *       serves again, and deletes its children. No timer reopens it, since the swap may be
 *       committed.
 * </ul>
 *
 * <p>{@code RecordOwners} says which child gets a record.
 */
public interface SplitRule {

  /** Returns how many bytes a replica copies between two batches of entries. */
  default int pageBytes() {
    return 1 << 20;
  }

  /**
   * Returns how long a replica waits before the next page. It leaves half of the time to entries,
   * if there are any.
   */
  default Duration pauseAfterPage(Duration took, long entriesSinceLastPage) {
    return entriesSinceLastPage > 0 ? took : Duration.ZERO;
  }

  /**
   * Tells whether a change goes to the children, too. A later page reads the others as they are
   * then.
   */
  default boolean mirrors(byte[] key, byte[] firstUncopiedKey) {
    return Arrays.compareUnsigned(key, firstUncopiedKey) < 0;
  }

  /** Tells whether a fill goes on. A snapshot or a load changes records that no batch shows. */
  default boolean continuesFill(long mirroredIndex, long appliedIndex) {
    return mirroredIndex == appliedIndex;
  }

  /**
   * Tells whether a fill may write a child. After a crash, a parent may run again beside children
   * that the cluster counts on.
   */
  default boolean mayWriteChild(long stagedIndex, long appliedIndex) {
    return stagedIndex == 0 && appliedIndex == 0;
  }

  /**
   * Tells whether a leader keeps its log for every follower, within the limits for the receiver of
   * a snapshot. Followers that lag by turns would otherwise all lose their fills.
   */
  default boolean keepsLog(SplitCommand applied) {
    return applied.isRunning();
  }

  /**
   * Tells whether enough replicas of a parent have filled. One that is slower than the writes loses
   * its fill with each snapshot, so it must fetch the children instead.
   *
   * @param stalled for so long no replica has passed its best percentage
   * @param waited since the fill began. A large state takes longer for each percent
   */
  default boolean mayClose(int filled, int replicas, Duration stalled, Duration waited) {
    Duration patience = waited.dividedBy(10).plusSeconds(5);
    return filled == replicas || (2 * filled > replicas && stalled.compareTo(patience) > 0);
  }

  /**
   * Returns how much longer a fill may stall while a replica does not answer. A node that only
   * restarts then fills its children itself, which costs less than fetching them. A replica that
   * still waits for its first snapshot is silent, too, so this must stay short.
   */
  default Duration timeToRestart() {
    return Duration.ofSeconds(15);
  }

  /**
   * Returns up to which age of the fill a slow replica's progress counts. In a state that grows
   * almost as fast as the replica copies, it could advance for hours.
   *
   * @param ofMajority the age at which a majority had filled
   */
  default Duration longestFill(Duration ofMajority) {
    return ofMajority.multipliedBy(10).plusSeconds(30);
  }

  /** Tells whether the children have the state that all other replicas give theirs. */
  default boolean mayFinish(SplitStage stage, boolean isFilled) {
    return stage == SplitStage.SEALED && isFilled;
  }

  /** Tells whether a command takes effect. A late or repeated one does not. */
  default boolean follows(SplitCommand next, SplitCommand last) {
    return next.number() > last.number()
        || (next.number() == last.number() && next.stage().compareTo(last.stage()) > 0);
  }

  /** Tells whether the log time moves on, so that keys expire. */
  default boolean timePasses(SplitStage stage) {
    return stage != SplitStage.SEALED;
  }

  default boolean servesReads(SplitStage stage) {
    return stage != SplitStage.SEALED;
  }

  default boolean appliesWrites(SplitStage stage) {
    return stage != SplitStage.SEALED;
  }

  /** Tells whether a parent takes new holds, and new messages for other partitions. */
  default boolean involvesOthers(SplitStage stage) {
    return stage != SplitStage.CLOSED;
  }

  /**
   * Tells whether a leader appends writes. Behind a seal, it could acknowledge one early that is
   * never applied.
   *
   * @param sealIndex of the last seal that this leader has proposed
   */
  default boolean proposesWrites(SplitStage stage, long sealIndex, long appliedIndex) {
    return stage != SplitStage.SEALED && sealIndex <= appliedIndex;
  }

  /** Tells whether no other partition waits for a closed parent. */
  default boolean isDrained(int holds, boolean isFrozen, boolean hasOutgoingMessage) {
    return holds == 0 && !isFrozen && !hasOutgoingMessage;
  }

  /**
   * Tells whether a relay waits. During the switch, entities that send messages cannot empty their
   * inbox.
   */
  default boolean waitsForInbox(boolean isFull, boolean isSwitching) {
    return isFull && !isSwitching;
  }

  /** Tells whether the parents may be sealed. One that is drained must still serve the others. */
  default boolean maySeal(int drainedParents, int parents) {
    return drainedParents == parents;
  }

  /**
   * Tells whether enough replicas of a parent have finished. The others must fetch snapshots, so
   * they get a second.
   */
  default boolean maySwap(int finished, int replicas, Duration sinceSeal) {
    return finished == replicas || (2 * finished > replicas && sinceSeal.toSeconds() >= 1);
  }

  /** Tells whether a step may change the catalog. Its split may have been cancelled since. */
  default boolean mayRecord(long number, long runningNumber) {
    return number == runningNumber;
  }

  /**
   * Tells whether the leader of a parent reopens it. Only the catalog decides that, and no timer.
   *
   * @param created the highest keyspace number in a catalog that still has the parent
   */
  default boolean reopens(long number, long created, long runningNumber) {
    return number <= created && number != runningNumber;
  }

  /**
   * Tells whether a founder of a child stores the start of its log first. Empty logs could elect a
   * leader without the records.
   */
  default boolean beginsLogAfter(Seal seal, long lastIndex) {
    return lastIndex < seal.index();
  }

  /**
   * Tells whether a node keeps its copy of a parent for this child. If the other nodes are lost
   * before the child has fetched its state, that copy is all that is left. So it stays even if it
   * takes the room that the child needs.
   */
  default boolean needsParent(boolean lacksState) {
    return lacksState;
  }

  /** Tells whether the log of a kept parent stays. Its latest writes may be nowhere else. */
  default boolean needsLogOfParent(boolean isInState) {
    return !isInState;
  }

  /**
   * Tells whether an entry in the log of a kept parent may have been committed before its seal. A
   * deposed leader may have left others there.
   */
  default boolean mayPrecede(long term, long index, Seal seal) {
    return index < seal.index()
        ? term <= seal.term()
        : index == seal.index() && term == seal.term();
  }

  /** Tells whether a child takes over the times at which the entries came to its parent. */
  default boolean inheritsGrowth(Seal seal, long lastIndex) {
    return lastIndex == seal.index();
  }

  /**
   * Tells whether a gateway says that nothing was applied, when the parent of a request is gone.
   */
  default boolean reportsNotApplied(boolean hasUnansweredWrite) {
    return !hasUnansweredWrite;
  }

  /** The events of an entity and their counter follow it, whereas each child has all queues. */
  default boolean dividesEvents() {
    return true;
  }
}
