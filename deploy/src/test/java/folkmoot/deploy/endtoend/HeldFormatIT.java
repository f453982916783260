package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class HeldFormatIT {
  @RegisterExtension static final LocalClusterExtension ground = LocalClusterExtension.forNodes(1);

  @Test
  void onlyAnEmptyValueEndsTheHoldOfALocalNode() {
    assertThat(ground.moot(Map.of("MAX_FORMAT", "20"), "up", "-n", "1").code()).isZero();
    assertThat(ground.launch("restart", "n1").code()).isZero();
    assertThat(heldAt()).isEqualTo("20");

    for (String value : List.of("twenty", "19")) {
      Said refused = ground.moot(Map.of("MAX_FORMAT", value), "restart", "n1");
      assertThat(refused.code()).isEqualTo(2);
      assertThat(refused.err()).contains("MAX_FORMAT is '" + value + "'", "from 20 to 1000");
      assertThat(heldAt()).isEqualTo("20");
    }

    assertThat(ground.moot(Map.of("MAX_FORMAT", ""), "restart", "n1").code()).isZero();
    assertThat(heldAt()).isEqualTo("null");
    assertThat(ground.cluster().node("n1").data().resolve("max-format")).doesNotExist();
  }

  private static String heldAt() {
    Poll.until("the node is ready", () -> Http.ready(ground.port(1)));
    return Http.get(ground.port(1), "/status").json().at("/format/heldAt").toString();
  }
}
