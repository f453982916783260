package folkmoot.gateway.http;

import static folkmoot.gateway.TestSettings.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bytes that no client library sends: each gets a 4xx or is cut off, and the node lives on. */
@Tag("slow")
@Tag("long")
class HostileTest {
  private static GatewayServerFixture door;

  /** It waits only briefly for the rest of a request. */
  private static GatewayServerFixture impatient;

  @BeforeAll
  static void open() {
    door =
        new GatewayServerFixture(
            "server { body-timeout = 3 minutes, idle-timeout = 1 h }",
            "server.max-discarded-bytes = 2 MiB",
            "server.max-connections = 20");
    impatient = new GatewayServerFixture("server { body-timeout = 700 ms, idle-timeout = 1 h }");
  }

  @AfterAll
  static void close() {
    door.close();
    impatient.close();
  }

  @AfterEach
  void theNodeLivesOn() {
    assertThat(impatient.get("/health/live").statusCode()).isEqualTo(200);
    assertThat(door.get("/health/live").statusCode()).isEqualTo(200);
  }

  private static void isOurs(String response, int status, String code) {
    assertThat(response).startsWith("HTTP/1.1 " + status + " ");
    assertThat(response)
        .contains("Access-Control-Allow-Origin: *")
        .contains("X-Request-Id: ")
        .contains("Content-Type: application/json")
        .contains("\"code\":\"" + code + "\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "GET /key/%zz HTTP/1.1\\r\\nHost: localhost\\r\\n\\r\\n           | 400 | bad_percent_escape",
        "GET /key/%4 HTTP/1.1\\r\\nHost: localhost\\r\\n\\r\\n            | 400 | bad_percent_escape",
        "GET /key/% HTTP/1.1\\r\\nHost: localhost\\r\\n\\r\\n             | 400 | bad_percent_escape",
        "GET /key/a?w=%q HTTP/1.1\\r\\nHost: localhost\\r\\n\\r\\n        | 400 | bad_percent_escape",
        "GET /key/a b HTTP/1.1\\r\\nHost: localhost\\r\\n\\r\\n           | 505 | http_version_not_supported",
        "FROB /key/a HTTP/1.1\\r\\nHost: localhost\\r\\nConnection: close\\r\\n\\r\\n | 405 | method_not_allowed",
        "GET /key/a HTTP/1.1\\r\\n\\r\\n                          | 400 | bad_request",
        "GET /key/a HTTP/9.9\\r\\nHost: localhost\\r\\n\\r\\n             | 505 | http_version_not_supported",
        "GET /key/a HTTP/1.1\\r\\nHost: localhost\\r\\nBad Header\\r\\n\\r\\n | 400 | bad_request",
        "PUT /key/a HTTP/1.1\\r\\nHost: localhost\\r\\nContent-Length: -1\\r\\n\\r\\n | 400 | bad_request",
        "PUT /key/a HTTP/1.1\\r\\nHost: localhost\\r\\nContent-Length: 1\\r\\nTransfer-Encoding: chunked\\r\\n\\r\\n0\\r\\n\\r\\n | 400 | bad_request",
        "HEAD /key/a HTTP/1.1\\r\\nHost: localhost\\r\\nContent-Length: 1\\r\\n\\r\\n1 | 400 | bad_request",
        "PUT /key/a HTTP/1.1\\r\\nHost: localhost\\r\\nTransfer-Encoding: chunked\\r\\n\\r\\nzz\\r\\n | 400 | broken_body",
        "PUT /key/a HTTP/1.1\\r\\nHost: localhost\\r\\nContent-Length: 1 2\\r\\n\\r\\n123456789012 | 400 | bad_request",
        "PUT /key/a HTTP/1.1\\r\\nHost: localhost\\r\\nTransfer-Encoding: chunked\\r\\n\\r\\n1 0\\r\\n1234567890123456\\r\\n0\\r\\n\\r\\n | 400 | broken_body",
      })
  void whatTheParserRefusesIsAnsweredInOurWords(String request, int status, String code) {
    isOurs(door.raw(request.replace("\\r", "\r").replace("\\n", "\n")), status, code);
  }

  @Test
  void bytesThatAreNoHttpAtAllAreRefused() {
    assertThat(
            door.raw(
                "\u0016\u0003\u0001\u0002\u0000\u0001\u0000\u0001\u00fc\u0003\u0003 hello hello\r\n\r\n"))
        .startsWith("HTTP/1.1 400 ");
  }

  @Test
  void aHeaderFloodIsRefused() {
    StringBuilder many = new StringBuilder("GET /key/a HTTP/1.1\r\nHost: localhost\r\n");
    for (int i = 0; i < 200; i++) many.append("X-Flood-").append(i).append(": y\r\n");
    String response = door.raw(many.append("\r\n").toString());
    assertThat(response).startsWith("HTTP/1.1 4").contains("Access-Control-Allow-Origin: *");
    String large =
        "GET /key/a HTTP/1.1\r\nHost: localhost\r\nX-Large: " + "y".repeat(100_000) + "\r\n\r\n";
    isOurs(door.raw(large), 431, "headers_too_large");
  }

  @Test
  void aTargetThatIsTooLongIsRefused() {
    String request = "GET /key/" + "k".repeat(20_000) + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
    isOurs(door.raw(request), 414, "uri_too_long");
  }

  @Test
  void halfAHeadThenSilenceIsA400() {
    isOurs(impatient.raw("GET /key/a HTTP/1.1\r\nHost: localhost\r\nX-Half"), 400, "bad_request");
  }

  @Test
  void aHeadInDribletsIsCutOffInTime() throws IOException {
    try (Socket socket = impatient.open()) {
      OutputStream out = socket.getOutputStream();
      out.write(
          "GET /key/a HTTP/1.1\r\nHost: localhost\r\nX-Long: ".getBytes(StandardCharsets.US_ASCII));
      sendUntilAnswered(socket, "y");
      isOurs(GatewayServerFixture.readAll(socket), 400, "bad_request");
    }
  }

  /** On a connection that has served a request, too. */
  @Test
  void aLaterHeadInDribletsIsCutOffInTime() throws IOException {
    try (Socket socket = impatient.open()) {
      OutputStream out = socket.getOutputStream();
      out.write(
          "GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n"
              .getBytes(StandardCharsets.US_ASCII));
      while (socket.getInputStream().read() != '}') continue;
      out.write("GET /".getBytes(StandardCharsets.US_ASCII));
      sendUntilAnswered(socket, "y");
      isOurs(GatewayServerFixture.readAll(socket), 400, "bad_request");
    }
  }

  @Test
  void halfABodyThenSilenceIsA408() {
    String request = "PUT /key/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n\r\n{\"a\":";
    isOurs(impatient.raw(request), 408, "request_timeout");
  }

  @Test
  void aBodyInDribletsIsCutOffInTime() throws IOException {
    try (Socket socket = impatient.open()) {
      String head = "PUT /key/a HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n";
      socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
      sendUntilAnswered(socket, "1\r\n1\r\n");
      isOurs(GatewayServerFixture.readAll(socket), 408, "request_timeout");
    }
  }

  private static void sendUntilAnswered(Socket socket, String piece) throws IOException {
    long begun = System.nanoTime();
    while (socket.getInputStream().available() == 0) {
      assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(PATIENCE);
      socket.getOutputStream().write(piece.getBytes(StandardCharsets.US_ASCII));
      LockSupport.parkNanos(50_000_000);
    }
  }

  @Test
  void aChunkedBodyWithoutEndIsA413() throws IOException {
    try (Socket socket = door.open()) {
      StringBuilder request =
          new StringBuilder(
              "PUT /key/a HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n");
      String chunk = "10000\r\n" + "x".repeat(0x10000) + "\r\n";
      for (int i = 0; i < 33; i++) request.append(chunk);
      socket.getOutputStream().write(request.toString().getBytes(StandardCharsets.US_ASCII));
      isOurs(GatewayServerFixture.readAll(socket), 413, "too_large");
    }
  }

  @Test
  void aHugeDeclaredLengthIsA413AtOnce() {
    String request =
        "PUT /key/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 99999999999\r\n\r\n{\"a\":1}";
    isOurs(door.raw(request), 413, "too_large");
  }

  /** As most client libraries do. */
  @Test
  void aClientThatSendsAllBeforeItReadsSeesTheRefusal() throws IOException {
    try (Socket socket = door.open()) {
      int length = 8 << 20;
      String head =
          "PUT /key/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + length + "\r\n\r\n";
      socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
      socket.getOutputStream().write(new byte[length]);
      isOurs(GatewayServerFixture.readAll(socket), 413, "too_large");
    }
  }

  @Test
  void idleConnectionsBeyondTheLimitDoNotLockOthersOutForEver() throws IOException {
    List<Socket> idle = new ArrayList<>();
    for (int i = 0; i < 25; i++) idle.add(door.open());
    assertThat(door.get("/health/live").statusCode()).isEqualTo(200);
    for (Socket socket : idle) socket.close();
  }

  @Test
  void anAbsoluteTargetAndAnAsteriskAreUnderstood() {
    String absolute =
        "GET http://localhost/health/live HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    assertThat(door.raw(absolute)).startsWith("HTTP/1.1 200 ");
    String asterisk = "OPTIONS * HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    assertThat(door.raw(asterisk))
        .startsWith("HTTP/1.1 200 ")
        .contains("Access-Control-Allow-Methods");
  }

  @Test
  void aClientThatWaitsFor100GetsIt() throws IOException {
    try (Socket socket = door.open()) {
      String head =
          "PUT /key/expect HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nExpect: 100-continue\r\n"
              + "Content-Length: 1\r\n\r\n";
      socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
      byte[] start = socket.getInputStream().readNBytes(12);
      assertThat(new String(start, StandardCharsets.US_ASCII)).isEqualTo("HTTP/1.1 100");
      socket.getOutputStream().write('7');
      assertThat(GatewayServerFixture.readAll(socket))
          .contains("HTTP/1.1 200 ")
          .contains("\"value\":7");
    }
  }
}
