package folkmoot.node.transport;

import static folkmoot.node.transport.IncarnationFilter.Verdict.NEW;
import static folkmoot.node.transport.IncarnationFilter.Verdict.SAME;
import static folkmoot.node.transport.IncarnationFilter.Verdict.STALE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.raft.Voter;
import org.junit.jupiter.api.Test;

class PeerLivesTest {
  private static final Voter DISK_A = new Voter("node-1", "disk-a");
  private static final Voter DISK_B = new Voter("node-1", "disk-b");
  private final IncarnationFilter lives = new IncarnationFilter();

  @Test
  void aLaterIncarnationSupersedesAnEarlierOne() {
    assertThat(lives.hear(DISK_A, 3)).isEqualTo(NEW);
    assertThat(lives.hear(DISK_A, 3)).isEqualTo(SAME);
    assertThat(lives.hear(DISK_A, 4)).isEqualTo(NEW);
    assertThat(lives.hear(DISK_A, 3)).isEqualTo(STALE);
    assertThat(lives.hear(DISK_A, 4)).isEqualTo(SAME);
  }

  @Test
  void aWipedNodeIsHeardAlthoughItCountsFromOneAgain() {
    lives.hear(DISK_A, 7);
    assertThat(lives.hear(DISK_B, 1)).isEqualTo(NEW);
    assertThat(lives.hear(DISK_A, 7)).isEqualTo(STALE);
    assertThat(lives.hear(DISK_B, 1)).isEqualTo(SAME);
    assertThat(lives.hear(DISK_A, 8)).isEqualTo(NEW);
  }

  @Test
  void aLateFrameOfTheLostDiskDoesNotShutOutTheNewOne() {
    lives.hear(DISK_B, 1);
    assertThat(lives.hear(DISK_A, 7)).isEqualTo(NEW);
    for (int frame = 1; frame < IncarnationFilter.FRAMES_TO_RETURN; frame++)
      assertThat(lives.hear(DISK_B, 1)).isEqualTo(STALE);
    assertThat(lives.hear(DISK_B, 1)).isEqualTo(NEW);
    assertThat(lives.hear(DISK_A, 7)).isEqualTo(STALE);
  }
}
