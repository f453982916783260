package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.node.simulation.StagedLoads.Story;
import folkmoot.protocol.load.LoadRule;
import folkmoot.protocol.load.StagedContent;
import folkmoot.protocol.raft.ParticipationRule;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A restore beside the log keeps its promises, and each rule of it is needed. */
@Tag("long")
class StagedLoadsTest {
  @ParameterizedTest
  @EnumSource
  void allCopiesGetTheRecords(Story story) {
    int seeds = story == Story.CRASH_AT_A_STEP ? 2 * StagedLoads.STEPS : 2;
    for (long seed = 1; seed <= seeds; seed++)
      assertThat(story.run(seed, NodeRules.STANDARD)).as("seed %d", seed).isEmpty();
  }

  private static MutantHunt hunt(Story story, String mistake, Object broken) {
    return new MutationTarget<>(NodeRules.STANDARD, story::run).hunt("load: " + mistake, broken);
  }

  static Stream<MutantHunt> hunts() {
    return Stream.of(
        hunt(
            Story.REPLACED_NODE,
            "the log keeps an adoption",
            new LoadRule() {
              @Override
              public long cutThrough(long adoptionIndex) {
                return 0;
              }
            }),
        hunt(
            Story.MOVE_DURING_THE_ADOPTION,
            "a learner stores an adoption",
            new ParticipationRule() {
              @Override
              public boolean storesAdoption(boolean isVoter) {
                return true;
              }
            }),
        hunt(
            Story.MOVE_BEFORE_THE_ADOPTION,
            "a load outlasts a change of the voters",
            new LoadRule() {
              @Override
              public boolean staysOpen(boolean hasKeysOrHolds, boolean changesVoters) {
                return !hasKeysOrHolds;
              }
            }),
        hunt(
            Story.COPY_DOWN_FOR_THE_PAGES,
            "the seal of one copy is enough",
            new LoadRule() {
              @Override
              public boolean mayAdopt(Set<String> voters, Set<String> sealed) {
                return !sealed.isEmpty();
              }
            }),
        hunt(
            Story.CRASH_AFTER_THE_COMMIT,
            "a restart deletes files whose opening the state has lost",
            new LoadRule() {
              @Override
              public boolean keeps(long load, long open, long appliedIndex) {
                return load == open;
              }
            }),
        hunt(
            Story.LOST_ANSWER,
            "a repeated adoption is refused",
            new LoadRule() {
              @Override
              public boolean mayBeAdopted(boolean hasEndedAtAnyCopy) {
                return false;
              }
            }),
        hunt(
            Story.DAMAGED_FILE,
            "a damaged file is adopted",
            new LoadRule() {
              @Override
              public boolean fits(StagedContent wanted, StagedContent sealed, boolean isIntact) {
                return wanted.equals(sealed);
              }
            }),
        hunt(
            Story.FULL_DISK,
            "pages fill the reserve of a disk",
            new LoadRule() {
              @Override
              public boolean takesPage(boolean isAboveReserve) {
                return true;
              }
            }),
        hunt(
            Story.ABANDONED_LOAD,
            "staged files stay for ever",
            new LoadRule() {
              @Override
              public boolean keeps(long load, long open, long appliedIndex) {
                return true;
              }
            }));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
