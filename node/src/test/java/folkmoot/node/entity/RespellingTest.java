package folkmoot.node.entity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.once.Digest;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RespellingTest {
  record Weigh(double grams, Set<Integer> tags) {}

  private static final EntityType<Weigh, String, Void> SCALE =
      EntityType.of(
          "scale", Weigh.class, String.class, Void.class, "", (_, _, _) -> Effect.reply(null));

  /** A host of 1.1.0 has hashed one of these texts, by its own Java and that of the client. */
  @ParameterizedTest
  @ValueSource(strings = {"1.9999999999999998E23", "1.9999999999999998E+23", "2.0E23", "2.0E+23"})
  void aReceiptOfEitherJavaKnowsItsRetry(String hashed) {
    String text = "{\"grams\":" + hashed + ",\"tags\":[1, 2]}";
    Digest sorted = Digest.of("Weigh".getBytes(UTF_8), text.getBytes(UTF_8));
    assertThat(matches("2.0E23", sorted)).isTrue();
    assertThat(matches("1.9999999999999998E23", sorted)).isTrue();
    assertThat(matches("2.0000000000000002E23", sorted)).isFalse();
  }

  private static boolean matches(String grams, Digest sorted) {
    byte[] body = ("{\"tags\":[2,1],\"grams\":" + grams + "}").getBytes(UTF_8);
    Message retry = new Message(0, new EntityId("scale", "a"), CodeVersion.of(1), "Weigh", body);
    return Respelling.matches(SCALE, retry, Asked.NO_REQUEST, Optional.of(sorted));
  }
}
