package folkmoot.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client that waits for {@code 100 Continue} sends its body only if it is needed. */
@Tag("slow")
@Tag("long")
class ExpectContinueTest {
  private static GatewayServerFixture door;

  @BeforeAll
  static void open() {
    door = new GatewayServerFixture();
  }

  @AfterAll
  static void close() {
    door.close();
  }

  private static String head(String request, int length) {
    return request
        + " HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nContent-Length: "
        + length
        + "\r\n\r\n";
  }

  @ParameterizedTest
  @CsvSource({
    "PUT /nowhere,                              10,      404",
    "PUT /key/a/b,                              10,      404",
    "POST /v1/keyspaces/other/batch,            10,      404",
    "POST /key/a,                               10,      405",
    "PUT /status,                               10,      405",
    "PUT /key/,                                 10,      400",
    "PUT /key/a?nonsense=1,                     10,      400",
    "PUT /key/a?timeout=x,                      10,      400",
    "PUT /key/a,                                1048577, 413",
    "POST /v1/keyspaces/default/batch,          1048577, 413",
    "POST /v1/keyspaces/default/keys/a/increment, 1025,  413",
    "GET /v1/keyspaces/default/watch?prefix=!too-many, 10, 429",
  })
  void aRefusalThatNeedsNoBodyComesAtOnce(String request, int length, int status) {
    String response = door.raw(head(request, length));
    assertThat(response).startsWith("HTTP/1.1 " + status + " ").contains("Connection: close");
  }

  @Test
  void aLimitIsToldAtOnce() {
    try (GatewayServerFixture limited =
        new GatewayServerFixture("client-rate = 1", "client-burst = 1")) {
      assertThat(limited.put("/key/a", "1").statusCode()).isEqualTo(200);
      assertThat(limited.raw(head("PUT /key/a", 10))).startsWith("HTTP/1.1 429 ");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "PUT /key/expected,                       7,  200",
    "PUT /key/expected,                       x,  400",
    "DELETE /key/expected,                    7,  200",
    "POST /v1/keyspaces/default/keys/expected/increment, '{}', 200",
  })
  void theBodyIsAskedForWhereItIsNeededOrTheConnectionGoesOn(
      String request, String body, int status) throws IOException {
    door.put("/key/expected", "1");
    try (Socket socket = door.open()) {
      socket.getOutputStream().write(bytes(head(request, body.length())));
      String first = new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
      assertThat(first).isEqualTo("HTTP/1.1 100");
      String next = "GET /health/live HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(bytes(body + next));
      assertThat(GatewayServerFixture.readAll(socket))
          .contains("HTTP/1.1 " + status + " ")
          .contains("\"status\":\"live\"");
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
