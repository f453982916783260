package folkmoot.node.raft;

import folkmoot.protocol.raft.Voter;
import java.time.Duration;

/** Who of the voters is there, as far as a leader has heard of them (thesis §6.2). */
final class QuorumContact {
  private final Replica replica;

  private final Quiescence quiescence;

  QuorumContact(Replica replica, Quiescence quiescence) {
    this.replica = replica;

    this.quiescence = quiescence;
  }

  /** A majority has answered lately. */
  boolean holds(long now) {
    return replica
        .rules()
        .checkQuorum()
        .holds(replica.configuration(), voter -> quiescence.heard(voter, now), now, window());
  }

  /** A majority that answers only just in time keeps the timeouts long. */
  void noteSilence(long now) {
    if (replica.timeouts().factor() == 1) return;
    long heard = replica.configuration().reachedByQuorum(voter -> quiescence.heard(voter, now));
    replica.timeouts().waited(now - heard, replica.timing().checkQuorum());
  }

  /** For how long a voter may be silent; longer if this replica itself is late, at most twice. */
  private Duration window() {
    Duration window = replica.timing().checkQuorum();
    Duration allowance = replica.health().health().allowance();
    return window
        .plus(allowance.compareTo(window) < 0 ? allowance : window)
        .plus(quiescence.grace());
  }

  boolean answers(Voter voter) {
    long now = replica.clock().nanos();
    return now - quiescence.heard(voter, now) <= window().toNanos();
  }

  /** How many voters have answered lately, this one included. */
  int votersHeard() {
    return (int) replica.configuration().voters().stream().filter(this::answers).count();
  }
}
