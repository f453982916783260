package folkmoot.gateway.http;

import static folkmoot.gateway.http.GatewayServerFixture.json;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.access.AccessTokens;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What web pages may do, by the origin that their browser names. */
@Tag("slow")
@Tag("long")
class OriginTest {
  private static final String FAULT = "{\"kind\":\"delay\",\"delayMs\":5}";
  private static final String KEYSPACE = "/v1/keyspaces/default";

  private static GatewayServerFixture open;
  private static GatewayServerFixture narrowed;
  private static GatewayServerFixture guarded;

  @BeforeAll
  static void open(@TempDir Path folder) throws IOException {
    Path access = folder.resolve("access");
    Files.writeString(access, "ops admin * " + AccessTokens.hash("ops") + "\n");
    guarded = new GatewayServerFixture("access.file = \"" + access + "\"");
    open = new GatewayServerFixture("node-hosts = \"127.0.0.1, moot_1, 10.1.2.3, fd00::1\"");
    narrowed =
        new GatewayServerFixture(
            "write-origins = \"https://ops.example, http://[FD00::5]:3000\"", "node-hosts = a");
  }

  @AfterAll
  static void close() {
    open.close();
    narrowed.close();
    guarded.close();
  }

  /** As a browser sends them: {@code origins} with bars between for several headers. */
  private static int status(
      GatewayServerFixture server, String request, String host, String origins, String body) {
    StringBuilder text = new StringBuilder(request + " HTTP/1.1\r\nConnection: close\r\n");
    if (!host.isEmpty()) text.append("Host: ").append(host).append("\r\n");
    if (server == guarded) text.append("Authorization: Bearer ops\r\n");
    if (origins != null)
      for (String origin : origins.split("\\|", -1))
        text.append("Origin: ").append(origin).append("\r\n");
    text.append("Content-Type: text/plain\r\nContent-Length: ").append(body.length());
    String response = server.raw(text.append("\r\n\r\n").append(body).toString());
    return Integer.parseInt(response.substring(9, 12));
  }

  @ParameterizedTest
  @CsvSource({
    // The nodes' own names, whatever the port.
    "localhost:4001, http://localhost:4001, 200",
    "localhost:4001, http://localhost:3000, 200",
    "localhost:4001, http://127.0.0.1:4002, 200",
    "127.0.0.1:4001, https://app.localhost, 200",
    "[::1]:4001, http://localhost, 200",
    "LOCALHOST.:4001, http://LocalHost, 200",
    "127.8.9.10, http://[0:0:0:0:0:0:0:1]:80, 200",
    "moot_1:4000, http://moot_1:4001, 200",
    "Moot_1., http://MOOT_1:4000, 200",
    "10.1.2.3:4000, http://10.1.2.3, 200",
    "[fd00::1]:4000, http://[FD00:0::1]:5, 200",
    // A port that is forwarded, and dashboards of other hosts. node-2 has joined later.
    "localhost:9999, http://localhost:9999, 200",
    "localhost:4001, http://moot_1:4000, 200",
    "10.1.2.3:4000, http://moot_1:4000, 200",
    "moot_1:4000, http://node-2:4000, 200",
    "node-2:4000, http://node-2:4000, 200",
    // Other pages.
    "localhost:4001, http://evil.example, 403",
    "localhost:4001, https://evil.example:4001, 403",
    "localhost:4001, http://localhost.evil.example, 403",
    "localhost:4001, http://127.0.0.1.evil.example, 403",
    "localhost:4001, http://127.evil.example, 403",
    "localhost:4001, http://notlocalhost, 403",
    "moot_1:4000, http://localhost:4000, 403",
    "localhost:4001, null, 403",
    "localhost:4001, '', 403",
    "localhost:4001, file://, 403",
    "localhost:4001, localhost, 403",
    "localhost:4001, http://localhost/path, 403",
    "localhost:4001, http://evil@localhost, 403",
    "localhost:4001, http://localhost:x, 403",
    "localhost:4001, http://localhost http://localhost, 403",
    "localhost:4001, http://localhost|http://localhost, 403",
    "localhost:4001, http://localhost|http://evil.example, 403",
    "localhost:4001, http://[::1, 403",
    "localhost:4001, http://[localhost], 403",
    // A name that was made to lead here: the page and the request agree, and it is no node's.
    "evil.example:4001, http://evil.example:4001, 403",
    "192.0.2.7:4001, http://192.0.2.7:4001, 403",
  })
  void withoutTokensOnlyPagesOfTheNodesAreServed(String host, String origin, int status) {
    assertThat(status(open, "GET /v1/faults", host, origin, "")).isEqualTo(status);
    assertThat(status(open, "DELETE /v1/faults", host, origin, "")).isEqualTo(status);
    assertThat(status(open, "OPTIONS /v1/faults", host, origin, "")).isEqualTo(status);
    int made = status(open, "POST /v1/faults", host, origin, FAULT);
    assertThat(made).isEqualTo(status == 200 ? 201 : status);
    String disk = "PUT /v1/cluster/nodes/node-2/disk";
    assertThat(status(open, disk, host, origin, "")).isEqualTo(status);
    assertThat(status(open, "DELETE /v1/faults/none", host, origin, ""))
        .isEqualTo(status == 200 ? 404 : status);
    assertThat(status(open, "PUT /key/any", host, origin, "1")).isEqualTo(status);
    for (String read : List.of("GET /key/any", "OPTIONS /key/any", "GET /status", "GET /metrics"))
      assertThat(status(open, read, host, origin, "")).as(read).isEqualTo(status);
  }

  @Test
  void aForeignPageChangesNothing() {
    open.put("/key/kept", "\"mine\"");
    String line = "{\"id\":1,\"method\":\"DELETE\",\"path\":\"/key/kept\"}";
    for (String request : List.of("DELETE /key/kept", "DELETE " + KEYSPACE, "POST /v1/multi"))
      assertThat(status(open, request, "localhost", "https://news.example", line)).isEqualTo(403);
    assertThat(open.send("GET", "/key/kept", "").body()).contains("mine");
  }

  /** A browser names no origin when a page reads from its own host. */
  @ParameterizedTest
  @CsvSource({
    "localhost:4001, 200",
    "127.0.0.2, 200",
    "[::1]:9999, 200",
    "node-2:4000, 200",
    "a, 200",
    "OPS.example:8001, 200",
    "news.example:4001, 403",
    "localhost.news.example, 403",
    "192.0.2.7, 403"
  })
  void aNodeOnTheLoopbackAddressAnswersOnlyToItsOwnNames(String host, int status) {
    assertThat(status(narrowed, "GET " + KEYSPACE + "/keys", host, null, "")).isEqualTo(status);
  }

  @Test
  void aDashboardWorksThroughAProxyThatIsNamed() {
    for (String request : List.of("GET /", "GET /ui/app.js", "GET /v1/faults", "GET /status"))
      assertThat(status(narrowed, request, "ops.example", "https://ops.example", ""))
          .isEqualTo(200);
    assertThat(open.raw("GET / HTTP/1.1\r\nHost: ops.example\r\nConnection: close\r\n\r\n"))
        .contains("403", "ops.example", "folkmoot.gateway.write-origins");
  }

  @Test
  void theFilesOfTheDashboardLoadSoThatItCanShowARefusal() {
    assertThat(status(open, "GET /ui/app.js", "localhost", "http://db.example", "")).isEqualTo(200);
  }

  @Test
  void withATokenEachPageAndHostMayUseTheData() {
    String page = "https://news.example";
    assertThat(status(guarded, "PUT /key/a", "db.example", page, "1")).isEqualTo(200);
    assertThat(status(guarded, "GET /key/a", "db.example", page, "")).isEqualTo(200);
    assertThat(status(guarded, "GET /v1/faults", "localhost", page, "")).isEqualTo(403);
    assertThat(status(guarded, "GET /v1/faults", "localhost", "http://node-2", "")).isEqualTo(403);
    assertThat(status(guarded, "GET /v1/faults", "node-2", "http://node-2", "")).isEqualTo(200);
  }

  @Test
  void whatNamesNoOriginIsNoPage() {
    assertThat(open.send("POST", "/v1/faults", FAULT).statusCode()).isEqualTo(201);
    assertThat(open.send("DELETE", "/v1/faults", "").statusCode()).isEqualTo(200);
    assertThat(open.send("OPTIONS", "/v1/faults", "").statusCode()).isEqualTo(200);
    assertThat(narrowed.put("/key/a", "1").statusCode()).isEqualTo(200);
  }

  @Test
  void theRefusalSaysWhatMayBeDone() {
    HttpResponse<String> refused =
        open.send("POST", "/v1/faults", FAULT, "Origin", "http://evil.example");
    assertThat(json(refused).get("code").asText()).isEqualTo("origin_not_allowed");
    assertThat(json(refused).get("error").asText())
        .contains("http://evil.example")
        .contains("folkmoot.gateway.write-origins");
    assertThat(json(refused).get("outcome").asText()).isEqualTo("not_applied");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://ops.example",
        "https://ops.example:443",
        "HTTPS://OPS.example.",
        "http://[fd00::5]:3000",
        "http://localhost:4000"
      })
  void anOriginThatIsNamedMayWriteAndOperate(String origin) {
    assertThat(status(narrowed, "POST /v1/faults", "localhost", origin, FAULT)).isEqualTo(201);
    assertThat(status(narrowed, "DELETE /v1/faults", "localhost", origin, "")).isEqualTo(200);
    assertThat(status(narrowed, "OPTIONS /v1/faults", "localhost", origin, "")).isEqualTo(200);
    assertThat(status(narrowed, "PUT /key/named", "localhost", origin, "1")).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://ops.example",
        "https://ops.example:444",
        "https://www.ops.example",
        "http://[fd00::5]",
        "null"
      })
  void anOriginThatDiffersFromANamedOneIsRefused(String origin) {
    for (String write :
        List.of(
            "PUT /key/no",
            "DELETE /key/no",
            "PUT " + KEYSPACE + "/keys/no",
            "POST " + KEYSPACE + "/batch",
            "POST " + KEYSPACE + "/keys/no/increment",
            "POST /v1/keyspaces",
            "DELETE " + KEYSPACE,
            "GET /v1/faults",
            "GET " + KEYSPACE + "/keys"))
      assertThat(status(narrowed, write, "localhost", origin, "")).as(write).isEqualTo(403);
  }

  /** A preflight asks for one method. */
  @Test
  void aPreflightIsAnsweredAsTheRequestWouldBe() {
    String[] put = {"Origin", "http://evil.example", "Access-Control-Request-Method", "PUT"};
    String[] get = {"Origin", "http://evil.example", "Access-Control-Request-Method", "GET"};
    assertThat(guarded.send("OPTIONS", "/key/a", "", put).statusCode()).isEqualTo(200);
    assertThat(guarded.send("OPTIONS", "/v1/faults", "", get).statusCode()).isEqualTo(403);
  }

  @Test
  void thePageOfAllowOriginReadsButDoesNotWriteBesideNamedOnes() {
    String page = "https://app.example";
    String[] put = {"Origin", page, "Access-Control-Request-Method", "PUT"};
    try (var server =
        new GatewayServerFixture(
            "allow-origin = \"" + page + "\"", "write-origins = \"https://ops.example\"")) {
      assertThat(status(server, "GET /status", "localhost", page, "")).isEqualTo(200);
      assertThat(status(server, "PUT /key/a", "localhost", page, "1")).isEqualTo(403);
      assertThat(server.send("OPTIONS", "/key/a", "", put).statusCode()).isEqualTo(403);
    }
  }
}
