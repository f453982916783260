package folkmoot.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import folkmoot.protocol.membership.NodeHeartbeat;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class HeartbeatCodecTest {
  private final WireCodec codec = new WireCodec();

  static List<NodeHeartbeat> heartbeats() {
    return List.of(
        new NodeHeartbeat(7, 5),
        listing(Optional.empty()),
        listing(Optional.of(List.of(-1L, Long.MAX_VALUE))));
  }

  private static NodeHeartbeat listing(Optional<List<Long>> ids) {
    return new NodeHeartbeat(7, 5, Optional.of(new NodeHeartbeat.Replicas(3, 2, true, ids)));
  }

  @ParameterizedTest
  @MethodSource("heartbeats")
  void theBinaryFormIsReadAsItWasWritten(NodeHeartbeat beat) {
    byte[] binary = codec.encode(beat);
    assertThat(binary[1]).isEqualTo(HeartbeatCodec.KIND);
    assertThat(codec.decode(binary)).isEqualTo(beat);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> codec.decode(Arrays.copyOf(binary, binary.length - 1)));
  }
}
