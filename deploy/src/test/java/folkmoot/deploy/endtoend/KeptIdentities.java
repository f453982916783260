package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;

/** Collects all that a client can keep, and finds out later what each of it gives. */
final class KeptIdentities {
  static final String RAFT = "/v1/keyspaces/r";
  private static final String KEY = RAFT + "/keys/k";
  private static final String SIBLINGS = "/v1/keyspaces/m/keys/k";
  private static final String VALID = "valid";
  private static final int WRITES = 30;
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final ObjectMapper JSON = new ObjectMapper();

  private final String name;
  private int port;
  private HttpResponse<String> written;
  private final JsonNode page;
  private final String watchId;
  private final String context;
  private final long token;
  private final long event;

  /**
   * @param name makes the values, the lock and the stream differ from those of other instances
   */
  KeptIdentities(int port, String name) throws Exception {
    this.port = port;
    this.name = name;
    for (int i = 0; i < WRITES; i++) written = ok("PUT", KEY, value(i));
    increment();
    page = json(ok("GET", RAFT + "/keys?limit=1", ""));
    watchId = firstId(RAFT + "/watch");
    context = header(replaceSiblings(value(0)), "X-Causal-Context");
    token = acquire(name);
    event =
        json(ok(
                "POST",
                "/v1/streams/" + name + "/events",
                "{\"events\":[{\"type\":\"t\",\"data\":1}]}"))
            .path("version")
            .asLong();
  }

  private String value(int number) {
    return "\"" + name + number + "\"";
  }

  /** Keeps the version and the session token of a write that only this node has. */
  void writeAlone(int leaderPort) throws Exception {
    port = leaderPort;
    for (int i = 0; i < 3; i++) written = ok("PUT", KEY + "?w=1", value(WRITES));
  }

  /** Returns the outcomes in the order of the table in docs/kept-values.md. */
  List<String> outcomes(int otherPort) throws Exception {
    port = otherPort;
    String session =
        code(
            send(
                "GET",
                KEY + "?consistency=session",
                "",
                "X-Session-Token",
                header(written, "X-Session-Token")));
    return List.of(
        version(),
        opening(RAFT + "/watch?from=" + page.path("index").asLong()),
        opening(RAFT + "/watch", "Last-Event-ID", watchId),
        code(send("GET", RAFT + "/keys?limit=1&cursor=" + page.path("cursor").asText(), "")),
        session,
        increment().headers().firstValue("Idempotent-Replay").isPresent() ? VALID : "applied again",
        context(),
        fencingToken(),
        opening("/v1/streams/" + name + "/subscribe", "Last-Event-ID", Long.toString(event)));
  }

  /** It writes so often that the index of the kept version is used again. */
  private String version() throws Exception {
    String etag = header(written, "ETag");
    HttpResponse<String> now = send("GET", KEY, "");
    if (now.headers().allValues("ETag").contains(etag)
        && json(now).path("value").toString().equals(value(WRITES - 1))) return VALID;
    for (int i = 0; i < 2 * WRITES; i++) {
      assertThat(json(ok("PUT", KEY, "0")).path("version").asLong()).isLessThan(1L << 53);
      if (send("GET", KEY, "", "If-None-Match", etag).statusCode() == 304) return "given again";
    }
    return Integer.toString(send("PUT", KEY, "1", "If-Match", etag).statusCode());
  }

  /** An earlier step may have left siblings, which a put without a context does not replace. */
  private HttpResponse<String> replaceSiblings(String value) throws Exception {
    send("DELETE", SIBLINGS, "");
    return ok("PUT", SIBLINGS, value);
  }

  private String context() throws Exception {
    replaceSiblings("\"unread\"");
    String code = code(send("PUT", SIBLINGS, "1", "X-Causal-Context", context));
    assertThat(ok("GET", SIBLINGS, "").body())
        .as("a context replaces only what it has seen")
        .contains("unread");
    return code;
  }

  private String fencingToken() throws Exception {
    assertThat(acquire(name + "-next")).isGreaterThan(token);
    return code(
        send(
            "POST",
            "/v1/locks/" + name + "/renew",
            "{\"fencingToken\":" + token + ",\"ttlMs\":300000}"));
  }

  private long acquire(String lock) throws Exception {
    return json(ok("PUT", "/v1/locks/" + lock, "{\"owner\":\"ann\",\"ttlMs\":300000}"))
        .path("fencingToken")
        .asLong();
  }

  private HttpResponse<String> increment() throws Exception {
    return ok("POST", RAFT + "/keys/sum/increment", "{\"by\":1}", "Idempotency-Key", name);
  }

  private String firstId(String target) throws Exception {
    try (Stream<String> lines = lines(target).body()) {
      return lines.filter(line -> line.startsWith("id: ")).findFirst().orElseThrow().substring(4);
    }
  }

  private String opening(String target, String... headers) throws Exception {
    HttpResponse<Stream<String>> answer = lines(target, headers);
    try (Stream<String> lines = answer.body()) {
      return answer.statusCode() == 200
          ? VALID
          : JSON.readTree(lines.findFirst().orElseThrow()).path("code").asText();
    }
  }

  private HttpResponse<Stream<String>> lines(String target, String... headers) throws Exception {
    return CLIENT.send(request("GET", target, "", headers), HttpResponse.BodyHandlers.ofLines());
  }

  private HttpResponse<String> ok(String method, String target, String body, String... headers)
      throws Exception {
    HttpResponse<String> answer = send(method, target, body, headers);
    assertThat(answer.statusCode())
        .as("%s %s: %s", method, target, answer.body())
        .isBetween(200, 201);
    return answer;
  }

  private HttpResponse<String> send(String method, String target, String body, String... headers)
      throws Exception {
    return CLIENT.send(
        request(method, target, body, headers), HttpResponse.BodyHandlers.ofString());
  }

  private HttpRequest request(String method, String target, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target))
            .timeout(PATIENCE)
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    return (headers.length == 0 ? request : request.headers(headers)).build();
  }

  private static String code(HttpResponse<String> answer) throws IOException {
    String code = json(answer).path("code").asText();
    return answer.statusCode() == 200 || code.equals("key_not_found") ? VALID : code;
  }

  private static String header(HttpResponse<String> answer, String name) {
    return answer.headers().firstValue(name).orElseThrow();
  }

  private static JsonNode json(HttpResponse<String> answer) throws IOException {
    return JSON.readTree(answer.body());
  }
}
