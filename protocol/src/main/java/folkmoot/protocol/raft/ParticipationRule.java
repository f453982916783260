package folkmoot.protocol.raft;

/** Says what a replica may do while it joins or leaves its group (thesis §4.1, §4.2). */
public interface ParticipationRule {
  /**
   * Tells whether a replica answers a candidate. Its own configuration does not matter: the
   * candidate may have a later one, and cannot win without this vote.
   */
  default boolean answersCandidate(Configuration own, Voter self, Voter candidate) {
    return true;
  }

  /**
   * Tells whether a replica may stand. One that is being removed may have the only log that can
   * win, so it stands until its removal is committed; its own vote does not count.
   */
  default boolean stands(boolean isInLatest, boolean isInCommitted) {
    return isInLatest || isInCommitted;
  }

  /** Tells whether a leader goes on. One that is being removed leads until that is committed. */
  default boolean leads(boolean isInLatest, boolean isInCommitted) {
    return isInLatest || isInCommitted;
  }

  /** Tells whether a follower starts its election timer when its configuration has changed. */
  default boolean startsTimer(boolean stands, boolean isRunning) {
    return stands && !isRunning;
  }

  /** Tells whether an idle leader may send heartbeats seldom. They drive the steps of a move. */
  default boolean mayRest(boolean isMoving) {
    return !isMoving;
  }

  /** Tells whether a copy answers reads and watches. A new one would say that keys are absent. */
  default boolean serves(boolean isFounder, boolean hasCaughtUp) {
    return isFounder || hasCaughtUp;
  }

  /**
   * Tells whether a copy stores an entry that adopts staged records. Only the voters have staged
   * them. Any other copy would seem to have caught up without them, so it waits for a snapshot.
   */
  default boolean storesAdoption(boolean isVoter) {
    return isVoter;
  }
}
