package folkmoot.node;

import static folkmoot.node.FreePorts.BLOCK;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class FreePortsTest {
  private static final int FIRST_EPHEMERAL = 32_768;

  @Test
  void noTwoRangesOverlapAndAllEndBelowTheEphemeralPorts() throws IOException {
    try (ServerSocket one = FreePorts.claimBlock();
        ServerSocket other = FreePorts.claimBlock()) {
      assertThat(new int[] {one.getLocalPort(), other.getLocalPort(), blockOf(FreePorts.next())})
          .doesNotHaveDuplicates();
    }
    assertThat(FreePorts.END).isLessThanOrEqualTo(FreePorts.FIRST + FreePorts.REMOTE_OFFSET);
    assertThat(FreePorts.END + FreePorts.REMOTE_OFFSET).isLessThanOrEqualTo(FIRST_EPHEMERAL);
  }

  @Test
  void aForkThatHasUsedItsRangeBeginsItAgain() {
    int first = blockOf(FreePorts.next());
    for (int used = 0; used <= BLOCK; used += 7)
      assertThat(FreePorts.row(7)).isBetween(first + 1, first + BLOCK - 7);
  }

  private static int blockOf(int port) {
    return port - (port - FreePorts.FIRST) % BLOCK;
  }
}
