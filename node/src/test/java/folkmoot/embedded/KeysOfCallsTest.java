package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.IdKeys;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key of a caller decides those of an entity's calls, as far as the format allows. */
@Tag("slow")
@Tag("long")
class KeysOfCallsTest {
  record Place(String item) {}

  private static final Activity<String, Void> CHARGE =
      Activity.of("charge", String.class, Void.class);
  private static final EntityType<Place, String, String> ORDER =
      EntityType.of(
          "order",
          Place.class,
          String.class,
          String.class,
          "",
          (context, _, place) -> {
            context.run(CHARGE, place.item(), PATIENCE);
            return Effect.persist(place.item(), "");
          });
  private static final String COUNT = IdKeys.requests(new EntityId("order", "ann"));

  @TempDir private Path folder;
  private final BlockingQueue<String> charged = new LinkedBlockingQueue<>();

  private EmbeddedNode start(String name, int format, EntityType<?, ?, ?> type) {
    return Nodes.builder(folder.resolve(name), "folkmoot.max-format = " + format)
        .entities(type)
        .activities(
            CHARGE.with((attempt, _) -> {
              charged.add(attempt.idempotencyKey());
              return null;
            }))
        .start();
  }

  /** The second cluster stands for a restore that has lost both orders. */
  @ParameterizedTest
  @CsvSource({"21, false, 2", "20, false, 4", "20, true, 2"})
  void lostOrdersThatArePlacedAgainAreChargedUnderTheirFirstKeys(
      int format, boolean hasKeysFromCommands, int distinctKeys) throws InterruptedException {
    EntityType<Place, String, String> type = hasKeysFromCommands ? ORDER.keysFromCommands() : ORDER;
    Set<String> keys = new HashSet<>();
    for (String cluster : List.of("lost", "restored"))
      try (EmbeddedNode node = start(cluster, format, type)) {
        within(node.ready());
        within(node.client().createKeyspace("shop", Map.of("content", "entities")));
        for (String key : List.of("order-1", "order-2")) {
          within(node.client().keyspace("shop").entity(type, "ann").ask(new Place("tea"), key));
          keys.add(charged.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        }
        assertCountIsStoredOnlyAt21(node, format);
      }
    assertThat(keys).doesNotContainNull().hasSize(distinctKeys);
  }

  private static void assertCountIsStoredOnlyAt21(EmbeddedNode node, int format) {
    String export = Nodes.send(node, "GET", "/v1/keyspaces/shop/export", "").body();
    assertThat(export.contains(COUNT)).isEqualTo(format == 21);
    String record = "{\"key\":\"" + COUNT + "\",\"value\":2}";
    HttpResponse<String> imported =
        Nodes.send(node, "POST", "/v1/keyspaces/shop/import?partition=0", record);
    assertThat(imported.statusCode()).as(imported.body()).isEqualTo(format == 21 ? 200 : 409);
  }
}
