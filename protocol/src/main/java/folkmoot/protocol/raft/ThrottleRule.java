package folkmoot.protocol.raft;

/** Says when a snapshot for a new copy must be fetched at full speed. */
@FunctionalInterface
public interface ThrottleRule {
  /**
   * @param heldBytes of the log that the leader keeps for the receiver
   * @param limit past which the leader lets go of that log, and the transfer was in vain
   */
  boolean isLifted(long heldBytes, long limit);

  /** At a constant rate, a large copy of a busy group would never be complete. */
  static ThrottleRule atHalf() {
    return (heldBytes, limit) -> heldBytes > limit / 2;
  }
}
