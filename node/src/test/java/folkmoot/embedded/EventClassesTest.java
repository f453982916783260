package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.gateway.json.BackupLine;
import folkmoot.node.Poll;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.StoredEvent;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.io.ByteArrayOutputStream;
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
        assertThat(importEventWithClass(node)).isEqualTo(format == 20 ? 409 : 200);
      }
  }

  private static int importEventWithClass(EmbeddedNode node) {
    within(node.client().ensureKeyspace("copy", Map.of("content", "entities", "partitions", 1)));
    byte[] event =
        new StoredEvent(
                StoredEvent.Kind.EMITTED,
                new Digest(0, 1),
                CodeVersion.of(1),
                "Paid",
                "{}".getBytes(UTF_8),
                Paid.class.getName())
            .encode();
    String key = StreamKeys.event(EventKeys.stream(new EntityId("order", "b")), 1);
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    BackupLine.write(
        new BackupRecord(key, StreamEvent.stored(1, 0, StreamEvent.proposed("", event))), line);
    return Nodes.send(node, "POST", "/v1/keyspaces/copy/import?partition=0", line.toString(UTF_8))
        .statusCode();
  }
}
