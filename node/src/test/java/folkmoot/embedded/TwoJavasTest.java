package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.util.RawValue;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.SortKey;
import folkmoot.client.Txn;
import folkmoot.client.WriteOptions;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client goes from Java 17 to this Java, which prints some numbers with other digits. */
@Tag("slow")
@Tag("long")
class TwoJavasTest {
  record Weigh(double grams, float tare, Set<String> tags) {}

  private static final EntityType<Weigh, Integer, Integer> SCALE =
      EntityType.of(
          "scale",
          Weigh.class,
          Integer.class,
          Integer.class,
          0,
          (_, count, _) -> Effect.persist(count + 1, count + 1));

  private static final RawValue OF_JAVA_17 = new RawValue("1.9999999999999998E23");

  @TempDir static Path folder;
  private static EmbeddedNode node;
  private static KeyspaceClient keys;

  @BeforeAll
  static void start() {
    node = Nodes.builder(folder, "").entities(SCALE).start();
    within(node.ready());
    within(node.client().createKeyspace("shop", Map.of("content", "entities")));
    keys = node.client().keyspace("default");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static HttpResponse<String> weigh(String id, String grams, String tare, String tags) {
    String body = "{\"grams\":%s,\"tare\":%s,\"tags\":%s}".formatted(grams, tare, tags);
    String path = "/v1/keyspaces/shop/entities/scale/" + id + "/Weigh";
    return Nodes.send(node, "POST", path, body, "Idempotency-Key", "once");
  }

  @ParameterizedTest
  @CsvSource({
    "1.9999999999999998E23, 1.5, 2.0E23, 1.5",
    "2.0E23, 1.5, 1.9999999999999998E23, 1.5",
    "1.5, 1.23456794E9, 1.5, 1.234568E9",
    "1.9999999999999998E23, 1.23456794E9, 2.0E23, 1.234568E9"
  })
  void aCommandWithTheDigitsOfTheOtherJavaIsARetry(
      String grams, String tare, String otherGrams, String otherTare) {
    String plain = UUID.randomUUID().toString();
    assertThat(weigh(plain, grams, tare, "[]").body()).contains("\"reply\":1");
    assertThat(weigh(plain, otherGrams, otherTare, "[]").body()).contains("\"reply\":1");
    assertThat(weigh(plain, "2.0000000000000002E23", tare, "[]").statusCode()).isEqualTo(409);

    String tagged = UUID.randomUUID().toString();
    assertThat(weigh(tagged, grams, tare, "[\"a\",\"b\"]").body()).contains("\"reply\":1");
    assertThat(weigh(tagged, otherGrams, otherTare, "[\"b\",\"a\"]").body())
        .contains("\"reply\":1");
    assertThat(weigh(tagged, otherGrams, otherTare, "[\"b\",\"c\"]").statusCode()).isEqualTo(409);
  }

  @Test
  void aPutWithTheDigitsOfTheOtherJavaIsARetry() {
    WriteOptions once = WriteOptions.idempotencyKey("once");
    long version = within(keys.put("put", OF_JAVA_17, once));
    assertThat(within(keys.put("put", OF_JAVA_17, once))).isEqualTo(version);
    assertThat(within(keys.put("put", 2e23, once))).isEqualTo(version);
    assertThat(Nodes.failure(keys.put("put", Math.nextUp(2e23), once)).code())
        .isEqualTo("idempotency_key_reused");
    assertThat(within(keys.get("put", Double.class)).orElseThrow().version()).isEqualTo(version);
  }

  @Test
  void aDoubleOfJava17IsReadAsADouble() {
    within(keys.put("read", OF_JAVA_17));
    assertThat(within(keys.get("read", Object.class)).orElseThrow().value()).isEqualTo(2e23);
  }

  @Test
  void aConditionComparesExactNumbersWhichATreeKeeps() {
    within(keys.put("compared", OF_JAVA_17));
    assertThat(isEqual(2e23)).isFalse();
    assertThat(isEqual(within(keys.get("compared", JsonNode.class)).orElseThrow().value()))
        .isTrue();
  }

  private static boolean isEqual(Object value) {
    Txn txn = Txn.when(Txn.value("compared", Txn.Is.EQ, value)).then(Txn.get("compared"));
    return within(keys.transact(txn)).succeeded();
  }

  @Test
  void theElementsOfASetAreExactNumbersWhichATreeKeeps() {
    within(node.client().createKeyspace("sets", Map.of("strategy", "crdt")));
    KeyspaceClient sets = node.client().keyspace("sets");
    var trees = sets.set("weights", JsonNode.class);
    within(sets.set("weights", Object.class).add(OF_JAVA_17));
    within(sets.set("weights", Double.class).remove(2e23));
    assertThat(within(trees.get())).hasSize(1);
    within(trees.remove(within(trees.get()).getFirst()));
    assertThat(within(trees.get())).isEmpty();
  }

  @Test
  void noSortKeyHasTheDigitsOfAFraction() {
    assertThatIllegalArgumentException().isThrownBy(() -> SortKey.of(2e23));
    assertThatIllegalArgumentException().isThrownBy(() -> SortKey.of(2e23f));
  }
}
