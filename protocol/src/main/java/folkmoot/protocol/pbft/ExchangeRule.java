package folkmoot.protocol.pbft;

/**
 * Decides how a group passes from one {@link Epoch} to the next. A {@link StopSign} fixes the last
 * state. A quorum of the next members stores it, and only then does the catalog name them.
 */
public interface ExchangeRule {
  /** Tells whether a copy votes. A joining one only listens. */
  default boolean votes(Members members, String self) {
    return members.contains(self);
  }

  /**
   * Tells whether the joining node is so near that the group may stop for it.
   *
   * @param stable the latest stable checkpoint of the member that judges it
   */
  default boolean hasCaughtUp(long executed, long stable) {
    return executed >= stable;
  }

  /**
   * Tells whether a member proposes or accepts a stop sign. Without the catalog, a faulty primary
   * could stop the group for good. The next epoch needs a checkpoint, and so one batch before it.
   */
  default boolean mayStop(boolean isDecided, long sequence) {
    return isDecided && sequence > 1;
  }

  /** Tells whether execution ends before this committed batch. */
  default boolean stopsAt(Hash digest) {
    return digest.equals(StopSign.DIGEST);
  }

  /** Tells whether a copy has the last state for good. Its log will be void in the next epoch. */
  default boolean hasStored(long last, long flushed) {
    return flushed >= last;
  }

  /**
   * Tells whether enough of the next members have stored the last state. Of a quorum, f + 1 are
   * correct and can prove the state to the others.
   */
  default boolean isHandedOver(Members next, int stored) {
    return stored >= next.quorum();
  }

  /**
   * Tells whether a member takes part in ordering batches. After an exchange it waits for a stable
   * checkpoint of the new epoch. A correct member with the last state is among its signers, so no
   * number is used twice.
   */
  default boolean hasBegun(long epoch, long stable) {
    return epoch == 0 || stable > 0;
  }

  /**
   * Tells whether a replica runs in the epoch that its catalog names. After a crash the catalog can
   * be older than the log, which has forgotten the promises of that epoch.
   */
  default boolean mayRun(long ofCatalog, long ofLog) {
    return ofCatalog >= ofLog;
  }

  /** Returns the rule as it is described here. */
  static ExchangeRule standard() {
    return new ExchangeRule() {};
  }
}
