package folkmoot.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bodies whose size is not known before they have been sent (RFC 9112 §7.1). */
@Tag("slow")
@Tag("long")
class ChunkedBodyTest {
  private static final int MIB = 1 << 20;

  private static GatewayServerFixture door;

  @BeforeAll
  static void open() {
    door = new GatewayServerFixture();
  }

  @AfterAll
  static void close() {
    door.close();
  }

  private static String put(String chunks) {
    return door.raw(
        "PUT /key/chunked HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n\r\n"
            + chunks);
  }

  private static String chunk(String bytes) {
    return String.format(Locale.ROOT, "%x\r\n%s\r\n", bytes.length(), bytes);
  }

  @Test
  void aValueOfTheLargestSizeMayBeOneChunk() {
    String value = "\"" + "x".repeat(MIB - 2) + "\"";
    assertThat(put(chunk(value) + "0\r\n\r\n")).startsWith("HTTP/1.1 200 ");
  }

  @Test
  void aLargerChunkIsTooLarge() {
    String value = "\"" + "x".repeat(3 * MIB) + "\"";
    assertThat(put(chunk(value) + "0\r\n\r\n")).startsWith("HTTP/1.1 413 ").contains("too_large");
  }

  @ParameterizedTest
  @ValueSource(strings = {"100001", "7fffffff", "80000000", "ffffffffff"})
  void soIsOneThatOnlySaysThatItIsLarge(String size) {
    assertThat(put(size + "\r\n1")).startsWith("HTTP/1.1 413 ").contains("too_large");
  }

  @Test
  void extensionsAndTrailersAreIgnored() {
    String chunks = "1;name=value\r\n1\r\n1;q=\"a b\"\r\n2\r\n0;last\r\nX-Checksum: 1\r\n\r\n";
    assertThat(put(chunks)).startsWith("HTTP/1.1 200 ").contains("\"value\":12");
  }

  @Test
  void thousandsOfTinyChunksAreOneValue() {
    String digits = "1".repeat(50_000);
    String response = put(chunk("\"") + chunk("1").repeat(50_000) + chunk("\"") + "0\r\n\r\n");
    assertThat(response).startsWith("HTTP/1.1 200 ").contains(digits);
  }
}
