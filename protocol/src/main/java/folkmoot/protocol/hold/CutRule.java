package folkmoot.protocol.hold;

import folkmoot.protocol.backup.ExportRequest;

/** Decides what makes the snapshots of a cut those of one instant. */
public interface CutRule {
  /** A freeze also stops decisions and the ends of holds. */
  default boolean passesFreeze(HoldCommand command) {
    return command instanceof HoldCommand.Thaw || command instanceof HoldCommand.Probe;
  }

  /** Returns for how long the first attempt at a cut may stop writes. Safety does not need it. */
  default int firstLimitMillis() {
    return 1000;
  }

  /** There must be an instant at which all partitions are frozen. */
  default boolean mayThaw(int frozen, int partitions) {
    return frozen == partitions;
  }

  /**
   * Tells whether a cut is lost that no copy of a partition has confirmed. A silent copy may still
   * have it, or may be dead. So it is given up as soon as the copies that lack it could take a new
   * one.
   */
  default boolean isLost(int lacking, int voters) {
    return 2 * lacking > voters;
  }

  /** A freeze that has lapsed has let writes in. */
  default boolean isOfCut(boolean isStillFrozen) {
    return isStillFrozen;
  }

  /** Tells whether a snapshot gets the shares of transactions that were decided before the cut. */
  default boolean includesDecided() {
    return true;
  }

  /** A freeze also stops a transaction that only deletes, such as the trim of an outbox. */
  default boolean stopsDeletes() {
    return true;
  }

  /** Returns where the read of a cut begins. From here it names the index, and opens nothing. */
  default String firstPosition() {
    return ExportRequest.START;
  }

  /** A freeze stops a bundle as a whole, and so stores nothing of it. */
  default boolean stopsBundles() {
    return true;
  }

  /** Tells whether a command may write a share of a transaction. The archive then needs a cut. */
  default boolean crosses(HoldCommand command) {
    return command instanceof HoldCommand.Decide
        || command instanceof HoldCommand.EndHold
        || (command instanceof HoldCommand.Thaw thaw && !thaw.decided().isEmpty());
  }

  /** Tells the same of a relay that copies messages from another partition, or trims an outbox. */
  default boolean relayCrosses(boolean isTrim) {
    return true;
  }

  /**
   * Returns the last crossing of a state that was opened or installed, which may be any of its
   * entries.
   */
  default long crossingAfterStart(long appliedIndex) {
    return appliedIndex;
  }
}
