package folkmoot.protocol.hold;

/** Decides when a transaction commits, and when its holds may be dropped. */
public interface DecisionRule {
  /** The hold at the home is the right to commit: whoever drops it has aborted the transaction. */
  default boolean mayCommit(boolean hasHold) {
    return hasHold;
  }

  /** Tells whether a leader may drop an overdue hold without asking another partition. */
  default boolean mayDropAlone(boolean isHome) {
    return isHome;
  }

  /** A decision is about holds: a late copy of a {@code Hold} is not part of the transaction. */
  default boolean commits(Decision decision, HoldRef hold) {
    return decision.others().contains(hold);
  }

  /** A missing decision means an abort, so it stays while any of its holds may be open. */
  default boolean mayForget(boolean haveAllEnded) {
    return haveAllEnded;
  }

  /** Tells whether a coordinator drops its holds after a {@code Decide} that was not confirmed. */
  default boolean mayAbort(boolean mayBeApplied) {
    return !mayBeApplied;
  }

  /** Tells whether the commit stores the answer under the idempotency key. */
  default boolean storesAnswer() {
    return true;
  }
}
