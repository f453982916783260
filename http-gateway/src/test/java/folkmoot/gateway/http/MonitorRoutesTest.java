package folkmoot.gateway.http;

import static folkmoot.gateway.TestSettings.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(600)
class MonitorRoutesTest {
  private static final GatewayServerFixture SERVER = new GatewayServerFixture();

  @AfterAll
  static void close() {
    SERVER.close();
  }

  private static BufferedReader stream(GatewayServerFixture server, String headers)
      throws IOException {
    Socket socket = new Socket("127.0.0.1", server.port());
    socket.setSoTimeout((int) PATIENCE.toMillis());
    socket
        .getOutputStream()
        .write(
            ("GET /v1/events HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n").getBytes(UTF_8));
    return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
  }

  private static List<String> idsBeforeTheNextView(BufferedReader stream) throws IOException {
    List<String> ids = new ArrayList<>();
    for (String line = stream.readLine(); !line.equals("event: view"); line = stream.readLine())
      if (line.startsWith("id: ")) ids.add(line);
    return ids;
  }

  @Test
  void aStreamResumesAfterItsLastEventAndSendsEachOnce() throws Exception {
    SERVER.monitor.happen("first");
    SERVER.monitor.happen("text that looks like a field\n\nid: 9");
    try (BufferedReader stream = stream(SERVER, "Last-Event-ID: 1\r\n")) {
      assertThat(idsBeforeTheNextView(stream)).containsExactly("id: 2");
      SERVER.monitor.happen("third");
      SERVER.monitor.tick();
      assertThat(idsBeforeTheNextView(stream)).containsExactly("id: 3");
    }
    try (BufferedReader ofAFormerDisk = stream(SERVER, "Last-Event-ID: 77\r\n")) {
      assertThat(idsBeforeTheNextView(ofAFormerDisk)).hasSize(3);
    }
  }

  @Test
  void viewersAreLimitedAndTheirPlacesBecomeFree() throws Exception {
    try (GatewayServerFixture server = new GatewayServerFixture()) {
      for (int i = 0; i < 40; i++)
        assertThat(server.send("HEAD", "/v1/events", "").statusCode()).isEqualTo(200);
      List<BufferedReader> viewers = new ArrayList<>();
      for (int i = 0; i < 32; i++) {
        viewers.add(stream(server, ""));
        idsBeforeTheNextView(viewers.get(i));
      }
      assertThat(server.get("/v1/events").body()).contains("\"viewers\"");
      assertThat(server.get("/v1/cluster").statusCode()).isEqualTo(200);
      for (BufferedReader viewer : viewers) viewer.close();
      while (server.send("HEAD", "/v1/events", "").statusCode() == 429)
        server.monitor.tickIfAsked();
    }
  }

  @Test
  void oneComparisonOfCopiesRunsAtATime() {
    Supplier<Integer> compare = () -> SERVER.get("/v1/runbooks/consistency").statusCode();
    Executor ownThread = task -> new Thread(task).start();
    CompletableFuture<Void> resumed = SERVER.pauseTheGateway();
    CompletableFuture<Integer> one = CompletableFuture.supplyAsync(compare, ownThread);
    CompletableFuture<Integer> other = CompletableFuture.supplyAsync(compare, ownThread);
    try {
      assertThat(one.applyToEither(other, status -> status).join()).isEqualTo(429);
    } finally {
      resumed.complete(null);
    }
    assertThat(List.of(one.join(), other.join())).containsExactlyInAnyOrder(200, 429);
    assertThat(compare.get()).isEqualTo(200);
  }

  @Test
  void thePageMayConnectOnlyToTheNodes() {
    assertThat(SERVER.get("/").headers().firstValue("Content-Security-Policy").orElseThrow())
        .startsWith(
            "default-src 'self'; connect-src 'self' http://node-2:4000; frame-ancestors 'none'");
    assertThat(SERVER.get("/ui/lit-html.js").headers().firstValue("Content-Type"))
        .contains("text/javascript; charset=UTF-8");
    for (String path : List.of("/ui/", "/ui/../reference.conf", "/ui/..%2Fui%2Fapp.js"))
      assertThat(SERVER.get(path).statusCode()).as(path).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "n9", "n1,n2", "n1,"})
  void aForecastNeedsTwoSides(String cut) {
    assertThat(SERVER.get("/v1/forecast?cut=" + cut).body())
        .contains("invalid_cut", "node-1, node-2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[] | invalid_needs",
        "{\"dataType\":1} | invalid_needs",
        "{\"dataType\":\"cart\",\"untrustedNodes\":\"yes\"} | invalid_needs",
        "{\"dataType\":\"soup\"} | unknown_data_type",
        "{ | invalid_json"
      })
  void theAdvisorRefusesABadBody(String body, String code) {
    HttpResponse<String> refused = SERVER.send("POST", "/v1/advise", body);
    assertThat(refused.statusCode()).isEqualTo(400);
    assertThat(refused.body()).contains(code);
  }

  @Test
  void adviceHasTheLatencyOfItsOwnLevelOnly() {
    SERVER.get("/key/known");
    byte[] needs =
        "{\r\n \"dataType\" : \"money\" ,\r\n \"untrustedNodes\" : false\r\n}"
            .getBytes(StandardCharsets.UTF_16);
    assertThat(SERVER.send("POST", "/v1/advise", needs).body())
        .contains("\"p99Ms\":2.047", "\"measuredWrites\":null");
    assertThat(SERVER.send("POST", "/v1/advise", "{\"dataType\":\"cart\"}").body())
        .contains("\"measuredReads\":null");
  }
}
