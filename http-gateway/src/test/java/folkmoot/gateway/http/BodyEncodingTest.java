package folkmoot.gateway.http;

import static folkmoot.gateway.http.GatewayServerFixture.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The encodings in which programs send JSON, and those that are refused. */
class BodyEncodingTest {
  private static final String KEYSPACE = "/v1/keyspaces/default";

  private static GatewayServerFixture door;

  @BeforeAll
  static void open() {
    door = new GatewayServerFixture("max-value-bytes = 1000");
  }

  @AfterAll
  static void close() {
    door.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void utf8AndMarkedUtf16AreTakenOnEveryRoute(String name) {
    Charset charset = Charset.forName(name);
    for (String mark : name.equals("UTF-8") ? List.of("", "\uFEFF") : List.of("\uFEFF")) {
      byte[] value = (mark + "{\"ä\": \"€😀\"}").getBytes(charset);
      HttpResponse<String> put = door.send("PUT", "/key/encoded", value);
      assertThat(put.statusCode()).as(put.body()).isEqualTo(200);
      assertThat(door.get("/key/encoded").body()).contains("\"value\":{\"ä\": \"€😀\"},");
      is(200, KEYSPACE + "/batch", mark + "{\"updates\":{\"ä\":1}}", charset);
      is(200, KEYSPACE + "/txn", mark + "{\"then\":[{\"get\":{\"key\":\"ä\"}}]}", charset);
      is(200, KEYSPACE + "/keys/count/increment", mark + "{\"by\":2}", charset);
      door.send("DELETE", "/v1/faults", "");
      is(201, "/v1/faults", mark + "{\"kind\":\"delay\",\"delayMs\":5}", charset);
      is(409, "/v1/keyspaces", mark + "{\"name\":\"default\"}", charset);
    }
  }

  private static void is(int status, String path, String body, Charset charset) {
    HttpResponse<String> response = door.send("POST", path, body.getBytes(charset));
    assertThat(response.statusCode()).as(path + ": " + response.body()).isEqualTo(status);
  }

  /** JSON has no such parameter (RFC 8259 §11): the bytes tell which Unicode encoding it is. */
  @ParameterizedTest
  @CsvSource({
    "application/json; charset=utf-8, UTF-8",
    "application/json;charset=UTF8, UTF-8",
    "text/plain;charset=UTF-8, UTF-8",
    "application/x-www-form-urlencoded, UTF-8",
    "nonsense, UTF-8",
    "application/json; charset=utf-16, UTF-16",
    "application/json; charset=utf-16, UTF-8",
    "application/json; charset=\"UTF-16LE\", x-UTF-16LE-BOM"
  })
  void aContentTypeThatNamesUnicodeOrNoneChangesNothing(String type, String encoding) {
    byte[] body = "\"ä\"".getBytes(Charset.forName(encoding));
    assertThat(door.send("PUT", "/key/typed", body, "Content-Type", type).statusCode())
        .isEqualTo(200);
    assertThat(json(door.get("/key/typed")).get("value").asText()).isEqualTo("ä");
  }

  /** "é" in UTF-8 is "Ã©" in ISO-8859-1: whichever is meant, the other would be stored. */
  @ParameterizedTest
  @CsvSource({
    "application/json; charset=ISO-8859-1, ISO-8859-1",
    "application/json; charset=ISO-8859-1, UTF-8",
    "text/plain; charset=windows-1252, UTF-8",
    "application/json; charset=us-ascii, UTF-8",
    "text/json; charset=Shift_JIS, UTF-8",
    "application/json; charset=nonsense, UTF-8"
  })
  void anotherCharsetIsRefusedUnlessItMakesNoDifference(String type, String encoding) {
    assertThat(door.put("/key/plain", "\"a\"", "Content-Type", type).statusCode()).isEqualTo(200);
    byte[] body = "\"é\"".getBytes(Charset.forName(encoding));
    HttpResponse<String> refused = door.send("PUT", "/key/other", body, "Content-Type", type);
    assertThat(refused.statusCode()).isEqualTo(415);
    assertThat(json(refused).get("code").asText()).isEqualTo("unsupported_charset");
    assertThat(json(refused).get("outcome").asText()).isEqualTo("not_applied");
    assertThat(door.get("/key/other").statusCode()).isEqualTo(404);
  }

  /** Python and others write a whole number that they hold as a float so. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "/keys/count/increment | {\"by\":2.0}                                                | 200",
        "/keys/count/increment | {\"by\":2.5}                                                | 400",
        "/keys/count/increment | {\"by\":1e999999999}                                        | 400",
        "/txn | {\"compare\":[{\"key\":\"no\",\"version\":0.0}],\"then\":[{\"get\":{\"key\":\"no\"}}]} | 200",
        "/txn | {\"compare\":[{\"key\":\"no\",\"version\":-1}],\"then\":[{\"get\":{\"key\":\"no\"}}]}  | 400",
        "     | {\"name\":\"default\",\"replicas\":3.0,\"partitions\":1e0,\"w\":2.0}        | 409",
        "     | {\"name\":\"default\",\"replicas\":2.5}                                     | 400",
        "     | {\"name\":\"default\",\"w\":2.5}                                            | 400",
      })
  void aWholeNumberIsOneHoweverItIsWritten(String route, String body, int status) {
    String path = route == null ? "/v1/keyspaces" : KEYSPACE + route;
    HttpResponse<String> response = door.send("POST", path, body);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISO-8859-1", "UTF-16LE", "UTF-16BE", "UTF-32", "X-UTF-32LE-BOM"})
  void anotherEncodingIsRefusedWithItsCause(Charset charset) {
    HttpResponse<String> refused = door.send("PUT", "/key/other", "\"ä\"".getBytes(charset));
    assertThat(refused.statusCode()).isEqualTo(400);
    assertThat(json(refused).get("detail").asText()).contains("UTF-8");
  }

  @Test
  void halfACharacterOfUtf16IsRefused() {
    byte[] half = {-1, -2, '"', 0, 0, (byte) 0xd8, '"', 0};
    byte[] odd = {-1, -2, '"', 0, 'a', 0, '"', 0, ' '};
    for (byte[] body : new byte[][] {half, odd})
      assertThat(door.send("PUT", "/key/other", body).statusCode()).isEqualTo(400);
  }

  @Test
  void theLimitHoldsForTheValueAsItIsStored() {
    byte[] fits = ("\"" + "x".repeat(900) + "\"").getBytes(StandardCharsets.UTF_16);
    assertThat(door.send("PUT", "/key/wide", fits).statusCode()).isEqualTo(200);
    byte[] grows = ("\"" + "€".repeat(400) + "\"").getBytes(StandardCharsets.UTF_16);
    assertThat(door.send("PUT", "/key/wide", grows).statusCode()).isEqualTo(413);
  }

  @ParameterizedTest
  @ValueSource(strings = {"gzip", "deflate", "br", "GZIP", "identity, gzip", "nonsense", "gz ip"})
  void aCompressedBodyIsRefusedByName(String encoding) throws IOException {
    HttpResponse<String> refused =
        door.send("PUT", "/key/packed", gzip("[1]"), "Content-Encoding", encoding);
    assertThat(refused.statusCode()).isEqualTo(415);
    assertThat(refused.headers().firstValue("Accept-Encoding")).contains("identity");
    assertThat(json(refused).get("code").asText()).isEqualTo("unsupported_encoding");
    assertThat(json(refused).get("outcome").asText()).isEqualTo("not_applied");
  }

  @Test
  void aBodyThatIsNotCompressedMaySaySo() throws IOException {
    for (String none : new String[] {"identity", "Identity", ""})
      assertThat(door.put("/key/plain", "1", "Content-Encoding", none).statusCode()).isEqualTo(200);
    assertThat(door.get("/key/plain", "Content-Encoding", "gzip").statusCode()).isEqualTo(200);
    HttpResponse<String> unnamed = door.send("PUT", "/key/packed", gzip("[1]"));
    assertThat(unnamed.statusCode()).isEqualTo(400);
    assertThat(json(unnamed).get("detail").asText()).startsWith("text in UTF-8");
  }

  private static byte[] gzip(String text) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
    return packed.toByteArray();
  }
}
