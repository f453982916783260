package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.FolkmootClient;
import folkmoot.client.Range;
import folkmoot.client.Versioned;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.HttpConnection;
import folkmoot.node.Poll;
import folkmoot.protocol.entity.EntityLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@link Scales} get the double 2e23, which Java 17 and this Java print differently. */
final class Weighings {
  static final String OF_JAVA_17 = "1.9999999999999998E23";
  static final String OF_THIS_JAVA = Double.toString(2e23);

  private static final String REPLAYED = "replayed";
  private static final String TAGS = "[\"a\",\"b\"]";
  private static final String OTHER_ORDER = "[\"b\",\"a\"]";

  private final ClusterUnderLoad cluster;
  private final List<String> keyspaces;

  /** Holds the digits of the first attempts, by the ids of their entities. */
  private final Map<String, String> weighed = new LinkedHashMap<>();

  /** Takes keyspaces of entities. */
  Weighings(ClusterUnderLoad cluster, List<String> keyspaces) {
    this.cluster = cluster;
    this.keyspaces = keyspaces;
  }

  /** Sends the first command to a new entity in each keyspace. */
  void weigh(int port, String id, String grams) {
    for (String keyspace : keyspaces) assertFirst(port, keyspace, id, grams, TAGS);
    weighed.put(id, grams);
  }

  /** Each release knows a retry with the same digits, also if its set has another order. */
  void assertRetriesDoNotCountAt(int port) {
    for (String keyspace : keyspaces)
      weighed.forEach((id, grams) -> {
        assertFirst(port, keyspace, id, grams, TAGS);
        assertFirst(port, keyspace, id, grams, OTHER_ORDER);
        awaitKey(port, keyspace, id);
      });
  }

  /** This version also knows the retry of a client that has changed its Java. */
  void assertOtherDigitsDoNotCountAt(int port) {
    for (String keyspace : keyspaces)
      weighed.forEach((id, grams) -> {
        String other = grams.equals(OF_JAVA_17) ? OF_THIS_JAVA : OF_JAVA_17;
        assertFirst(port, keyspace, id, other, TAGS);
        assertFirst(port, keyspace, id, other, OTHER_ORDER);
      });
  }

  void assertSortedIndexHasAllAt(int port) {
    try (FolkmootClient client =
        FolkmootClient.builder(GrowingData.url(port)).timeout(PATIENCE).build()) {
      var scales = client.keyspace(keyspaces.getFirst());
      assertThat(
              scales.findPage(Scales.TYPE, "by-count", Range.prefix(""), 10, null).join().items())
          .map(Versioned::key)
          .containsExactlyInAnyOrderElementsOf(weighed.keySet());
    }
  }

  /** Runs the command in a keyspace that has lost it, as after a restore, and returns its key. */
  String keyOfReplay(int port, String grams) {
    cluster.create(REPLAYED, "content", "entities");
    assertFirst(port, REPLAYED, "a", grams, TAGS);
    String key = awaitKey(port, REPLAYED, "a");
    cluster.awaitAnswer("DELETE", "/v1/keyspaces/" + REPLAYED, "", "keyspace_not_found");
    return key;
  }

  private static String awaitKey(int port, String keyspace, String id) {
    Poll.untilAsserted(
        () -> assertThat(slip(port, keyspace, id).path("keys").asText()).isNotEmpty());
    String keys = slip(port, keyspace, id).path("keys").asText();
    assertThat(keys).as("the keys of all its activities").matches("entity-\\p{XDigit}{32}");
    return keys;
  }

  private static JsonNode slip(int port, String keyspace, String id) {
    return Http.get(port, path(keyspace, id) + "?timeout=30000").json().path("state");
  }

  /** A command is repeated only where a client would do so, as during an election. */
  private static void assertFirst(int port, String keyspace, String id, String grams, String tags) {
    String target = path(keyspace, id) + "/Weigh?remember=" + EntityLimits.MOST_REMEMBER_MILLIS;
    String body = "{\"grams\":" + grams + ",\"tags\":" + tags + "}";
    Poll.until(
        "an answer to " + target,
        () -> {
          HttpAnswer answer = post(port, target, body);
          if (answer.status() >= 503 || answer.text().contains("keyspace_not_found")) return false;
          assertThat(answer.json().path("reply").asInt())
              .as("%s %s: %s", target, body, answer.text())
              .isOne();
          return true;
        });
  }

  private static HttpAnswer post(int port, String target, String body) {
    try (HttpConnection connection = HttpConnection.open(port, PATIENCE)) {
      return connection.exchange(
          "POST", target, body.getBytes(UTF_8), PATIENCE, Map.of("Idempotency-Key", "weigh"));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static String path(String keyspace, String id) {
    return "/v1/keyspaces/" + keyspace + "/entities/scale/" + id;
  }
}
