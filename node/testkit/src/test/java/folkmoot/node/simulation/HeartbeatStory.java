package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.node.simulation.ManyGroupsCluster.Scene;
import java.util.function.ToLongFunction;

/**
 * Gives the highest result that each story may have in each {@link Scene}; -1 leaves a scene out.
 *
 * <p>The times are those that groups need with their own heartbeats: the longest of several seeds,
 * rounded up. Lists may cost more in these cases: a follower in a later term is noticed an interval
 * later, a follower that nobody reads learns a commit only with the next heartbeat, and a warning
 * delays a failover.
 */
enum HeartbeatStory {
  KILLED_NODE(HeartbeatStories::killedNode, 120, 180, 120),
  FROZEN_NODE(HeartbeatStories::frozenNode, 500, 2000, 400, 400),
  FREEZE_IN_A_GAP(HeartbeatStories::freezeInAGap, -1, 400, -1),
  LOAD_AFTER_A_REST(HeartbeatStories::loadAfterARest, 900, 900, -1),
  WRITE_AFTER_A_FREEZE(HeartbeatStories::writeAfterAFreeze, 300, 1800, 300),
  QUICK_RESTART(HeartbeatStories::quickRestart, 350, 950, 400),
  STOPPED_LEADER(HeartbeatStories::stoppedLeader, 2800, 4300, 300),
  STOPPED_LEADER_BEHIND_A_CUT(HeartbeatStories::stoppedLeaderBehindACut, 2800, 4300, 300),
  HANGING_LEADER(HeartbeatStories::hangingLeader, 300, 1150, 300),
  DEPOSED_LEADER(HeartbeatStories::deposedLeader, 2950, 4300, 550),
  STOPPED_FOLLOWER(HeartbeatStories::stoppedFollower, 50, 50, 50),
  STOPPED_FOLLOWERS(HeartbeatStories::stoppedFollowers, 3150, 5050, 650),
  FOLLOWER_IN_A_LATER_TERM(HeartbeatStories::followerInALaterTerm, 1000, 1000, 110),
  MUTE_LEADER(HeartbeatStories::muteLeader, 500, 1900, 400),
  MUTE_LEADER_ALONE(HeartbeatStories::muteLeaderAlone, 650, 1600, 650),
  DEAF_LEADER(HeartbeatStories::deafLeader, 1100, 2500, 950),
  CUT_FOLLOWER(HeartbeatStories::cutFollower, 60, 60, 60),
  RESTARTED_FOLLOWER(HeartbeatStories::restartedFollower, 350, 350, 130),
  ROLLBACK(HeartbeatStories::rollback, 500, 1900, 500),
  LOST_COMMIT(HeartbeatStories::lostCommit, 1000, 1000, 300),
  LOST_LAST_HEARTBEAT(HeartbeatStories::lostLastHeartbeat, 1010, 1010, -1),
  FOLLOWER_BEHIND(HeartbeatStories::followerBehind, 350, 400, 200),
  WARNED_PAUSE(HeartbeatStories::warnedPause, 0, -1, 0, 0),
  WARNED_FREEZE(HeartbeatStories::warnedFreeze, -1, -1, 1000, 1000),
  WARNED_KILL(HeartbeatStories::warnedKill, -1, -1, 120, 120),
  PAUSED_LEADER(HeartbeatStories::pausedLeader, 1, 1, 1),
  EXPIRY(HeartbeatStories::expiry, 100, 100, 350),
  FULL_DISK(HeartbeatStories::fullDisk, 50, 400, 350),
  LOW_DISK(HeartbeatStories::lowDisk, 600, 900, 600),
  SPLIT(HeartbeatStories::split, -1, 14500, -1),
  MOVE(HeartbeatStories::move, -1, 7200, -1),
  OCCASIONAL_USE(HeartbeatStories::occasionalUse, 60, 60, -1),
  CALM(HeartbeatStories::calm, 45, 50, 250);

  @SuppressWarnings("ImmutableEnumChecker") // It has no state.
  private final ToLongFunction<ManyGroupsCluster> script;

  private final int someRest;
  private final int manyRest;
  private final int busy;
  private final int few;

  HeartbeatStory(ToLongFunction<ManyGroupsCluster> script, int someRest, int manyRest, int busy) {
    this(script, someRest, manyRest, busy, -1);
  }

  HeartbeatStory(
      ToLongFunction<ManyGroupsCluster> script, int someRest, int manyRest, int busy, int few) {
    this.script = script;
    this.someRest = someRest;
    this.manyRest = manyRest;
    this.busy = busy;
    this.few = few;
  }

  int limitIn(Scene scene) {
    return switch (scene) {
      case SOME_REST -> someRest;
      case MANY_REST -> manyRest;
      case BUSY -> busy;
      case FEW -> few;
    };
  }

  void play(Scene scene, NodeRules rules) {
    try (ManyGroupsCluster cluster = new ManyGroupsCluster(1, this == MOVE ? 4 : 3, scene, rules)) {
      cluster.begin();
      assertThat(script.applyAsLong(cluster)).as("the result").isLessThanOrEqualTo(limitIn(scene));
    }
  }
}
