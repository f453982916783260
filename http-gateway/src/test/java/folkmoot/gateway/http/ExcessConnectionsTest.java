package folkmoot.gateway.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One request that never ends takes the only connection of the node. */
@Tag("slow")
@Tag("long")
class ExcessConnectionsTest {
  private static final String REFUSED =
      "\"code\":\"too_many_connections\",\"outcome\":\"not_applied\"";

  private final GatewayServerFixture node =
      new GatewayServerFixture(
          "server { max-connections = 1, idle-timeout = 600 s, body-timeout = 300 s }");
  private final List<Socket> sockets = new ArrayList<>();

  @BeforeEach
  void takeTheOnlyPlace() throws IOException {
    send("PUT /key/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n1");
  }

  @AfterEach
  void close() throws IOException {
    for (Socket socket : sockets) socket.close();
    node.close();
  }

  @Test
  void probesAreAnsweredAndAllOthersRefused() throws IOException {
    for (String path : List.of("/health/live", "/health/ready", "/metrics"))
      assertThat(get(path)).startsWith("HTTP/1.1 200 ").contains("Connection: close");
    assertThat(get("/key/b")).startsWith("HTTP/1.1 503 ").contains("Retry-After: 1", REFUSED);
    assertThat(node.put("/key/b", "1".repeat(500_000)).body()).contains(REFUSED);
    assertThat(
            node.raw("GET /health/live HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n1"))
        .contains(REFUSED);
    assertThat(get("/metrics")).contains("folkmoot_http_connections 1.0");
  }

  @Test
  void idleAndSlowConnectionsAreRefusedAndDoNotKeepProbesOut() throws IOException {
    List<Socket> excess = new ArrayList<>();
    for (int i = 0; i < 200; i++) excess.add(send(i % 2 == 0 ? "" : "GET /key/b HTTP/1.1\r\nHo"));
    assertThat(get("/health/live")).startsWith("HTTP/1.1 200 ");
    for (Socket socket : excess)
      assertThat(GatewayServerFixture.readAll(socket))
          .startsWith("HTTP/1.1 503 ")
          .contains(REFUSED);
  }

  @Test
  void aPlaceThatIsFreeAgainIsUsed() throws IOException {
    sockets.get(0).close();
    node.kit
        .createTestProbe()
        .awaitAssert(() -> assertThat(node.put("/key/b", "1").statusCode()).isEqualTo(200));
  }

  private String get(String path) {
    return node.raw("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
  }

  private Socket send(String bytes) throws IOException {
    Socket socket = node.open();
    sockets.add(socket);
    socket.getOutputStream().write(bytes.getBytes(US_ASCII));
    return socket;
  }
}
