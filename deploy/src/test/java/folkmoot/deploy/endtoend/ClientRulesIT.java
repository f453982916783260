package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.ScriptedNodes.HANG_UP;
import static folkmoot.deploy.endtoend.ScriptedNodes.STALL;
import static folkmoot.deploy.endtoend.ScriptedNodes.answer;
import static folkmoot.deploy.endtoend.ScriptedNodes.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import folkmoot.deploy.endtoend.ClientProcess.Language;
import folkmoot.deploy.endtoend.ScriptedNodes.Request;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The three clients react alike to answers that real nodes give only by chance. */
@Tag("long")
class ClientRulesIT {
  private static final String ONE = "{\"value\":1}";
  private static final HttpHandler DONE = answer(200, ONE);
  private static final Map<Language, ClientProcess> CLIENTS = new EnumMap<>(Language.class);

  private ScriptedNodes nodes;

  @BeforeEach
  void startNodes() throws IOException {
    nodes = new ScriptedNodes();
  }

  @AfterEach
  void stopNodes() {
    nodes.close();
  }

  @AfterAll
  static void stopClients() {
    CLIENTS.values().forEach(ClientProcess::close);
  }

  private ClientProcess client(Language language) {
    return client(language, 60_000, true);
  }

  private ClientProcess client(Language language, int timeoutMillis, boolean idempotencyKeys) {
    ClientProcess client = CLIENTS.computeIfAbsent(language, ClientProcess::new);
    client.connect(nodes.urls(), "default", timeoutMillis, idempotencyKeys, "", "");
    return client;
  }

  @ParameterizedTest
  @EnumSource
  void aWriteIsRepeatedAtOtherNodesWithItsKey(Language language) {
    nodes.play(
        HANG_UP,
        refusal(503, "no_leader"),
        answer(502, "<h1>Bad \"Gateway</h1>"),
        DONE,
        DONE,
        DONE);
    client(language)
        .send("increment", "a")
        .send("increment", "a")
        .send("put", "a", "1", "idempotency-KEY", "mine")
        .expect("1", "1", "200");
    assertThat(nodes.requests).extracting(Request::node).containsExactly(1, 2, 3, 1, 1, 1);
    List<String> keys = nodes.headers("Idempotency-Key");
    assertThat(keys.subList(0, 4)).containsOnly(keys.get(0)).doesNotContain(keys.get(4));
    assertThat(keys).doesNotContainNull().endsWith("mine");
  }

  @ParameterizedTest
  @EnumSource
  void aWriteWithoutAKeyIsRepeatedOnlyIfItWasNotApplied(Language language) {
    nodes.play(refusal(503, "unavailable"), HANG_UP, DONE);
    client(language, 60_000, false).send("put", "a", "1").expect("0 no_answer unknown");
    assertThat(nodes.headers("Idempotency-Key")).containsExactly(null, null);
  }

  @ParameterizedTest
  @EnumSource
  void onlyTheLogSettlesAnUnknownOutcome(Language language) {
    nodes.play(HANG_UP, refusal(403, "forbidden"), HANG_UP, refusal(412, "precondition_failed"));
    client(language)
        .send("put", "a", "1")
        .send("put", "a", "1")
        .expect("403 forbidden unknown", "412 precondition_failed not_applied");
  }

  @ParameterizedTest
  @EnumSource
  void retryAfterIsObeyedUnlessItPassesTheDeadline(Language language) {
    nodes.play(
        refusal(429, "held_bytes", "Retry-After", "1"),
        refusal(429, "client_rate", "Retry-After", "3600"));
    client(language).send("increment", "a").expect("429 client_rate not_applied");
    assertThat(nodes.requests.get(1).nanos() - nodes.requests.get(0).nanos())
        .isGreaterThan(1_000_000_000);
  }

  @ParameterizedTest
  @EnumSource
  void aCallEndsAlthoughItsAnswersNeverDo(Language language) {
    // A client that only limits each attempt would get as far as the last answer.
    nodes.play(STALL, STALL, STALL, STALL, DONE);
    client(language, 700, true).send("get", "a").expect("0 no_answer not_applied");
  }

  @ParameterizedTest
  @EnumSource
  void theSessionIsKeptUntilTheClusterRefusesIt(Language language) {
    String header = "X-Session-Token";
    nodes.play(
        answer(200, ONE, header, "a"),
        DONE,
        refusal(409, "session_token_lost", header, "b"),
        refusal(400, "invalid_session_token"),
        DONE);
    ClientProcess client = client(language);
    for (String result :
        List.of(
            "1",
            "1",
            "409 session_token_lost not_applied",
            "400 invalid_session_token not_applied",
            "1")) client.send("get", "a").expect(result);
    assertThat(nodes.headers(header)).containsExactly(null, "a", "a", "b", null);
  }

  @ParameterizedTest
  @EnumSource
  void writesFollowTheLeaderUnlessItHasJustFailed(Language language) {
    HttpHandler second = answer(200, ONE, "X-Leader-Id", "node-2");
    HttpHandler third = answer(200, ONE, "X-Leader-Id", "node-3");
    nodes.play(third, third, third, second, HANG_UP, second, second);
    ClientProcess client = client(language);
    for (int i = 0; i < 6; i++) client.send("increment", "a").expect("1");
    assertThat(nodes.requests).extracting(Request::node).containsExactly(1, 2, 3, 3, 2, 3, 3);
  }

  @ParameterizedTest
  @EnumSource
  void aWatchResumesAfterItsLastWholeEvent(Language language) {
    String put = "id: %1$s\nevent: put\ndata: {\"key\":\"\\u0061\",\"value\":%1$s}\n";
    nodes.play(
        answer(200, "retry: 1000\n" + put.formatted(1) + "\n" + put.formatted(2)),
        refusal(503, "not_reached"),
        answer(200, put.formatted(2) + "\nid: 3\nevent: end\ndata: {}\n\n"),
        answer(200, "event: compacted\ndata: {\"code\":\"compacted\"}\n\n"),
        refusal(410, "other_keyspace"));
    ClientProcess client = client(language);
    client.send("watch", "a", "0").expect("a=1", "a=2", "410 compacted not_applied");
    client.send("watch", "a", "9").expect("410 other_keyspace not_applied");
    assertThat(nodes.requests)
        .extracting(request -> request.query().replaceAll("\\D", ""))
        .containsExactly("0", "1", "1", "3", "9");
  }

  @ParameterizedTest
  @EnumSource
  void aMalformedUrlOrTokenIsRefusedAtOnce(Language language) {
    ClientProcess client = client(language);
    client
        .send("connect", nodes.urls().replace("http://", ""), "default", "1", "true", "", "")
        .expect("invalid");
    client.send("connect", nodes.urls(), "default", "1", "true", "two words", "").expect("invalid");
  }
}
