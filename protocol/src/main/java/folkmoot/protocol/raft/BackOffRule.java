package folkmoot.protocol.raft;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides by how much a node stretches its timeouts. Raft needs timeouts well above the time of a
 * round trip (§5.6), and on a slow machine no fixed range is. So they double while terms fail, as
 * those of PBFT do (Castro and Liskov 1999, §4.5.2).
 *
 * <p>Only terms and late messages count, and a term begins only after a majority has granted a
 * pre-vote. So a node that is cut off, or whose peers are down, does not back off. The rule changes
 * how long a replica waits, and never what it decides. Each {@code electionMax} is the configured
 * one.
 *
 * <p>A term has failed if a new election begins while it has had no leader, or had one for less
 * than 2 s and two timeouts. Transfers, ended processes and terms whose election the node has not
 * seen do not count.
 *
 * <p>A silence of the leader, or of a majority, counts like a failed term if it ends after one to
 * four of the longest election timeouts. With each failed term after the first, a node doubles the
 * election timeouts, the check-quorum window and {@code slow-disk-timeout} of all its groups, up to
 * 32 times their setting.
 *
 * <p>It then moves no leaders for balance, and once per term it gives way to a node that it has
 * granted a pre-vote. It undoes one doubling when half the timeout would have been enough for 5 s
 * plus one timeout. With the defaults, the longest timeouts thus return in 44 s.
 */
public interface BackOffRule {

  /** The rule as it is described here. */
  BackOffRule DOUBLING = new BackOffRule() {};

  /** Returns the factor of all timeouts. The first step is free: split votes are normal. */
  default int factor(BackOff backOff) {
    return 1 << Math.max(0, backOff.steps() - 1);
  }

  /**
   * An election begins that no leader has asked for. It adds a step if the term before it had no
   * leader, or lost it soon. Terms that fail together, in many groups, add one step.
   *
   * @param beganNanos when the term before it began
   * @param ledNanos since when that term had a leader
   */
  default BackOff afterTerm(
      BackOff before, long beganNanos, OptionalLong ledNanos, long now, Duration electionMax) {
    long brief = Duration.ofSeconds(2).toNanos() + 2 * timeoutNanos(before, electionMax);
    boolean hasLasted = ledNanos.isPresent() && now - ledNanos.getAsLong() > brief;
    return hasLasted ? before : raised(before, beganNanos, now);
  }

  /**
   * A silence of the leader, or of a majority, has ended. It adds a step if it has lasted longer
   * than the timeout, so that nodes back off before they lose their leader. A far longer silence
   * was a partition or a pause, which says nothing about the next round trip.
   */
  default BackOff afterSilence(BackOff before, long silentNanos, long now, Duration electionMax) {
    long timeout = timeoutNanos(before, electionMax);
    boolean isNearMiss = silentNanos > timeout && silentNanos <= 4 * timeout;
    return isNearMiss ? raised(before, now - silentNanos, now) : before;
  }

  /** Adds a step, unless one was added since the cause began. */
  private BackOff raised(BackOff before, long beganNanos, long now) {
    boolean isCounted = before.steps() > 0 && beganNanos - before.raisedNanos() < 0;
    int mostSteps = 6;
    return isCounted ? before : new BackOff(Math.min(mostSteps, before.steps() + 1), now, now);
  }

  /**
   * A replica has waited for others. If half of its timeout would not have been enough, the last
   * step is still needed.
   */
  default BackOff afterWait(BackOff before, long waitedNanos, Duration timeout, long now) {
    boolean isNeeded = factor(before) > 1 && waitedNanos > timeout.toNanos() / 2;
    return isNeeded ? new BackOff(before.steps(), before.raisedNanos(), now) : before;
  }

  /**
   * Forgets one step for each five seconds and one timeout in which it was not needed. A wait that
   * needs the step ends within one timeout, so it shows in time.
   */
  default BackOff faded(BackOff before, long now, Duration electionMax) {
    BackOff left = before;
    while (left.steps() > 0) {
      long quiet = Duration.ofSeconds(5).toNanos() + timeoutNanos(left, electionMax);
      if (now - left.neededNanos() < quiet) break;
      left = new BackOff(left.steps() - 1, left.raisedNanos(), left.neededNanos() + quiet);
    }
    return left;
  }

  private long timeoutNanos(BackOff backOff, Duration electionMax) {
    return factor(backOff) * electionMax.toNanos();
  }
}
