package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.heartbeat.HeartbeatTable;
import folkmoot.node.time.Clock;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PeerDirectoryTest {
  private final PeerDirectory peers =
      new PeerDirectory(
          "node-1",
          Clock.system(),
          Duration.ofSeconds(5),
          new HeartbeatTable(Clock.system(), 1),
          () -> "");

  /** Both disks have been started once, so that the incarnation does not tell them apart. */
  @Test
  void aPublicKeyIsThatOfOneDisk() {
    peers.speaks("node-2", new Speaks("old", 1, 2, "now", Optional.of("aa"), Optional.empty()));
    assertThat(peers.publicKey(new Voter("node-2", "old"))).contains("aa");
    assertThat(peers.publicKey(new Voter("node-2", "new"))).isEmpty();
    assertThat(peers.publicKey(new Voter("node-3", "old"))).isEmpty();
  }
}
