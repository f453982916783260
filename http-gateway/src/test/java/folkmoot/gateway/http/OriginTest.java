package folkmoot.gateway.http;

import static folkmoot.gateway.http.GatewayServerFixture.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

  @BeforeAll
  static void open() {
    open = new GatewayServerFixture("node-hosts = \"127.0.0.1, moot_1, 10.1.2.3, fd00::1\"");
    narrowed =
        new GatewayServerFixture(
            "write-origins = \"https://ops.example, http://[FD00::5]:3000\"", "node-hosts = a");
  }

  @AfterAll
  static void close() {
    open.close();
    narrowed.close();
  }

  /** As a browser sends them: {@code origins} with bars between for several headers. */
  private static int status(
      GatewayServerFixture server, String request, String host, String origins, String body) {
    StringBuilder text = new StringBuilder(request + " HTTP/1.1\r\nConnection: close\r\n");
    if (!host.isEmpty()) text.append("Host: ").append(host).append("\r\n");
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
    // Other pages.
    "localhost:4001, http://evil.example, 403",
    "localhost:4001, https://evil.example:4001, 403",
    "localhost:4001, http://localhost.evil.example, 403",
    "localhost:4001, http://127.0.0.1.evil.example, 403",
    "localhost:4001, http://127.evil.example, 403",
    "localhost:4001, http://notlocalhost, 403",
    "localhost:4001, http://moot_1:4000, 403",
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
  void onlyPagesOfTheNodesOperateTheCluster(String host, String origin, int status) {
    assertThat(status(open, "GET /v1/faults", host, origin, "")).isEqualTo(status);
    assertThat(status(open, "DELETE /v1/faults", host, origin, "")).isEqualTo(status);
    assertThat(status(open, "OPTIONS /v1/faults", host, origin, "")).isEqualTo(status);
    int made = status(open, "POST /v1/faults", host, origin, FAULT);
    assertThat(made).isEqualTo(status == 200 ? 201 : status);
    String disk = "PUT /v1/cluster/nodes/node-2/disk";
    assertThat(status(open, disk, host, origin, "")).isEqualTo(status);
    assertThat(status(open, "DELETE /v1/faults/none", host, origin, ""))
        .isEqualTo(status == 200 ? 404 : status);
    assertThat(status(open, "PUT /key/any", host, origin, "1")).isEqualTo(200);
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
  void oncePagesAreNamedNoOtherWrites(String origin) {
    for (String write :
        List.of(
            "PUT /key/no",
            "DELETE /key/no",
            "PUT " + KEYSPACE + "/keys/no",
            "POST " + KEYSPACE + "/batch",
            "POST " + KEYSPACE + "/keys/no/increment",
            "POST /v1/keyspaces",
            "DELETE " + KEYSPACE,
            "GET /v1/faults"))
      assertThat(status(narrowed, write, "localhost", origin, "")).as(write).isEqualTo(403);
    for (String read : List.of("GET /status", "GET " + KEYSPACE + "/keys", "GET /v1/keyspaces"))
      assertThat(status(narrowed, read, "localhost", origin, "")).as(read).isEqualTo(200);
  }

  /** A preflight asks for one method. */
  @Test
  void aPreflightIsAnsweredAsTheRequestWouldBe() {
    String[] put = {"Origin", "http://evil.example", "Access-Control-Request-Method", "PUT"};
    String[] get = {"Origin", "http://evil.example", "Access-Control-Request-Method", "GET"};
    assertThat(narrowed.send("OPTIONS", "/key/a", "", put).statusCode()).isEqualTo(403);
    assertThat(narrowed.send("OPTIONS", "/key/a", "", get).statusCode()).isEqualTo(200);
    assertThat(open.send("OPTIONS", "/key/a", "", put).statusCode()).isEqualTo(200);
    assertThat(open.send("OPTIONS", "/v1/faults", "", get).statusCode()).isEqualTo(403);
  }
}
