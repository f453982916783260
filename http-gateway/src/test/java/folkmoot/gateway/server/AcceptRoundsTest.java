package folkmoot.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A short burst of connections is accepted slowly, and a long backlog quickly. */
class AcceptRoundsTest {
  private final AcceptRounds rounds = new AcceptRounds();

  @Test
  void aShortBurstIsAcceptedInSmallRounds() {
    assertThat(roundsFor(40)).isEqualTo(10);
  }

  @Test
  void roundsGrowWhileTheBacklogLastsAndAreSmallAgainAfterwards() {
    assertThat(roundsFor(3000)).isBetween(3000 / 64, 100);
    assertThat(rounds.size()).isEqualTo(64);

    roundsFor(1);
    assertThat(rounds.size()).isEqualTo(4);
  }

  private int roundsFor(int connections) {
    int count = 0;
    for (int left = connections; left > 0; count++) {
      int accepted = Math.min(left, rounds.size());
      left -= accepted;
      for (int each = 0; each < accepted; each++) rounds.accepted();
      for (int each = 0; each < accepted; each++) {
        assertThat(rounds.isUnderWay()).isTrue();
        rounds.started();
      }
      assertThat(rounds.isUnderWay()).isFalse();
    }
    return count;
  }
}
