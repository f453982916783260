package folkmoot.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import folkmoot.gateway.access.AccessFile;
import folkmoot.protocol.access.AccessTokens;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Tests how the guard reads requests, and what it logs. {@code AccessIT} tests the rights of all
 * routes.
 */
class GuardTest {
  private static final String AUTHORIZATION = "Authorization";
  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
  private static final Logger AUDIT = (Logger) LoggerFactory.getLogger(AccessFile.AUDIT_LOGGER);
  private static final List<ILoggingEvent> LINES = new CopyOnWriteArrayList<>();
  private static final AppenderBase<ILoggingEvent> APPENDER =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent line) {
          line.prepareForDeferredProcessing();
          LINES.add(line);
        }
      };
  private static GatewayServerFixture server;

  @BeforeAll
  static void open(@TempDir Path folder) throws IOException {
    Path tokens =
        Files.write(
            folder.resolve("access"),
            List.of(
                "team admin team-*,_services " + AccessTokens.hash("t"),
                    "busy write default " + AccessTokens.hash("b"),
                "calm write default " + AccessTokens.hash("c"),
                    "old admin * " + AccessTokens.hash("o") + " 2001-01-01"));
    server =
        new GatewayServerFixture(
            "access.file = \"" + tokens + "\"", "client-rate = 1", "client-burst = 5");
    APPENDER.start();
    AUDIT.addAppender(APPENDER);
  }

  @AfterAll
  static void close() {
    AUDIT.detachAppender(APPENDER);
    server.close();
  }

  private static List<String> lines(String field, String value) {
    return LINES.stream()
        .filter(line -> value.equals(line.getMDCPropertyMap().get(field)))
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }

  @Test
  void onlyOneBearerHeaderCounts() {
    assertThat(server.get("/status", AUTHORIZATION, "bEARER  c").statusCode()).isEqualTo(200);
    for (String value :
        List.of("", "c", "Bearer", "Basic c", "Bearer C", "Bearer " + AccessTokens.hash("c")))
      assertThat(server.get("/status", AUTHORIZATION, value).statusCode()).as(value).isEqualTo(401);
    assertThat(
            server
                .get("/status", AUTHORIZATION, "Bearer c", AUTHORIZATION, "Bearer t")
                .statusCode())
        .isEqualTo(401);
    assertThat(server.get("/status", AUTHORIZATION, "Bearer c", AUTHORIZATION, "Bearer t").body())
        .contains("This request has 2");
    assertThat(server.get("/status", AUTHORIZATION, "c").body())
        .contains("does not begin with Bearer");
    assertThat(server.get("/status?access_token=c").statusCode()).isEqualTo(401);
  }

  @Test
  void aRefusalDoesNotAskForTheBody() {
    assertThat(
            server.raw(
                "PUT /key/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\nExpect: 100-continue\r\nConnection: close\r\n\r\n"))
        .startsWith("HTTP/1.1 401")
        .contains("not_applied");
    assertThat(server.put("/key/a", "1".repeat(2 << 20)).statusCode()).isEqualTo(401);
  }

  @Test
  void noSpellingOfAPathLeadsToAnotherKeyspace() {
    assertThat(
            server
                .put("/v1/keyspaces/%64efault/keys/a", "1", AUTHORIZATION, "Bearer c")
                .statusCode())
        .isEqualTo(200);
    for (String name :
        List.of("%64efault", "team-a/../default", "team-a%2F..%2Fdefault", "/default", "_services"))
      assertThat(
              server
                  .get("/v1/keyspaces/" + name + "/keys/a", AUTHORIZATION, "Bearer t")
                  .statusCode())
          .as(name)
          .isIn(403, 404);
  }

  @Test
  void theRateCountsByToken() {
    assertThat(
            IntStream.range(0, 30)
                .map(i ->
                    server
                        .put("/key/r", "1", AUTHORIZATION, "Bearer b", "X-Client-Id", "id" + i)
                        .statusCode()))
        .contains(200, 429);
    assertThat(server.put("/key/r", "1", AUTHORIZATION, "Bearer c").statusCode()).isEqualTo(200);
  }

  @Test
  void administrationAndRefusalsAreLogged() {
    String[] headers = {
      AUTHORIZATION, "Bearer t", "traceparent", "00-" + TRACE + "-00f067aa0ba902b7-01"
    };
    server.get("/status", headers);
    server.send("POST", "/v1/keyspaces", "{\"name\":\"team-a\"}", headers);
    server.send("POST", "/v1/keyspaces", "{\"name\":\"other\"}", headers);
    HttpResponse<String> last = server.put("/v1/keyspaces/a%0A%20b=c/keys/secret", "1", headers);
    assertThat(lines("traceId", TRACE))
        .containsExactly(
            "event=admin token=team address=127.0.0.1 method=POST route=/v1/keyspaces keyspace=team-a status=201 path=/v1/keyspaces",
            "event=refused token=team address=127.0.0.1 method=POST route=/v1/keyspaces keyspace=other status=403 reason=forbidden omitted=0",
            "event=refused token=team address=127.0.0.1 method=PUT route=/v1/keyspaces/{keyspace}/keys/{key} keyspace=a%0A+b%3Dc status=403 reason=forbidden omitted=0");
    assertThat(last.headers().firstValue("X-Request-Id")).contains(TRACE + "-00f067aa0ba902b7");
  }

  @Test
  void anInvalidTraceIsIgnored() {
    for (String value :
        List.of(
            "x",
            "ff-T-00f067aa0ba902b7-01",
            "00-T-0000000000000000-01",
            "00-T-00f067aa0ba902b7-01-more"))
      assertThat(
              server
                  .get("/health/live", "traceparent", value.replace("T", TRACE))
                  .headers()
                  .firstValue("X-Request-Id")
                  .orElseThrow())
          .startsWith("node-1-");
  }

  @Test
  void allRefusalsAreCountedAndSomeAreLogged() {
    long began = System.nanoTime();
    for (int i = 0; i < 60; i++)
      server.get("/status", AUTHORIZATION, "Bearer o", "X-Request-Id", "many");
    int tenths = (int) ((System.nanoTime() - began) / 100_000_000);
    assertThat(lines("requestId", "many")).hasSizeBetween(10, 11 + tenths);
    assertThat(server.get("/metrics", AUTHORIZATION, "Bearer c").body())
        .contains("folkmoot_access_refusals_total{reason=\"expired_token\"} 60");
  }
}
