package folkmoot.node.entity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.StepList;
import folkmoot.protocol.entity.StoredEntity;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class DeepCommandTest {
  record Chain(Chain next) {}

  private final EntityCode<Chain, Long, Long> code =
      new EntityCode<>(
          EntityType.of(
              "t", Chain.class, Long.class, Long.class, 0L, (c, s, m) -> Effect.reply(s)));

  @Test
  void aCommandThatIsTooDeepForTheStackIsTheFaultOfItsClient() throws Exception {
    // This loads the classes, which an overflow would leave unusable.
    run(2);
    FutureTask<Effects> deep = new FutureTask<>(() -> run(995));
    new Thread(null, deep, "small-stack", 64 << 10).start();

    assertThat(deep.get().status()).isEqualTo(EntityCode.INVALID);
    assertThat(deep.get().error()).contains("nested too deeply");
  }

  private Effects run(int depth) {
    byte[] body = ("{\"next\":".repeat(depth) + "null" + "}".repeat(depth)).getBytes(UTF_8);
    Message command =
        new Message(1, new EntityId("t", "1"), CodeVersion.of(Message.FROM_CLIENT), "Chain", body);
    return code.run(
        new EntityCode.Invocation(
            StoredEntity.NONE,
            command,
            0,
            0,
            0,
            Set.of(),
            Set.of(),
            new EntityCode.Options(
                EntityRules.STANDARD,
                Optional.empty(),
                EntityCode.ClientCode.SAME,
                StepList.NONE,
                true)));
  }
}
