package folkmoot.embedded;

import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Publishers;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A list has all entities or events that it asks for, or it fails. */
@Tag("slow")
@Tag("long")
class MissedEntitiesTest {
  record Order(String status) {}

  private static final EntityType<Order, Order, Order> ORDER =
      EntityType.of(
          "order",
          Order.class,
          Order.class,
          Order.class,
          new Order("new"),
          (context, order, next) -> {
            if (next.status().equals("told")) context.emit(next);
            return Effect.persist(next, next);
          });

  @TempDir private Path folder;
  private EmbeddedNode node;

  private KeyspaceClient deploy(EntityType<?, ?, ?>... types) {
    if (node != null) node.close();
    node = Nodes.builder(folder, "").entities(types).start();
    within(node.ready());
    within(node.client().ensureKeyspace("shop", Map.of("content", "entities", "partitions", 1)));
    return node.client().keyspace("shop");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private int status(String path) {
    return Nodes.send(node, "GET", "/v1/keyspaces/shop/" + path, "").statusCode();
  }

  private static List<String> listsOf(String type) {
    return List.of(
        "entities/" + type,
        "entities/" + type + "?prefix=none",
        "entities/" + type + "/none/events",
        "calls?type=" + type);
  }

  @Test
  void aListOfATypeThatNobodyKnowsIsRefused() {
    KeyspaceClient shop = deploy(ORDER);
    for (String list : listsOf("order")) assertThat(status(list)).as(list).isEqualTo(200);
    within(shop.entity(ORDER, "17").ask(new Order("paid")));
    for (String list : listsOf("orders")) assertThat(status(list)).as(list).isEqualTo(404);
    assertThat(Nodes.send(node, "GET", "/v1/keyspaces/shop/entities/orders", "").body())
        .contains("entity_type_not_found", "orders");
    assertThat(status("feeds/orders")).isEqualTo(200);

    deploy();
    for (String list : listsOf("order")) assertThat(status(list)).as(list).isEqualTo(200);
  }

  @Test
  void anIndexWhoseFunctionHasChangedAtTheSameVersionIsBuiltAgain() {
    var plain = ORDER.index("status", Order::status);
    KeyspaceClient shop = deploy(plain);
    // Only orders beyond the first page get other values.
    IntStream.range(100, 200)
        .mapToObj(id -> shop.entity(plain, "" + id).ask(new Order(id < 198 ? "open" : "sent")))
        .toList()
        .forEach(Nodes::within);
    assertThat(Collector.all(shop.find(plain, "status", "sent"))).hasSize(2);

    var changed = ORDER.index("status", order -> order.status().replace("sent", "done"));
    KeyspaceClient later = deploy(changed);
    within(later.entity(changed, "200").ask(new Order("sent")));

    Poll.untilAsserted(
        () -> assertThat(Collector.all(later.find(changed, "status", "done"))).hasSize(3));
    assertThat(Collector.all(later.find(changed, "status", "sent"))).isEmpty();
    assertThat(Nodes.alert(node, "entity_index_failed")).isEmpty();
  }

  @Test
  void aReaderOfTheEventsOfAnEntityLearnsThatSomeHaveExpired() {
    var brief = ORDER.events(Duration.ofMillis(1));
    EntityRef<Order, Order, Order> order = deploy(brief).entity(brief, "17");
    for (int times = 0; times < 3; times++) within(order.ask(new Order("told")));
    Poll.untilAsserted(() -> assertThat(Collector.all(order.events(0))).isEmpty());
    assertThat(failure(Publishers.list(order.events(1))))
        .returns(4L, FolkmootException::oldest)
        .returns("compacted", FolkmootException::code);

    var lasting = ORDER.events(Duration.ofDays(1));
    EntityRef<Order, Order, Order> later = deploy(lasting).entity(lasting, "17");
    within(later.ask(new Order("told")));
    assertThat(failure(Publishers.list(later.events(2))).code()).isEqualTo("compacted");
    for (long after : List.of(0, 3)) assertThat(Collector.all(later.events(after))).hasSize(1);
  }
}
