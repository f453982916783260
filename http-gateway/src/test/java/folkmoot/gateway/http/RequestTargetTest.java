package folkmoot.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The request line alone says what a request is about. */
class RequestTargetTest {
  private static GatewayServerFixture door;

  @BeforeAll
  static void open() {
    door = new GatewayServerFixture("client-rate = 1, client-burst = 1000");
    door.put("/key/target", "1");
  }

  @AfterAll
  static void close() {
    door.close();
  }

  /** Names of headers that Pekko HTTP makes itself, and names by which other servers override. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Raw-Request-URI",
        "raw-request-uri",
        "X-Original-URL",
        "X-Rewrite-URL",
        "Timeout-Access",
        "Remote-Address",
        "Tls-Session-Info"
      })
  void noHeaderChangesTheTarget(String name) {
    HttpResponse<String> live = door.get("/health/live", name, "/key/target");
    assertThat(live.body()).isEqualTo("{\"status\":\"live\"}");
    HttpResponse<String> refused = door.send("DELETE", "/health/live", "", name, "/key/target");
    assertThat(refused.statusCode()).isEqualTo(405);
    // A request for a WebSocket gets one more header from Pekko HTTP.
    String upgrade =
        "GET /health/live HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade, close\r\nUpgrade: websocket\r\n"
            + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"
            + name
            + ": /key/target\r\n\r\n";
    assertThat(door.raw(upgrade)).contains("{\"status\":\"live\"}");
    assertThat(door.get("/key/target").statusCode()).as("still there").isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"X-HTTP-Method-Override", "X-HTTP-Method", "X-Method-Override"})
  void noHeaderChangesTheMethod(String name) {
    assertThat(door.send("POST", "/key/target", "", name, "DELETE").statusCode()).isEqualTo(405);
    assertThat(door.get("/key/target", name, "DELETE").statusCode()).isEqualTo(200);
    assertThat(door.get("/key/target").statusCode()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({
    "http://localhost/key/target, 200",
    "HTTP://LOCALHOST/key/target, 200",
    "http://localhost/key/target?consistency=strong, 200",
    "http://localhost/key/target?consistency=/key/target, 400",
    "http://other/key/target, 400",
    "//key/target, 404",
    "//x/key/target, 404",
    "/nowhere?x=http://localhost/key/target, 404",
    "/nowhere#/key/target, 400",
    "/key/./target, 404",
    "/./key/target, 404",
    "*, 404"
  })
  void everyFormOfATargetHasOneMeaning(String target, int status) {
    String request = "GET " + target + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    assertThat(door.raw(request)).startsWith("HTTP/1.1 " + status + " ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://localhost",
        "http://localhost?a=/key/target",
        "http://localhost?a=b://c/key/target",
        "/?/key/target"
      })
  void aQueryDoesNotLeadAwayFromTheDashboard(String target) {
    assertThat(
            door.raw("GET " + target + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"))
        .contains("<title>Folkmoot</title>");
  }

  @Test
  void twoHostsAreRefused() {
    String request =
        "GET /key/target HTTP/1.1\r\nHost: localhost\r\nHost: y\r\nConnection: close\r\n\r\n";
    assertThat(door.raw(request)).startsWith("HTTP/1.1 400 ");
  }
}
