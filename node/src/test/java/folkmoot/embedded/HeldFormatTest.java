package folkmoot.embedded;

import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.FolkmootClient;
import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import folkmoot.node.Poll;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new cluster of one node starts with its format held at 6, and uses that format. */
@Tag("slow")
@Tag("long")
class HeldFormatTest {
  private static final String HOLD = "folkmoot.max-format = 6";
  private static final String OPEN =
      "{\"inUse\":6,\"heldAt\":6,\"heldBy\":[\"node-1\"],\"wayBackOpen\":true}";

  private static EmbeddedNode node;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = Nodes.ready(folder, HOLD);
    for (String strategy : new String[] {"raft", "crdt", "quorum"})
      within(node.client().createKeyspace(strategy, Map.of("strategy", strategy)));
    within(node.client().lock("lock", "ann", Poll.PATIENCE));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static JsonNode format(EmbeddedNode of) {
    return within(of.client().call("GET", "/status", "")).get("format");
  }

  private static void putLargeValue(EmbeddedNode at) {
    String value = "\"" + "x".repeat(20_000) + "\"";
    String path = "/key/large?timeout=30000";
    assertThat(Nodes.send(at, "PUT", path, value, "Prefer", "return=minimal").statusCode())
        .isEqualTo(200);
  }

  private static String refusal(int needed) {
    return "This needs format "
        + needed
        + ", but the format is held at 6: to release it, restart node-1 without MAX_FORMAT";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          8  | POST   | /v1/keyspaces/raft/import?partition=0&versions=new | ''
          9  | GET    | /v1/keyspaces/raft/keys?reverse=true  | ''
          9  | POST   | /v1/keyspaces/raft/verify             | ''
          9  | PATCH  | /v1/keyspaces/raft                    | {"w":"all"}
          9  | DELETE | /v1/keyspaces/crdt/keys/a             | ''
          9  | PUT    | /v1/keyspaces/quorum/keys/a?ttl=60000 | 1
          9  | POST   | /v1/streams/cart/events               | {"events":[{"type":"a","data":1,"id":"b"}]}
          10 | POST   | /v1/keyspaces                         | {"name":"a","content":"streams"}
          11 | POST   | /v1/keyspaces                         | {"name":"a","content":"entities"}
          12 | POST   | /v1/keyspaces/raft/import?partition=0&mode=bulk | ''
          18 | PATCH  | /v1/keyspaces/raft                    | {"partitions":2}
          18 | POST   | /v1/keyspaces/raft/stage?step=open&name=0000000000000001 | ''
          19 | POST   | /v1/keyspaces/raft/import?stamps=new  | ''
          """)
  void aFeatureOfANewerFormatIsRefused(int needed, String method, String path, String body) {
    HttpResponse<String> answer = Nodes.send(node, method, path, body);
    assertThat(answer.body()).contains(refusal(needed), "\"not_all_updated\"", "not_applied");
    assertThat(answer.statusCode()).isEqualTo(409);
    assertThat(format(node)).hasToString(OPEN);
  }

  @Test
  void aSetStaysAsSmallAsTheOlderFormatNeedsIt() {
    var set = node.client().keyspace("crdt").set("numbers", Integer.class);
    for (int number = 0; number < 5000; number++) {
      var added = set.add(number);
      if (within(added.handle((done, failed) -> failed == null))) continue;
      assertThat(failure(added))
          .returns(413, FolkmootException::status)
          .hasMessageContaining(refusal(7));
      assertThat(format(node)).hasToString(OPEN);
      return;
    }
    throw new AssertionError("the set has grown beyond the limit of format 6");
  }

  @Test
  void aNameIsUsedAgainWithoutANewerFormat() {
    within(node.client().createKeyspace("again", Map.of()));
    within(node.client().call("DELETE", "/v1/keyspaces/again", ""));
    within(node.client().createKeyspace("again", Map.of()));
    assertThat(format(node)).hasToString(OPEN);
  }

  @Test
  void aWriteWhoseAnswerWasLostIsNotRepeated() throws IOException {
    try (LossyProxy proxy = new LossyProxy(node.httpPort());
        FolkmootClient remote =
            FolkmootClient.builder(proxy.url()).timeout(Poll.PATIENCE).build()) {
      KeyspaceClient keys = remote.keyspace("raft");
      within(keys.increment("count", 1));
      AtomicBoolean isLost = new AtomicBoolean();
      proxy.answers =
          () -> isLost.getAndSet(true) ? LossyProxy.Fate.PASSES : LossyProxy.Fate.CLOSES;
      assertThat(failure(keys.increment("count", 1)))
          .returns(FolkmootException.Outcome.UNKNOWN, FolkmootException::outcome)
          .hasMessageContaining(refusal(9));
      assertThat(within(keys.get("count", Integer.class)).orElseThrow().value()).isEqualTo(2);
    }
    assertThat(format(node)).hasToString(OPEN);
  }

  @Test
  void metricsShowTheHold() {
    assertThat(Nodes.metric(node, "folkmoot_format_in_use", "")).isEqualTo(6);
    assertThat(Nodes.metric(node, "folkmoot_format_held_at", "")).isEqualTo(6);
  }

  @Test
  void aLargePutRaisesTheFormatOnlyAfterTheReleaseAndALateHoldUndoesNothing(@TempDir Path folder) {
    try (EmbeddedNode held = Nodes.ready(folder, HOLD)) {
      putLargeValue(held);
    }
    try (EmbeddedNode released = Nodes.ready(folder, "")) {
      assertThat(format(released))
          .hasToString("{\"inUse\":1,\"heldAt\":null,\"heldBy\":[],\"wayBackOpen\":null}");
      putLargeValue(released);
      Poll.until("format 12", () -> format(released).get("inUse").asInt() == 12);
    }
    try (EmbeddedNode late = Nodes.ready(folder, HOLD)) {
      assertThat(format(late))
          .hasToString("{\"inUse\":12,\"heldAt\":6,\"heldBy\":[\"node-1\"],\"wayBackOpen\":false}");
      within(late.client().createKeyspace("journal", Map.of("content", "streams")));
    }
  }

  @Test
  void manyWritesWithIdempotencyKeysRaiseTheFormatButAFewDoNot(@TempDir Path folder) {
    try (EmbeddedNode free = Nodes.ready(folder, "")) {
      for (int key = 1; key <= 8192; key++) {
        if (key == 8192) assertThat(format(free).get("inUse").asInt()).isLessThan(20);
        // It is refused, and so waits for no sync. One key of a caller would raise the format.
        Nodes.send(free, "PUT", "/key/k?w=none", "1", "Idempotency-Key", "moot~" + key);
      }
      Poll.until("format 20", () -> format(free).get("inUse").asInt() == 20);
    }
  }

  /** Only a put that asks for no echo raises the format. */
  @Test
  void withoutAHoldALargePutOfTheEmbeddedClientRaisesTheFormat(@TempDir Path folder) {
    try (EmbeddedNode free = Nodes.ready(folder, "")) {
      assertThat(format(free).get("inUse").asInt()).isLessThan(12);
      Poll.until(
          "format 12 is in use",
          () -> {
            within(free.client().keyspace("default").put("large", "x".repeat(20_000)));
            return format(free).get("inUse").asInt() >= 12;
          });
    }
  }
}
