package folkmoot.node.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.pbft.CorruptLogRule;
import folkmoot.protocol.pbft.PbftLimits;
import folkmoot.protocol.pbft.PbftMessage.Status;
import folkmoot.protocol.raft.Damage;
import folkmoot.protocol.raft.HardState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** A replica of four that has lost its log in view 0. */
class LostLogTest {
  private static final long GROUP_STABLE = 10 * PbftLimits.WINDOW;
  private static final long LAST_POSSIBLE = GROUP_STABLE + 2L * PbftLimits.WINDOW;

  private final PeerStatuses peers = new PeerStatuses();
  private final LostLog log =
      new LostLog(
          CorruptLogRule.silent(),
          3,
          1,
          Optional.of(new Damage(new HardState(1, Optional.empty()), false, OptionalLong.empty())));

  private void hear(String... members) {
    for (String member : members)
      peers.heard(member, new Status(0, true, false, GROUP_STABLE, GROUP_STABLE, 0, List.of()));
  }

  @Test
  void itCountsFromTheLatestCheckpointOfTheGroupAndNotFromItsOwn() {
    hear("node-1", "node-2", "node-4");
    assertThat(log.ends(0, 0, peers)).isFalse();
    assertThat(log.wanted()).as("it does not know yet where the group is").isZero();
    assertThat(log.ends(GROUP_STABLE, 0, peers)).isFalse();
    assertThat(log.wanted()).isEqualTo(LAST_POSSIBLE);
    assertThat(log.ends(LAST_POSSIBLE - 1, 0, peers)).isFalse();
    assertThat(log.ends(LAST_POSSIBLE, 0, peers)).isTrue();
    assertThat(log.isSilent()).isFalse();
  }

  @Test
  void itHearsAQuorumFirst() {
    hear("node-1", "node-2");
    assertThat(log.ends(GROUP_STABLE, 0, peers)).isFalse();
    assertThat(log.ends(LAST_POSSIBLE, 0, peers)).isFalse();
    assertThat(log.isSilent()).isTrue();
  }
}
