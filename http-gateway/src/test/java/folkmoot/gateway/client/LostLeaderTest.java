package folkmoot.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LostLeaderTest {
  private static boolean shows(Optional<String> leader, long stalenessMillis) {
    return LostLeader.shows(
        new ClientReply.Served("a", Role.FOLLOWER, leader),
        new ClientReply.Given(
            ReadLevel.EVENTUAL,
            new ClientReply.Given(ReadLevel.EVENTUAL).at(),
            Optional.of(stalenessMillis)));
  }

  @Test
  void neitherAGroupAtRestNorAShortElectionCounts() {
    assertThat(shows(Optional.of("b"), 30_000)).isFalse();
    assertThat(shows(Optional.empty(), 3000)).isFalse();
    assertThat(shows(Optional.empty(), 3001)).isTrue();
  }
}
