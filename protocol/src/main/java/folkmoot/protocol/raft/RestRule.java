package folkmoot.protocol.raft;

import folkmoot.protocol.Internal;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * When a group rests, and who speaks for it meanwhile: while nothing is to do, its leader says so
 * seldom, and that it is there, and who hears it, is said by the pulses of the nodes, one for all
 * groups. As in many systems of many groups (CockroachDB's quiescence, TiKV's hibernation), but for
 * a bound: what a node says of itself stands for a replica only for so long after that has spoken.
 *
 * <p>If a group had nothing to do for 20 heartbeats and all followers have everything on disk, its
 * leader sends one heartbeat a second; at a node that leads more than 16 groups, after 3
 * heartbeats, unless the group was in steady use at a loaded node. In between, one heartbeat per
 * node covers all its groups.
 *
 * <p>The heartbeat of a node counts for one of its replicas for at most 50 heartbeats after the
 * replica's last message, only within one process lifetime, and not after the replica has asked for
 * votes of a later term. At a node with more than 16 groups, an idle group tolerates 30 more
 * heartbeat intervals of silence. Any request ends the idle state.
 *
 * <p>If the replica of an idle leader fails alone, while its node runs, it is missed after 2.5 s
 * plus an election timeout. Groups whose round trip exceeds the shortest election timeout are never
 * idle.
 *
 * <p>At a node with more than 8 replicas, the heartbeat also <em>lists</em> the leaders for which
 * it counts, and their followers list themselves in return. A replica leaves the list as soon as it
 * changes its role, stops or hangs. So the heartbeat can count for longer: for 20 intervals in a
 * group that has work, and for 1500 in one that rests. If all followers are listed, the leader of a
 * busy node sends a heartbeat in 5 intervals. A resting one <em>sleeps</em>, and sends one in 600.
 */
public interface RestRule {
  /**
   * Whether a leader rests that has nothing to say, and whose followers have all there is.
   *
   * @param quiet since something was last to do
   * @param restAfter so long there has to be nothing to do
   */
  boolean mayRest(Duration quiet, Duration restAfter);

  /**
   * When a replica of a resting group counts as heard.
   *
   * @param voiceNanos when itself was last heard
   * @param pulseNanos when its node was; empty if it was not, since this one started
   * @param atMost for so long after its own voice its node's counts
   * @return monotonic nanoseconds, never before {@code voiceNanos}
   */
  long heard(long voiceNanos, OptionalLong pulseNanos, Duration atMost);

  /**
   * Decides whether the heartbeat of a node lists one of its replicas.
   *
   * @param hasRole it still leads, or follows the same leader
   * @param beatsInMessage for so many heartbeats it has been handling one message
   */
  @Internal
  default boolean lists(boolean hasRole, int beatsInMessage) {
    return hasRole && beatsInMessage == 0;
  }

  /** Decides whether a stored list counts for a heartbeat that names this version. */
  @Internal
  default boolean isListCurrent(long storedVersion, long heardVersion) {
    return storedVersion == heardVersion;
  }

  /** Decides whether a replica may leave it to the heartbeats of the nodes to watch a peer. */
  @Internal
  default boolean reliesOnNode(boolean isPeerListed, long unansweredNanos, Duration atMost) {
    return isPeerListed && unansweredNanos <= atMost.toNanos();
  }

  /**
   * Decides whether a follower is known to have the last commit index, so that its leader may
   * sleep.
   */
  @Internal
  default boolean knowsOfRest(long answeredSentNanos, long restBeganNanos) {
    return answeredSentNanos - restBeganNanos >= 0;
  }

  /** Decides whether a node wakes a sleeping replica. */
  @Internal
  default boolean wakes(boolean reliesOnNodes) {
    return !reliesOnNodes;
  }

  /** Returns for how long a leader has not run. One that sleeps has no timer that would be late. */
  @Internal
  default long pausedNanos(long ofReplica, long ofNode) {
    return Math.max(ofReplica, ofNode);
  }

  /** Returns how much longer a leader may be silent, if its node has warned of a pause. */
  @Internal
  default Duration graceForPause(boolean hasWarned, Duration longest) {
    return hasWarned ? longest : Duration.ZERO;
  }

  static RestRule bounded() {
    return new RestRule() {
      @Override
      public boolean mayRest(Duration quiet, Duration restAfter) {
        return quiet.compareTo(restAfter) >= 0;
      }

      @Override
      public long heard(long voiceNanos, OptionalLong pulseNanos, Duration atMost) {
        if (pulseNanos.isEmpty()) return voiceNanos;
        long after = pulseNanos.getAsLong() - voiceNanos;
        return voiceNanos + Math.max(0, Math.min(after, atMost.toNanos()));
      }
    };
  }
}
