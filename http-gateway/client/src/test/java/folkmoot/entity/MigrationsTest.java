package folkmoot.entity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import folkmoot.entity.json.TypeJson;
import java.time.Year;
import java.util.List;
import java.util.function.BiFunction;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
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
    var type = TYPE.migrateTo(2, step("a")).migrateTo(4, step("b")).version(5);
    assertThat(from(1, type)).isEqualTo("a1b2");
    assertThat(from(2, type)).isEqualTo("b2");
    assertThat(from(3, type)).isEqualTo("b3");
    assertThat(from(4, type)).isEmpty();
    assertThat(type.lastMigratedVersion()).isEqualTo(4);
    assertThat(TYPE.version(3).lastMigratedVersion()).isEqualTo(1);
  }

  @Test
  void aStepThatWouldBeDroppedIsRefusedByName() {
    List<ThrowingCallable> types =
        List.of(
            () -> TYPE.migrateTo(2, step("a")).migrateTo(2, step("b")),
            () -> TYPE.migrateTo(3, step("a")).version(2),
            () -> TYPE.migrateTo(1, step("a")));
    for (ThrowingCallable type : types)
      assertThatThrownBy(type)
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageStartingWith("the entity type t ");
  }

  @Test
  void stepsAndTheVersionMayBeDeclaredInAnyOrder() {
    var single = TYPE.migrateTo(2, step("a")).version(3);
    var two = TYPE.version(5).migrateTo(4, step("b")).migrateTo(2, step("a"));

    assertThat(from(1, single) + from(2, single)).isEqualTo("a1");
    assertThat(from(1, two) + from(4, two)).isEqualTo("a1b2");
    assertThat(TYPE.migrateTo(4, step("a")).version()).isEqualTo(4);
  }

  @Test
  void aStepThatReturnsNoStateFailsAlsoBeforeAnother() {
    for (JsonNode nothing : new JsonNode[] {null, NullNode.instance, MissingNode.getInstance()}) {
      var type =
          TYPE.migrateTo(2, (version, state) -> nothing)
              .migrateTo(3, (version, state) -> new TextNode("was " + state));
      assertThatThrownBy(() -> TypeJson.state(type, 1, "\"a\"".getBytes(UTF_8)))
          .hasMessageContaining("returned no state");
    }
  }

  @Test
  void aModuleThatJacksonWouldSkipIsRefusedByName() {
    SimpleModule text =
        new SimpleModule("own").addSerializer(Long.class, ToStringSerializer.instance);
    SimpleModule dates =
        new JavaTimeModule().addSerializer(Year.class, ToStringSerializer.instance);

    assertThatThrownBy(() -> TypeJson.of(TYPE.modules(new SimpleModule("own")).modules(text)))
        .hasMessageContaining("the module own");
    assertThatThrownBy(() -> TypeJson.of(TYPE.modules(dates)))
        .hasMessageContaining("the module jackson-datatype-jsr310");
    assertThat(TypeJson.of(TYPE.modules(text, text, new JavaTimeModule(), new Jdk8Module())))
        .as("nothing is lost")
        .isNotNull();
  }
}
