package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class HeldFormatIT {
  @RegisterExtension static final LocalClusterExtension ground = LocalClusterExtension.forNodes(1);

  @Test
  void onlyAnEmptyValueEndsTheHoldOfALocalNode() {
    assertThat(ground.moot(Map.of("MAX_FORMAT", "6"), "up", "-n", "1").code()).isZero();
    assertThat(ground.launch("restart", "n1").code()).isZero();
    assertThat(heldAt()).isEqualTo("6");

    Said refused = ground.moot(Map.of("MAX_FORMAT", "six"), "restart", "n1");
    assertThat(refused.code()).isEqualTo(2);
    assertThat(refused.err()).contains("MAX_FORMAT is 'six'", "from 1 to 1000");
    assertThat(heldAt()).isEqualTo("6");

    assertThat(ground.moot(Map.of("MAX_FORMAT", ""), "restart", "n1").code()).isZero();
    assertThat(heldAt()).isEqualTo("null");
    assertThat(ground.cluster().node("n1").data().resolve("max-format")).doesNotExist();
  }

  private static String heldAt() {
    Poll.until("the node is ready", () -> Http.ready(ground.port(1)));
    return Http.get(ground.port(1), "/status").json().at("/format/heldAt").toString();
  }
}
