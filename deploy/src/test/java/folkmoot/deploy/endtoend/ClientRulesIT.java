package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.ScriptedNodes.HANG_UP;
import static folkmoot.deploy.endtoend.ScriptedNodes.STALL;
import static folkmoot.deploy.endtoend.ScriptedNodes.answer;
import static folkmoot.deploy.endtoend.ScriptedNodes.page;
import static folkmoot.deploy.endtoend.ScriptedNodes.refusal;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.Endpoint;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.command.Shell;
import folkmoot.deploy.endtoend.ClientProcess.Language;
import folkmoot.deploy.endtoend.FiveClients.Kind;
import folkmoot.deploy.endtoend.ScriptedNodes.Request;
import folkmoot.node.Poll;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The clients react alike to answers that real nodes give only by chance. */
@Tag("long")
class ClientRulesIT {
  private static final String ONE = "{\"value\":1}";
  private static final HttpHandler DONE = answer(200, ONE);
  private static final FiveClients CLIENTS = new FiveClients();

  /**
   * A row has a call, the answers to its attempts, its result, and the headers of each attempt: k
   * for an idempotency key, a for a key with an age, and - for neither.
   */
  private static final String CASES =
      """
      increment | no_leader done        | ok                                | kk
      increment | lost no_leader done   | ok                                | kaa
      increment | 502 done              | ok                                | ka
      increment | lost forgotten        | idempotency_key_forgotten unknown | ka
      increment | lost forbidden        | forbidden unknown                 | ka
      increment | lost 413              | - unknown                         | ka
      increment | html done             | ok                                | ka
      delete    | json done             | ok                                | ka
      put       | empty done            | ok                                | ka
      get       | html 502 done         | ok                                | ---
      get       | 404 done              | ok                                | --
      get       | 404_of_a_cache done   | ok                                | --
      get       | cut done              | ok                                | --
      put       | 301_of_a_cache done   | ok                                | ka
      put       | other_key             | invalid_answer unknown            | k
      delete    | other_key_missing     | invalid_answer unknown            | k
      get       | other_key             | invalid_answer not_applied        | -
      put       | wait_a_day            | client_rate not_applied           | k
      put       | wait_until_a_date     | client_rate not_applied           | k
      crdt      | no_leader done        | ok                                | --
      crdt      | 408 done              | ok                                | --
      crdt      | lost                  | - unknown                         | -
      crdt      | 502                   | - unknown                         | -
      crdt      | 503                   | - unknown                         | -
      crdt      | 503_of_a_cache        | - unknown                         | -
      crdt      | html                  | invalid_answer unknown            | -
      crdt      | html_of_a_cache       | invalid_answer unknown            | -
      crdt      | json                  | invalid_answer unknown            | -
      crdt      | 302                   | invalid_answer unknown            | -
      """;

  @TempDir static Path folder;
  private static ScriptedNodes proxied;
  private static Nginx nginx;

  private ScriptedNodes direct;
  private ScriptedNodes nodes;

  @BeforeAll
  static void startProxiedNodes() throws IOException {
    proxied = new ScriptedNodes();
  }

  @BeforeEach
  void startNodes() throws IOException {
    direct = new ScriptedNodes();
    nodes = direct;
  }

  @AfterEach
  void stopNodes() {
    direct.close();
  }

  @AfterAll
  static void stopClients() {
    CLIENTS.close();
    if (nginx != null) nginx.close();
    proxied.close();
  }

  private static HttpHandler step(String name) {
    return switch (name) {
      case "done" -> answer(200, "{\"key\":\"a\",\"value\":1,\"version\":1}");
      case "lost" -> HANG_UP;
      case "no_leader" -> refusal(503, name);
      case "forbidden" -> refusal(403, name);
      case "forgotten" ->
          answer(504, "{\"code\":\"idempotency_key_forgotten\",\"outcome\":\"unknown\"}");
      case "html" -> page(200, "<h1>Back soon</h1>");
      case "html_of_a_cache" -> page(200, "<h1>Back soon</h1>", "X-Served-By", "cache-1");
      case "301_of_a_cache", "404_of_a_cache", "503_of_a_cache" ->
          page(Integer.parseInt(name.substring(0, 3)), "<h1>Error</h1>", "X-Served-By", "cache-1");
      case "cut" -> answer(200, "{\"key\":\"a\",\"value\":{\"text\":\"\\\"}\"}");
      case "json" -> page(200, "{\"status\":\"maintenance\"}");
      case "empty" -> page(200, "");
      case "other_key" -> answer(200, "{\"key\":\"b\",\"value\":1,\"version\":1}");
      case "other_key_missing" -> answer(404, "{\"code\":\"key_not_found\",\"key\":\"b\"}");
      case "wait_a_day" -> refusal(429, "client_rate", "Retry-After", "86400");
      case "wait_until_a_date" ->
          refusal(429, "client_rate", "Retry-After", "Fri, 01 Jan 2100 00:00:00 GMT");
      default -> page(Integer.parseInt(name), "<h1>Error</h1>");
    };
  }

  static Stream<Arguments> clientsAndWays() {
    return Stream.of(Kind.values())
        .flatMap(kind -> Stream.of(Arguments.of(kind, "direct"), Arguments.of(kind, "nginx")));
  }

  private FiveClients.Caller caller(Kind kind, String way, boolean idempotencyKeys)
      throws IOException {
    boolean isDirect = way.equals("direct");
    nodes = isDirect ? direct : proxied;
    nodes.reset();
    return CLIENTS.connect(kind, isDirect ? direct.urls() : urlsOfNginx(), idempotencyKeys);
  }

  private static String urlsOfNginx() throws IOException {
    if (nginx == null) nginx = new Nginx(folder, proxied.ports(), server -> server);
    return nginx.urls();
  }

  private String attempts() {
    return nodes.requests.stream()
        .map(Request::headers)
        .map(sent ->
            sent.containsKey("X-Attempt-Age")
                ? "a"
                : sent.containsKey("Idempotency-Key") ? "k" : "-")
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @MethodSource("clientsAndWays")
  void allClientsFollowOneTable(Kind kind, String way) throws IOException {
    List<String> wrong = new ArrayList<>();
    boolean sendsKeys = true;
    FiveClients.Caller client = caller(kind, way, true);
    for (String row : CASES.lines().toList()) {
      String[] cells = row.split(" +\\| ", -1);
      if (sendsKeys == cells[0].equals("crdt")) {
        sendsKeys = !sendsKeys;
        client = caller(kind, way, sendsKeys);
      }
      nodes.reset();
      for (String name : cells[1].split(" ", -1)) nodes.play(step(name));
      String result = client.call(cells[0], "a");
      if (!result.equals(cells[2]) || !attempts().equals(cells[3]))
        wrong.add(cells[0] + " after " + cells[1] + ": " + result + " " + attempts());
    }
    assertThat(wrong).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("clientsAndWays")
  void aUrlWithoutANodeCostsAtMostOneWrite(Kind kind, String way) throws IOException {
    for (String proxy : List.of("502", "html")) {
      FiveClients.Caller client = caller(kind, way, false);
      nodes.replaceFirst(step(proxy));
      nodes.play(DONE, DONE, DONE, DONE);
      assertThat(client.call("crdt", "a")).matches("ok|.* unknown");
      for (int call = 0; call < 3; call++) assertThat(client.call("crdt", "a")).isEqualTo("ok");
    }
  }

  @ParameterizedTest
  @EnumSource
  void allAttemptsThatMayBeAppliedHaveOneStampAndAKeyOfTheClient(Kind kind) throws IOException {
    FiveClients.Caller client = caller(kind, "direct", true);
    nodes.play(HANG_UP, step("no_leader"), DONE);
    assertThat(client.call("increment", "a")).isEqualTo("ok");
    assertThat(nodes.headers("X-Call-Stamp")).hasSize(3).containsOnly(stamp(0));
    assertThat(nodes.headers("Idempotency-Key")).allMatch(key -> key.startsWith("moot~"));
  }

  private String stamp(int attempt) {
    return nodes.headers("X-Call-Stamp").get(attempt);
  }

  @ParameterizedTest
  @EnumSource
  void onlyACallThatCannotBeAppliedTakesANewStamp(Language language) throws IOException {
    FiveClients.Caller client = caller(Kind.valueOf(language.name()), "direct", true);
    long logMillis = System.currentTimeMillis() + 3_600_000;
    HttpHandler tooOld =
        answer(
            409,
            "{\"code\":\"stamp_too_old\",\"outcome\":\"not_applied\",\"logTime\":%d}"
                .formatted(logMillis));
    nodes.play(tooOld, DONE, HANG_UP, tooOld);
    assertThat(client.call("increment", "a")).isEqualTo("ok");
    assertThat(Long.parseLong(stamp(1))).isGreaterThanOrEqualTo(1000 * (logMillis - 1));
    assertThat(client.call("increment", "a")).isEqualTo("stamp_too_old unknown");
  }

  @ParameterizedTest
  @EnumSource
  void theWarningOfANodeIsLogged(Language language) {
    nodes.play(exchange -> {
      exchange.getResponseHeaders().add("Warning", "110 cache \"Stale\", 299 - \"Take care\"");
      DONE.handle(exchange);
    });
    ClientProcess client = client(language).send("increment", "a");
    assertThat(List.of(client.next(), client.next()))
        .containsExactlyInAnyOrder("1", "warning: Take care");
  }

  @ParameterizedTest
  @EnumSource(names = {"PYTHON", "JAVASCRIPT"})
  void aNumberThatIsReadAndPutBackKeepsItsDigits(Language language) {
    String large = "{\"id\":1234567890123456789,\"price\":0.1234567890123456789,\"far\":1E+400}";
    nodes.play(answer(200, "{\"key\":\"a\",\"value\":" + large + ",\"version\":1}"), DONE);
    client(language).send("copy", "a").expect("200");
    assertThat(nodes.requests.get(1).body()).isEqualTo(large);
  }

  @ParameterizedTest
  @EnumSource
  void theAgeCountsFromTheFirstAttempt(Kind kind) throws IOException {
    FiveClients.Caller client = caller(kind, "direct", true);
    // The pause of one URL does not keep the client from the others for more than a second.
    nodes.play(page(503, "", "Retry-After", "86400"), DONE);
    assertThat(client.call("increment", "a")).isEqualTo("ok");
    assertThat(Long.parseLong(nodes.headers("X-Attempt-Age").get(1))).isGreaterThan(1000);
  }

  @ParameterizedTest
  @EnumSource(names = {"TYPED", "MOOT"})
  void aRefusedIdempotencyKeyIsKnownByAField(Kind kind) throws IOException {
    FiveClients.Caller client = caller(kind, "direct", true);
    nodes.play(
        answer(400, "{\"code\":\"not_offered\",\"header\":\"Idempotency-Key\"}"), step("done"));
    assertThat(client.call("put", "a") + " " + attempts()).isEqualTo("ok k-");
  }

  @ParameterizedTest
  @EnumSource(names = "TYPED", mode = EnumSource.Mode.EXCLUDE)
  void whatANodeAcceptsIsRead(Kind kind) throws IOException {
    FiveClients.Caller client = caller(kind, "direct", true);
    for (String value :
        List.of(
            "1".repeat(5000),
            "1e99999999999999999999",
            "{\"" + "n".repeat(50_001) + "\":1}",
            "[{\"a\":".repeat(1000) + "1" + "}]".repeat(1000))) {
      nodes.play(answer(200, "{\"key\":\"a\",\"value\":" + value + ",\"version\":1}"));
      assertThat(client.call("get", "a")).isEqualTo("ok");
    }
  }

  private ClientProcess client(Language language) {
    return client(language, 60_000, true);
  }

  private ClientProcess client(Language language, int timeoutMillis, boolean idempotencyKeys) {
    ClientProcess client = CLIENTS.process(language);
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
        answer(200, put.formatted(2) + "\n:ping\n\nid:3\r\nevent:end\r\ndata:{}\r\n\r\n"),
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
    // A driver prints an error that has the word "secret".
    client.send("connect", nodes.urls(), "default", "1", "true", "", "secret").expect("invalid");
    client
        .send("connect", "http://ann:secret@127.0.0.1:1", "default", "1", "true", "", "")
        .expect("invalid");
  }

  private int moot(Shell shell, String line) {
    return shell.export("MOOT_URL", nodes.urls().split(",", -1)[0]).run(line.split(" ", -1));
  }

  @Test
  void mootWatchTakesEventsWithoutSpacesAndWithCrlf() {
    nodes.play(answer(200, "id:1\r\nevent:put\r\ndata:{\"key\":\"a\",\"value\":1}\r\n\r\n"));
    Shell shell = new Shell(folder, new Installation(folder));
    assertThat(moot(shell, "watch --limit 1")).isZero();
    assertThat(shell.out()).isEqualToIgnoringNewLines("put\ta\t1");
  }

  @ParameterizedTest
  @CsvSource({"watch, 5", "lock a -- true, 5", "saga show a --wait 10m, 6"})
  void aCommandThatWaitsObeysThePauseAndNamesIt(String line, int exitCode) {
    nodes.play(answer(429, "{\"error\":\"Too many requests\"}", "Retry-After", "86400"));
    Shell shell = new Shell(folder, new Installation(folder));
    assertThat(moot(shell, line)).isEqualTo(exitCode);
    assertThat(shell.err()).contains("Too many requests");
    assertThat(nodes.requests).hasSize(1);
  }

  @Test
  void thePythonClientSkipsInterimAnswers() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout((int) Poll.PATIENCE.toMillis());
      ClientProcess client = CLIENTS.process(Language.PYTHON);
      client.connect("http://127.0.0.1:" + server.getLocalPort(), "default", 60_000, false, "", "");
      client.send("delete", "a");
      try (Socket socket = server.accept()) {
        var head = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        String answer = "HTTP/1.1 200 OK\r\nX-Served-By: n\r\nContent-Length: 11\r\n\r\n" + ONE;
        // The client first asks for the id of the node.
        for (String interim : List.of("", "HTTP/1.1 103 Early Hints\r\n\r\n")) {
          assertThat(head.lines().anyMatch(String::isEmpty)).isTrue();
          socket.getOutputStream().write((interim + answer).getBytes(UTF_8));
        }
        client.expect("deleted");
      }
    }
  }

  @Test
  void aLineThatMootSendsAgainAloneKeepsThePauseAndItsAge() {
    nodes.play(page(503, "", "Retry-After", "1"), DONE);
    ClusterNode node = ClusterNode.remote("first", Endpoint.local(nodes.ports().get(0)));
    try (RetryingClient client =
        new RetryingClient(List.of(node), 0, Poll.PATIENCE, "test", perhapsApplied -> {})) {
      var lost = new RetryingClient.LostAttempt(System.nanoTime(), client.nextStamp());
      client.once("POST", "/v1/multi", new byte[0]);
      Map<String, String> key = Map.of("Idempotency-Key", "line-1");
      client.insist("POST", "/v1/keyspaces/default/batch", new byte[0], key, Optional.of(lost));
      assertThat(nodes.headers("X-Call-Stamp")).last().isEqualTo("" + lost.stamp());
    }
    assertThat(Long.parseLong(nodes.headers("X-Attempt-Age").get(1))).isGreaterThan(1000);
  }
}
