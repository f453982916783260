package folkmoot.protocol.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Released replicas compare trees, so fingerprints must give the same verdict for every pair. */
class JsonFingerprintTest {
  private static final List<String> LEAVES =
      List.of(
          "1",
          "1.0",
          "10e-1",
          "-0",
          "0",
          "\"1\"",
          "\"\\u0031\"",
          "\"1,\"",
          "\"\\ud800\"",
          "\"?\"",
          "null",
          "01",
          "[",
          '"' + "x".repeat(300) + '"');

  private final Random random = new Random(1);

  @Test
  void fingerprintsAreEqualExactlyIfTreesAre() {
    Map<Optional<JsonValue>, Optional<JsonValue>> fingerprints = new HashMap<>();
    Map<Optional<JsonValue>, Optional<JsonValue>> trees = new HashMap<>();
    for (int count = 0; count < 10_000; count++) {
      String text = count < 4 ? "[".repeat(511 + count) + "]".repeat(511 + count) : draw(3);
      Optional<JsonValue> tree = JsonValue.parse(text.getBytes(UTF_8));
      Optional<JsonValue> fingerprint = JsonParser.forComparison(text.getBytes(UTF_8));
      assertThat(fingerprint.isPresent()).as(text).isEqualTo(tree.isPresent());
      assertThat(fingerprints.computeIfAbsent(tree, first -> fingerprint))
          .as(text)
          .isEqualTo(fingerprint);
      assertThat(trees.computeIfAbsent(fingerprint, first -> tree)).as(text).isEqualTo(tree);
    }
  }

  @Test
  void canonicalTextsAreThoseOfTrees() {
    for (int count = 0; count < 10_000; count++) {
      String text = count < 4 ? "[".repeat(511 + count) + "]".repeat(511 + count) : draw(3);
      Optional<JsonValue> tree = JsonValue.parse(text.getBytes(UTF_8));
      assertThat(JsonValue.canonical(text.getBytes(UTF_8)))
          .as(text)
          .isEqualTo(tree.map(JsonValue::text));
      assertThat(JsonValue.canonicalFields(text.getBytes(UTF_8)).isPresent())
          .as(text)
          .isEqualTo(tree.filter(JsonValue.Fields.class::isInstance).isPresent());
    }
  }

  @Test
  void aMergePatchOfTextsIsThatOfTrees() {
    List<JsonValue> values =
        Stream.generate(() -> JsonValue.parse(draw(3).getBytes(UTF_8)))
            .flatMap(Optional::stream)
            .limit(200)
            .toList();
    for (JsonValue target : values)
      for (JsonValue patch : values)
        assertThat(JsonValue.mergePatch(target.text(), patch.text()))
            .isEqualTo(patched(target, patch).text());
  }

  /** Follows the pseudocode of RFC 7396 §2. */
  private static JsonValue patched(JsonValue target, JsonValue patch) {
    if (!(patch instanceof JsonValue.Fields changes)) return patch;
    SortedMap<String, JsonValue> result = new TreeMap<>();
    if (target instanceof JsonValue.Fields object) result.putAll(object.values());
    changes
        .values()
        .forEach((name, change) ->
            result.compute(
                name,
                (same, old) -> change instanceof JsonValue.Null ? null : patched(old, change)));
    return new JsonValue.Fields(result);
  }

  private String draw(int depth) {
    if (depth == 0 || random.nextInt(3) == 0) return LEAVES.get(random.nextInt(LEAVES.size()));
    boolean isList = random.nextBoolean();
    return Stream.generate(() -> (isList ? "" : "\"" + random.nextInt(2) + "\":") + draw(depth - 1))
        .limit(random.nextInt(3))
        .collect(Collectors.joining(" , ", isList ? "[" : "{", isList ? "]" : "}"));
  }
}
