package folkmoot.node.raft;

import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.OptionalLong;

/** Who of the voters is there, as far as a leader has heard of them (thesis §6.2). */
final class QuorumContact {
  private final Replica replica;

  private final Quiescence quiescence;

  /** When a majority was last heard, as the last sweep saw it. */
  private OptionalLong heardNanos = OptionalLong.empty();

  private long sweptNanos;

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

  /**
   * A majority that answers late lengthens the timeouts, and one that is just in time keeps them.
   */
  void noteSilence(long now) {
    boolean isBackedOff = replica.timeouts().factor() > 1;
    if (quiescence.isOn()) heardNanos = OptionalLong.empty();
    if (quiescence.isOn() && !isBackedOff) return;
    long heard = replica.configuration().reachedByQuorum(voter -> quiescence.heard(voter, now));
    if (isBackedOff) replica.timeouts().waited(now - heard, replica.timing().checkQuorum());
    if (heardNanos.isPresent() && heard != heardNanos.getAsLong())
      replica.timeouts().silenceEnds(sweptNanos - heardNanos.getAsLong());
    heardNanos = OptionalLong.of(heard);
    sweptNanos = now;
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
