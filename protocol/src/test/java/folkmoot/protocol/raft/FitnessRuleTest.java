package folkmoot.protocol.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FitnessRuleTest {
  private static final FitnessRule RULE = FitnessRule.STANDARD;

  @ParameterizedTest
  @EnumSource
  void exactlyTheBetterVotersTakeAnOfferAndAllTakeOverAtAStop(Fitness leader) {
    for (Fitness voter : Fitness.values()) {
      assertThat(RULE.takesOver(voter, RULE.worstRankForOffer(leader)))
          .isEqualTo(voter.compareTo(leader) < 0);
      assertThat(RULE.takesOver(voter, RULE.worstRankForStop())).isTrue();
    }
  }

  @Test
  void aSlowNodeObeysAnOlderLeaderOnlyIfThatCannotServe() {
    assertThat(
            Arrays.stream(Fitness.values())
                .filter(leader -> RULE.takesOver(Fitness.SLOW, RULE.worstRankUnlessNamed(leader))))
        .containsExactly(Fitness.UNABLE);
  }

  @Test
  void theRankOfALaterReleaseCountsAsTheNextBetterOne() {
    assertThat(IntStream.rangeClosed(0, 5).mapToObj(Fitness::ofRank))
        .containsExactly(
            Fitness.WELL,
            Fitness.AVOIDING,
            Fitness.SLOW,
            Fitness.WRONG_CLOCK,
            Fitness.UNABLE,
            Fitness.UNABLE);
  }

  @Test
  void onlyALeaderThatCanServeMakesEverFewerOffers() {
    assertThat(
            IntStream.of(1, 2, 5, 99)
                .mapToObj(offers -> RULE.pauseAfter(Fitness.SLOW, offers).toSeconds()))
        .containsExactly(2L, 4L, 32L, 32L);
    assertThat(RULE.pauseAfter(Fitness.UNABLE, 99)).hasSeconds(2);
  }
}
