package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.NodeRules;
import folkmoot.protocol.membership.ClockRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One wrong clock changes no data, and each decision of the {@link ClockRule} is needed. */
@Tag("slow")
@Tag("long")
class ClockStoriesTest {
  @ParameterizedTest
  @EnumSource
  void theStoryEndsWell(ClockStory story) {
    story.play(Long.getLong("folkmoot.seed", 1), NodeRules.STANDARD);
  }

  private static void requireFound(ClockStory story, String missed, ClockRule broken) {
    assertThatThrownBy(() -> story.play(1, NodeRules.STANDARD.with(broken)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(missed);
  }

  @Test
  void aNodeThatGoesByItsOwnClockExpiresKeys() {
    requireFound(ClockStory.RESTART_AN_HOUR_AHEAD, "have not expired", WrongClocks.NOT_COMPARED);
  }

  @Test
  void soDoesOneThatLeadsBeforeItHasCompared() {
    requireFound(
        ClockStory.ALL_RESTART_AND_THE_CLOCKS_COME_LATE,
        "have not expired",
        new ClockRule() {
          @Override
          public boolean mayDate(boolean knowsAgreedTime, boolean hasWaited) {
            return true;
          }
        });
  }

  @Test
  void soDoesOneThatFollowsAJumpAtOnce() {
    requireFound(ClockStory.SHORT_JUMP_OF_ALL, "have not expired", ClockMutants.CREDULOUS);
  }

  @Test
  void soDoesOneWithoutDoubt() {
    requireFound(ClockStory.SUSPEND_OF_ALL, "have not expired", ClockMutants.WITHOUT_DOUBT);
  }

  @Test
  void soDoesOneThatGoesOnAfterItsJump() {
    requireFound(
        ClockStory.THE_LEADER_STEPS_FIRST,
        "have not expired",
        new ClockRule() {
          @Override
          public boolean awaitsMajority(long shownOffset, long latestOffset) {
            return false;
          }
        });
  }

  @Test
  void soDoesOneThatAllowsTenSeconds() {
    requireFound(ClockStory.NINE_SECONDS_AHEAD, "have not expired", ClockMutants.LENIENT);
  }

  @Test
  void oneThatWaitsForEverNeverLeadsWithoutAnAgreedTime() {
    requireFound(
        ClockStory.TWO_RESTART_WHILE_THE_THIRD_IS_DOWN,
        "",
        new ClockRule() {
          @Override
          public boolean mayDate(boolean knowsAgreedTime, boolean hasWaited) {
            return knowsAgreedTime;
          }
        });
  }
}
