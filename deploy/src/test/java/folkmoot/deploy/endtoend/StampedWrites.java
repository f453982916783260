package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.HttpConnection;
import folkmoot.node.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Two stamped increments of a new key, which are repeated later. The partition remembers the
 * idempotency key of the second. It has forgotten that of the first, so only the stamp keeps that
 * one from counting again.
 */
final class StampedWrites {
  /** A test can fill such a table quickly, but its other clients do not. */
  static final String FEW_KEYS = "-Dfolkmoot.raft.idempotency-keys=2000";

  /** However slow the machine is, the second key is still remembered at its repetition. */
  static final String LASTING_KEYS = "-Dfolkmoot.raft.idempotency-key-lifetime=1d";

  private static final String KEYS = "/v1/keyspaces/raft/keys/";
  private static final int LINES_OF_A_REQUEST = 250;

  private final String counter = KEYS + UUID.randomUUID();
  private final Map<String, String> forgotten;
  private final Map<String, String> remembered;

  /**
   * Makes both writes at a node that has the options {@link #FEW_KEYS} and {@link #LASTING_KEYS}.
   */
  StampedWrites(int port) {
    forgotten = newCall();
    awaitAnswer(port, forgotten, "/value", "1");
    Poll.until(
        "the first idempotency key is forgotten",
        () -> {
          useOtherKeys(port);
          return increment(port, forgotten).text().contains("stamp_too_old");
        });
    remembered = newCall();
    awaitAnswer(port, remembered, "/value", "2");
  }

  void assertRepetitionsDoNotCountAt(int port) {
    awaitAnswer(port, forgotten, "/code", "stamp_too_old");
    awaitAnswer(port, remembered, "/value", "2");
    Poll.untilAsserted(
        () -> assertThat(Http.get(port, counter).json().path("value").asInt()).isEqualTo(2));
  }

  private static Map<String, String> newCall() {
    String stamp = Long.toString(System.currentTimeMillis() * 1000);
    return Map.of("Idempotency-Key", "moot~" + UUID.randomUUID(), "X-Call-Stamp", stamp);
  }

  /** A call is repeated only where a client would do so, as during an election. */
  private void awaitAnswer(int port, Map<String, String> call, String field, String value) {
    Poll.until(
        "an answer to " + call,
        () -> {
          HttpAnswer answer = increment(port, call);
          if (answer.status() >= 503 || answer.text().contains("stamp_too_new")) return false;
          assertThat(answer.json().at(field).asText()).as(answer.text()).isEqualTo(value);
          return true;
        });
  }

  private HttpAnswer increment(int port, Map<String, String> call) {
    try (HttpConnection connection = HttpConnection.open(port, PATIENCE)) {
      byte[] body = "{\"by\":1}".getBytes(UTF_8);
      return connection.exchange("POST", counter + "/increment", body, PATIENCE, call);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static void useOtherKeys(int port) {
    String line =
        "{'id':%d,'method':'PUT','path':'%s','headers':{'Idempotency-Key':'moot~%s'},'body':'1'}"
            .replace('\'', '"');
    String lines =
        IntStream.range(0, LINES_OF_A_REQUEST)
            .mapToObj(id -> line.formatted(id, KEYS + "other", UUID.randomUUID()))
            .collect(joining("\n"));
    HttpAnswer answer = Http.send(port, "POST", "/v1/multi", lines);
    assertThat(answer.status()).as(answer.text()).isEqualTo(200);
  }
}
