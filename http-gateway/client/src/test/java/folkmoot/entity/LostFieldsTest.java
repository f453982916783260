package folkmoot.entity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.entity.json.TypeJson;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A strict type refuses a migration that loses a field, and no other. */
class LostFieldsTest {
  record Line(int count, String note) {}

  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  record Order(long cents, String email, List<Line> lines, Map<String, Integer> marks) {
    public boolean isLarge() {
      return cents > 100;
    }
  }

  private static final String OLD =
      "{'cents':5,'email':'a','lines':[{'count':2,'note':'b'}],'marks':{'c':1},'large':false,'fax':1}";

  private static Order migrated(Consumer<ObjectNode> step) throws IOException {
    EntityType<Line, Order, Void> type =
        EntityType.of(
                "order",
                Line.class,
                Order.class,
                Void.class,
                new Order(0, null, null, null),
                (context, order, line) -> Effect.reply(null))
            .migrateTo(
                2,
                (from, json) -> {
                  step.accept(((ObjectNode) json).remove(List.of("fax", "large")));
                  return json;
                });
    return TypeJson.state(type, 1, OLD.replace('\'', '"').getBytes(UTF_8));
  }

  @Test
  void aFieldThatIsLeftOutOrMisspeltIsNamed() {
    Map<String, Consumer<ObjectNode>> steps =
        Map.of(
            "Order.cents", json -> json.set("cents", json.get("euros")),
            "Order.email", json -> json.remove("email"),
            "Order.lines[].count", json -> ((ObjectNode) json.at("/lines/0")).remove("count"));
    steps.forEach(
        (field, step) -> assertThatThrownBy(() -> migrated(step)).hasMessageContaining(field));
  }

  static final class Tank {
    public float limit = 1.234568e9f;
  }

  @Test
  void aDefaultThatJava17HasPrintedIsNoLoss() throws IOException {
    EntityType<Line, Tank, Void> type =
        EntityType.of(
                "tank",
                Line.class,
                Tank.class,
                Void.class,
                new Tank(),
                (_, _, _) -> Effect.reply(null))
            .migrateTo(2, (_, json) -> ((ObjectNode) json).removeAll());
    assertThat(TypeJson.state(type, 1, "{\"limit\":1.23456794E9}".getBytes(UTF_8)).limit)
        .isEqualTo(1.234568e9f);
    assertThatThrownBy(() -> TypeJson.state(type, 1, "{\"limit\":1.2E9}".getBytes(UTF_8)))
        .hasMessageContaining("Tank.limit");
  }

  @Test
  void aStepMayResetAFieldOrRemoveAnEntryAndNeedNotSetAGetter() throws IOException {
    Order order =
        migrated(json -> json.put("cents", 500).putNull("email").withObject("/marks").remove("c"));
    assertThat(order).isEqualTo(new Order(500, null, List.of(new Line(2, "b")), Map.of()));
  }
}
