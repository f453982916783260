package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An event has the name of its class only from format 21 on, since 1.1.0 could not read that. */
@Tag("slow")
@Tag("long")
class EventClassesTest {
  record Paid(long cents) {}

  private static final EntityType<Paid, Long, Void> ORDER =
      EntityType.<Paid, Long, Void>of(
              "order",
              Paid.class,
              Long.class,
              Void.class,
              0L,
              (context, state, paid) -> {
                context.emit(paid);
                return Effect.reply(null);
              })
          .events(Duration.ofDays(1));

  @TempDir private Path folder;

  @Test
  void theEventsOfBothFormatsAreRead() {
    for (int format : new int[] {20, 21})
      try (EmbeddedNode node =
          Nodes.builder(folder, "folkmoot.max-format = " + format).entities(ORDER).start()) {
        within(node.ready());
        Poll.untilAsserted(() ->
            assertThat(Nodes.send(node, "GET", "/status", "").body())
                .contains("\"inUse\":" + format));
        within(node.client().ensureKeyspace("shop", Map.of("content", "entities")));
        var order = node.client().keyspace("shop").entity(ORDER, "a");
        within(order.ask(new Paid(format)));

        var events =
            within(node.client().call("GET", "/v1/keyspaces/shop/entities/order/a/events", ""));
        assertThat(events.findValuesAsText("class")).hasSize(format - 20);
        assertThat(Collector.all(order.events(0)).getFirst().as(Paid.class))
            .isEqualTo(new Paid(20));
      }
  }
}
