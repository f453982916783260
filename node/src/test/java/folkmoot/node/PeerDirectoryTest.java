package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.heartbeat.HeartbeatTable;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.SpeaksSamples;
import folkmoot.protocol.FormatHolds;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerDirectoryTest {
  private final PeerDirectory peers =
      new PeerDirectory(
          "node-1",
          Clock.system(),
          Duration.ofSeconds(5),
          new HeartbeatTable(Clock.system(), 1, () -> false),
          () -> "",
          Optional.empty());

  private static Speaks holding(int maxFormat, int knownLevel, int formatInUse) {
    return SpeaksSamples.plain("disk", 1, knownLevel, "now")
        .holding(new Speaks.Hold(maxFormat, knownLevel), formatInUse);
  }

  @ParameterizedTest
  @CsvSource({"6, 1, 6", "6, 9, 9", "11, 1, 10"})
  void aHoldAllowsWhatIsInUseAndNothingThatTheReleaseLacks(int maxFormat, int inUse, int allowed) {
    Speaks speaks = holding(maxFormat, 10, inUse);
    assertThat(speaks.level()).isEqualTo(allowed);
    assertThat(speaks.knownLevel()).isEqualTo(10);

    peers.readFormatLevelFrom(() -> inUse);
    peers.speaks("node-2", holding(maxFormat, 10, 1));
    assertThat(peers.allowedBy("node-2")).isEqualTo(allowed);
  }

  /** Else requests would be sent to it, and would wait for their whole timeout. */
  @Test
  void aNodeWhoseProcessHasEndedIsNotHeardUntilItSpeaksAgain() {
    PeerDirectory patient =
        new PeerDirectory(
            "node-1",
            Clock.system(),
            Duration.ofDays(1),
            new HeartbeatTable(Clock.system(), 1, () -> false),
            () -> "",
            Optional.empty());
    Voter other = new Voter("node-2", "disk");
    patient.heard(other, 1, 0);

    patient.onProcessEnded("node-2");

    assertThat(patient.votersHeard()).doesNotContain(other);
    patient.heard(other, 2, 0);
    assertThat(patient.votersHeard()).contains(other);
  }

  @Test
  void theLowestSettingCountsAndARefusalNamesAllThatForbidIt() {
    peers.speaks("node-2", holding(9, 12, 1));
    peers.speaks("node-3", holding(6, 12, 1));
    FormatHolds holds = peers.holds();
    assertThat(holds.heldAt()).contains(6);
    assertThat(holds.heldBy()).containsExactly("node-3");
    assertThat(holds.objection(6)).isEmpty();
    assertThat(holds.objection(9).orElseThrow()).contains("restart node-3 without");
    assertThat(holds.objection(10).orElseThrow()).contains("restart node-2, node-3 without");
    assertThat(holds.among(Set.of("node-1", "node-2")).heldAt()).contains(9);
  }

  /** Both disks have been started once, so that the incarnation does not tell them apart. */
  @Test
  void aPublicKeyIsThatOfOneDisk() {
    peers.speaks("node-2", SpeaksSamples.withKey("old", 1, 2, "now", "aa"));
    assertThat(peers.publicKey(new Voter("node-2", "old"))).contains("aa");
    assertThat(peers.publicKey(new Voter("node-2", "new"))).isEmpty();
    assertThat(peers.publicKey(new Voter("node-3", "old"))).isEmpty();
  }
}
