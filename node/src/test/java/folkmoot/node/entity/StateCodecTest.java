package folkmoot.node.entity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.entity.EntityType;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.RolloutRule;
import folkmoot.protocol.entity.StepList;
import folkmoot.protocol.entity.StoredEntity;
import java.io.IOException;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Sets a state of compatible newer code at an older host. */
class StateCodecTest {
  record Order(int total) {}

  @Test
  void anOperatorMustSayWhetherTheNewerFieldsStay() throws IOException {
    var codec =
        new StateCodec<>(
            EntityType.of(
                "order",
                Order.class,
                Order.class,
                Void.class,
                new Order(0),
                (context, state, command) -> null));
    byte[] newer = "{\"total\":1,\"note\":\"gift\"}".getBytes(UTF_8);
    byte[] older = "{\"total\":2}".getBytes(UTF_8);
    var stored =
        new StoredEntity(
            new CodeVersion(2, 1),
            newer,
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            false,
            0);

    assertThatThrownBy(() -> codec.given(older, Optional.empty(), stored, StepList.NONE))
        .hasMessageContaining("stateVersion");
    assertThat(codec.given(older, Optional.of(1), stored, StepList.NONE).code())
        .isEqualTo(CodeVersion.of(1));
    var kept = codec.given(newer, Optional.of(2), stored, StepList.NONE);
    assertThat(codec.write(kept.state(), kept, RolloutRule.STANDARD)).isEqualTo(newer);
  }
}
