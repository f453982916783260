package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import folkmoot.node.NodeRules;
import folkmoot.protocol.Rules;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.Fitness;
import folkmoot.protocol.raft.FitnessRule;
import folkmoot.protocol.raft.FitnessRules;
import folkmoot.protocol.raft.LagRule;
import folkmoot.protocol.raft.SlowDiskRule;
import folkmoot.protocol.raft.SlowNodeRule;
import folkmoot.protocol.raft.StallRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each part of the {@link FitnessRules} is needed: without it, a {@link SickNodeStory} fails. */
@Tag("slow")
@Tag("long")
class SickNodeMutantsTest {
  @ParameterizedTest(name = "{0}")
  @MethodSource({"ofLag", "ofStalls", "ofRanks"})
  void aStoryFindsIt(Object broken, SickNodeStory story, String missed) {
    NodeRules rules = NodeRules.STANDARD.with(Rules.replace(FitnessRules.STANDARD, broken));
    assertThatThrownBy(() -> LongStream.rangeClosed(1, 5).forEach(seed -> story.play(seed, rules)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(missed);
  }

  @Test
  void aLeaderThatIgnoresWhatTheMajorityNeedsStepsDownAmongEquals() {
    SlowDiskRule sound = SlowDiskRule.prompt();
    SlowDiskRule hasty =
        new SlowDiskRule() {
          @Override
          public boolean isSlow(long waitedNanos, Duration patience) {
            return sound.isSlow(waitedNanos, patience);
          }

          @Override
          public long blamedNanos(long waitedNanos, long majorityNanos) {
            return waitedNanos;
          }

          @Override
          public boolean mayStand(boolean slow) {
            return sound.mayStand(slow);
          }

          @Override
          public boolean givesUp(
              Configuration configuration,
              Voter leader,
              ToLongFunction<Voter> durable,
              long index) {
            return sound.givesUp(configuration, leader, durable, index);
          }
        };
    NodeRules rules = NodeRules.STANDARD.with(Rules.replace(NodeRules.STANDARD.raft(), hasty));
    assertThatThrownBy(() -> SickNodeStory.ALL_DISKS_SLOW_BY_TURNS.play(1, rules))
        .hasMessageContaining("no leader changes");
  }

  private static Arguments mutant(
      String mistake, SickNodeStory story, String missed, Object broken) {
    return arguments(named(mistake, broken), story, missed);
  }

  static Stream<Arguments> ofLag() {
    return Stream.of(
        mutant(
            "no write lags",
            SickNodeStory.SLOW_LEADER,
            "it leads nothing",
            new LagRule() {
              @Override
              public boolean lags(long waitedNanos, long majorityNanos, long lateNanos) {
                return false;
              }
            }),
        mutant(
            "a write lags whatever the majority needs",
            SickNodeStory.EQUALLY_SLOW_DISKS,
            "no node is slow",
            new LagRule() {
              @Override
              public boolean lags(long waitedNanos, long majorityNanos, long lateNanos) {
                return waitedNanos > TOLERATED_NANOS;
              }
            }),
        mutant(
            "no process is starved",
            SickNodeStory.ALL_NODES_STARVED,
            "all are slow",
            new LagRule() {
              @Override
              public boolean isStarved(
                  long elapsedNanos, long stoodStillNanos, long processorNanos) {
                return false;
              }
            }),
        mutant(
            "writes that keep up do not count",
            SickNodeStory.LATE_SYNCS_NOW_AND_THEN,
            "no node is slow",
            new SlowNodeRule() {
              @Override
              public Finding finding(long lagging, long keepingUp, boolean isStarved) {
                return lagging > 0 ? Finding.LAGS : Finding.IDLE;
              }
            }),
        mutant(
            "a relapse costs nothing",
            SickNodeStory.RELAPSE,
            "it stays slow",
            new SlowNodeRule() {
              @Override
              public Duration recovery(Duration last, long wellNanos) {
                return STANDARD.recovery(Duration.ZERO, wellNanos);
              }
            }));
  }

  static Stream<Arguments> ofStalls() {
    return Stream.of(
        mutant(
            "no state is stalled",
            SickNodeStory.HANGING_STATE,
            "another node leads",
            new StallRule() {
              @Override
              public boolean isStalled(
                  long waitedNanos, Duration timeout, LongestWait longest, long now) {
                return false;
              }
            }),
        mutant(
            "a follower that waits as long takes over",
            SickNodeStory.ALL_STATES_WAIT,
            "no leader changes",
            new StallRule() {
              @Override
              public boolean declines(long waitedNanos, Duration timeout) {
                return false;
              }
            }),
        mutant(
            "a replica forgets the waits that have ended",
            SickNodeStory.OVERLOAD_THAT_FOLLOWS_THE_LEADER,
            "no leader changes",
            new StallRule() {
              @Override
              public LongestWait afterWait(LongestWait before, long waitedNanos, long now) {
                return before;
              }
            }));
  }

  static Stream<Arguments> ofRanks() {
    return Stream.of(
        mutant(
            "a slow node stands as early as a well one",
            SickNodeStory.FAILOVER_BESIDE_A_SLOW_NODE,
            "the slow node has won",
            new FitnessRule() {
              @Override
              public Duration electionDelay(Fitness own, Duration electionMax) {
                return Duration.ZERO;
              }
            }),
        mutant(
            "a slow node never stands",
            SickNodeStory.ALL_NODES_STARVED,
            "a slow node is elected",
            new FitnessRule() {
              @Override
              public Duration electionDelay(Fitness own, Duration electionMax) {
                return Duration.ofHours(own.rank());
              }
            }),
        mutant(
            "a leader offers its group to an equal",
            SickNodeStory.ALL_NODES_STARVED,
            "no leader changes",
            new FitnessRule() {
              @Override
              public int worstRankForOffer(Fitness leader) {
                return leader.rank();
              }
            }),
        mutant(
            "only a well node is offered a group",
            SickNodeStory.ONE_FULL_ONE_SLOW_AND_ONE_AVOIDING,
            "the avoiding node leads all",
            new FitnessRule() {
              @Override
              public int worstRankForOffer(Fitness leader) {
                return Fitness.WELL.rank();
              }
            }),
        mutant(
            "only a well node takes over from one that stops",
            SickNodeStory.STOP_BESIDE_SLOW_NODES,
            "a slow node takes over",
            new FitnessRule() {
              @Override
              public int worstRankForStop() {
                return Fitness.WELL.rank();
              }
            }),
        mutant(
            "a node that every majority needs hands over",
            SickNodeStory.STARVED_NODE_IN_EVERY_MAJORITY,
            "no leader changes",
            new FitnessRule() {
              @Override
              public boolean mayOffer(boolean votesLate, boolean othersAreMajority) {
                return true;
              }
            }),
        mutant(
            "an only voter steps down after a pause",
            SickNodeStory.PAUSE_OF_AN_ONLY_VOTER,
            "no leader changes",
            new FitnessRule() {
              @Override
              public boolean mayBeReplaced(Configuration configuration, Voter leader) {
                return true;
              }
            }));
  }
}
