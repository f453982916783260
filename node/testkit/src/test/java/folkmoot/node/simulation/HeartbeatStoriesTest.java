package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.NodeRules;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.simulation.ManyGroupsCluster.Scene;
import folkmoot.node.simulation.ManyGroupsCluster.SoundRestRule;
import folkmoot.protocol.raft.RestRule;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Groups that go by the heartbeats of their nodes react to faults in time. */
@Tag("slow")
@Tag("long")
class HeartbeatStoriesTest {
  static Stream<Arguments> stories() {
    return Stream.of(HeartbeatStory.values())
        .flatMap(story ->
            Stream.of(Scene.values())
                .filter(scene -> story.limitIn(scene) >= 0)
                .map(scene -> Arguments.of(story, scene)));
  }

  @ParameterizedTest
  @MethodSource("stories")
  void theStoryKeepsItsLimit(HeartbeatStory story, Scene scene) {
    story.play(scene, NodeRules.STANDARD);
  }

  @Test
  void aLongCheckQuorumWindowDoesNotLengthenTheGraceOfAWarning() {
    try (ManyGroupsCluster cluster = new ManyGroupsCluster(1, 3, Scene.FEW, NodeRules.STANDARD)) {
      RaftSettings.Timing usual = cluster.timing;
      cluster.timing =
          new RaftSettings.Timing(
              usual.heartbeat(),
              usual.electionMin(),
              usual.electionMax(),
              Duration.ofMinutes(10),
              Duration.ofMinutes(20),
              Duration.ZERO);
      cluster.begin();
      assertThat(HeartbeatStories.warnedFreeze(cluster))
          .isLessThanOrEqualTo(HeartbeatStory.WARNED_FREEZE.limitIn(Scene.FEW));
    }
  }

  static Stream<Arguments> mutants() {
    return Stream.of(
        Arguments.of(
            "a replica stays listed without its role",
            HeartbeatStory.DEPOSED_LEADER,
            Scene.BUSY,
            new SoundRestRule() {
              @Override
              public boolean lists(boolean hasRole, int beatsInMessage) {
                return beatsInMessage == 0;
              }
            }),
        Arguments.of(
            "a hanging replica stays listed",
            HeartbeatStory.HANGING_LEADER,
            Scene.BUSY,
            new SoundRestRule() {
              @Override
              public boolean lists(boolean hasRole, int beatsInMessage) {
                return hasRole;
              }
            }),
        Arguments.of(
            "no resting replica is listed",
            HeartbeatStory.CALM,
            Scene.SOME_REST,
            new SoundRestRule() {
              @Override
              public boolean lists(boolean hasRole, int beatsInMessage) {
                return false;
              }
            }),
        Arguments.of(
            "no busy replica is listed",
            HeartbeatStory.CALM,
            Scene.BUSY,
            new SoundRestRule() {
              @Override
              public boolean lists(boolean hasRole, int beatsInMessage) {
                return false;
              }
            }),
        Arguments.of(
            "an outdated list counts",
            HeartbeatStory.STOPPED_LEADER_BEHIND_A_CUT,
            Scene.SOME_REST,
            new SoundRestRule() {
              @Override
              public boolean isListCurrent(long storedVersion, long heardVersion) {
                return true;
              }
            }),
        Arguments.of(
            "a leader sleeps beside an older node",
            HeartbeatStory.ROLLBACK,
            Scene.SOME_REST,
            new SoundRestRule() {
              @Override
              public boolean reliesOnNode(
                  boolean isPeerListed, long unansweredNanos, Duration atMost) {
                return super.reliesOnNode(true, unansweredNanos, atMost);
              }
            }),
        Arguments.of(
            "a replica relies on a silent node",
            HeartbeatStory.FROZEN_NODE,
            Scene.MANY_REST,
            new SoundRestRule() {
              @Override
              public boolean reliesOnNode(
                  boolean isPeerListed, long unansweredNanos, Duration atMost) {
                return isPeerListed;
              }
            }),
        Arguments.of(
            "a leader sleeps before its followers know",
            HeartbeatStory.LOST_LAST_HEARTBEAT,
            Scene.SOME_REST,
            new SoundRestRule() {
              @Override
              public boolean knowsOfRest(long answeredSentNanos, long restBeganNanos) {
                return true;
              }
            }),
        Arguments.of(
            "no alarm is raised",
            HeartbeatStory.STOPPED_LEADER,
            Scene.MANY_REST,
            new SoundRestRule() {
              @Override
              public boolean wakes(boolean reliesOnNodes) {
                return false;
              }
            }),
        Arguments.of(
            "a sleeping leader misses its pause",
            HeartbeatStory.PAUSED_LEADER,
            Scene.MANY_REST,
            new SoundRestRule() {
              @Override
              public long pausedNanos(long ofReplica, long ofNode) {
                return ofReplica;
              }
            }),
        Arguments.of(
            "a warning is ignored",
            HeartbeatStory.WARNED_PAUSE,
            Scene.BUSY,
            new SoundRestRule() {
              @Override
              public Duration graceForPause(boolean hasWarned, Duration longest) {
                return Duration.ZERO;
              }
            }),
        Arguments.of(
            "a pause needs no warning",
            HeartbeatStory.FROZEN_NODE,
            Scene.BUSY,
            new SoundRestRule() {
              @Override
              public Duration graceForPause(boolean hasWarned, Duration longest) {
                return longest;
              }
            }),
        Arguments.of(
            "a warning counts for too long",
            HeartbeatStory.WARNED_FREEZE,
            Scene.BUSY,
            new SoundRestRule() {
              @Override
              public Duration graceForPause(boolean hasWarned, Duration longest) {
                return super.graceForPause(hasWarned, longest.multipliedBy(2));
              }
            }));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mutants")
  void aStoryFindsTheMutant(String mistake, HeartbeatStory story, Scene scene, RestRule broken) {
    assertThatThrownBy(() -> story.play(scene, NodeRules.STANDARD.with(broken)), "%s", mistake)
        .isInstanceOf(AssertionError.class)
        .hasMessageFindingMatch("the result|pre-votes|milliseconds until");
  }
}
