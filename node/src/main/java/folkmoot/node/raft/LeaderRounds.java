package folkmoot.node.raft;

/**
 * Sends the rounds of a leader, and concludes from the answers which reads may be served and how
 * fresh its state is (thesis §6.4).
 */
final class LeaderRounds {
  private final Replica replica;
  private final long term;
  private final FollowerTable followers;
  private final Replicators replicators;
  private final ReadIndexBatches reads;

  /** When {@link #keepFresh} last looked at the answers. */
  private long refreshedNanos;

  /** Entries may stand in for the heartbeat that is being sent. */
  private boolean isOptional;

  private boolean isResting;

  LeaderRounds(Replica replica, FollowerTable followers, Replicators replicators) {
    this.replica = replica;
    this.term = replica.term();
    this.followers = followers;
    this.replicators = replicators;
    this.reads = new ReadIndexBatches(replica.rules().readIndex(), term, this::broadcast);
    this.refreshedNanos = replica.clock().nanos();
  }

  /** Each round tells the followers whether the group rests. */
  void setResting(boolean isResting) {
    this.isResting = isResting;
  }

  int waitingReads() {
    return reads.size();
  }

  boolean isFull() {
    return reads.size() >= replica.settings().limits().pendingReads();
  }

  void heartbeat() {
    reads.heartbeat();
  }

  /**
   * Sends the regular heartbeat. At a crowded node the heartbeats of all groups would outnumber the
   * entries.
   */
  void heartbeatTick() {
    isOptional =
        reads.size() == 0
            && !isResting
            && (replicators.isSlow() || replica.replicatedLog().isCrowded());
    heartbeat();
    isOptional = false;
  }

  private void broadcast(long round, boolean isHeartbeat) {
    replica.observer().round(replica.self(), term, round);
    followers.roundSent(round, replica.clock().nanos());
    replicators.beat(
        new Replicator.Beat(
            round, replica.log().terms(), replica.commitIndex(), isHeartbeat, isResting),
        isOptional);
  }

  void add(ReadIndexBatches.Waiter read) {
    reads.add(read);
    open();
  }

  /** Opens a round if reads wait for one. A single voter confirms its rounds itself. */
  void open() {
    do {
      reads.open(replica.log().terms(), replica.commitIndex());
    } while (confirm());
  }

  /** A follower has answered a round. */
  void onAnswer() {
    if (confirm()) open();
  }

  private boolean confirm() {
    boolean isConfirmed =
        reads.confirm(replica.countedConfiguration(), followers::echoed, replica.term());
    if (isConfirmed) replicators.roundConfirmed();
    return isConfirmed;
  }

  /**
   * Notes how fresh the state is. If a majority has answered a round, no other leader had committed
   * anything when that round was sent. What this leader has committed since only adds to the state
   * of that time.
   */
  void noteFreshness() {
    if (!replica.rules().readIndex().mayOpen(replica.log().terms(), replica.commitIndex(), term))
      return;
    long now = replica.clock().nanos();
    long heard =
        replica.countedConfiguration().reachedByQuorum(voter -> followers.heard(voter, now));
    replica.staleness().confirmed(replica.commitIndex(), heard, now);
  }

  /** Notes the freshness at most once per heartbeat, for reads that are promised no bound. */
  void keepFresh() {
    long now = replica.clock().nanos();
    if (now - refreshedNanos < replica.settings().timing().heartbeat().toNanos()) return;
    refreshedNanos = now;
    noteFreshness();
  }

  void expireReads(long nowNanos) {
    reads.expire(nowNanos);
  }

  void refuseReads() {
    reads.refuseAll();
  }
}
