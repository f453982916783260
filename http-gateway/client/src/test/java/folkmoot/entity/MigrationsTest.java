package folkmoot.entity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

class MigrationsTest {
  record Act() {}

  private static final EntityType<Act, String, String> TYPE =
      EntityType.of(
          "t",
          Act.class,
          String.class,
          String.class,
          "",
          (context, state, act) -> Effect.reply(""));

  /** Appends its name and the version that it was given. */
  private static BiFunction<Integer, JsonNode, JsonNode> step(String name) {
    return (version, state) -> new TextNode(state.asText() + name + version);
  }

  private static String from(int stored, EntityType<?, ?, ?> type) {
    return type.migration().apply(stored, new TextNode("")).asText();
  }

  @Test
  void eachStepRunsOnStatesBelowItsVersion() {
    var type = TYPE.version(2).migrate(step("a")).version(4).migrate(step("b")).version(5);
    assertThat(from(1, type)).isEqualTo("a1b2");
    assertThat(from(2, type)).isEqualTo("b2");
    assertThat(from(3, type)).isEqualTo("b3");
    assertThat(from(4, type)).isEmpty();
    assertThat(type.lastMigratedVersion()).isEqualTo(4);
  }

  @Test
  void aSingleStepRunsOnAllOlderStates() {
    var type = TYPE.version(2).migrate(step("a")).version(3);
    assertThat(from(1, type) + from(2, type)).isEqualTo("a1a2");
    assertThat(type.lastMigratedVersion()).isEqualTo(3);
    assertThat(TYPE.version(3).lastMigratedVersion()).isEqualTo(1);
  }

  @Test
  void aStepBeforeAnyVersionBelongsToTheFirst() {
    var type = TYPE.migrate(step("a")).version(2).version(3).migrate(step("b"));
    assertThat(from(1, type)).isEqualTo("a1b2");
  }

  @Test
  void aSecondStepForOneVersionReplacesTheFirst() {
    assertThat(from(1, TYPE.migrate(step("a")).version(2).migrate(step("b")))).isEqualTo("b1");
  }
}
