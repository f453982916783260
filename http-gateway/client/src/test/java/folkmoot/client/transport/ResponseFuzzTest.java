package folkmoot.client.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fuzz target: bytes give the same responses or the same error, however they are split. */
class ResponseFuzzTest {
  static List<byte[]> seeds() {
    return Stream.of(
            "HTTP/1.1 103 Hints~Link: a,~ b~~HTTP/1.1 200 OK~X-Served-By: n~Content-Length: 16, 16~~{\"key\":\"\\u0061\"}",
            "HTTP/1.1 429~Retry-After: 3~Transfer-Encoding: chunked~~0000000000000001;x=y~{~1~}~0~T: t~~",
            "HTTP/1.1 304 Same~Connection: TE, close~Content-Length: 9~~",
            "HTTP/1.0 503 Busy\nRetry-After: Sun, 06 Nov 1994 08:49:37 GMT\n\nlater")
        .map(ResponseFuzzTest::bytes)
        .toList();
  }

  private static byte[] bytes(String wire) {
    return wire.replace("~", "\r\n").getBytes(StandardCharsets.UTF_8);
  }

  static boolean read(byte[] input) {
    Object whole = result(new ByteArrayInputStream(input));
    InputStream trickle =
        new ByteArrayInputStream(input) {
          @Override
          public synchronized int read(byte[] into, int offset, int length) {
            return super.read(into, offset, Math.min(length, 1 + input.length / 64));
          }
        };
    assertThat(result(trickle)).isEqualTo(whole);
    return whole instanceof List;
  }

  private static Object result(InputStream in) {
    ResponseReader reader = new ResponseReader(in);
    try {
      ResponseReader.Head head = reader.readHead("GET");
      Response response =
          new Response(
              head.status(), head.headers(), new String(reader.readBody(), StandardCharsets.UTF_8));
      assertThat(RetryAfter.of(response.header("Retry-After")).isNegative()).isFalse();
      return List.of(response, AnswerCheck.problem("GET", "/key/a", response));
    } catch (IOException malformed) {
      return malformed.toString();
    }
  }

  @Test
  void theSeedsAreValid() {
    assertThat(seeds()).allMatch(ResponseFuzzTest::read);
  }

  @Test
  void changedSeedsAreReadOrRefused() {
    Random random = new Random(1);
    for (byte[] seed : seeds()) {
      for (int round = 0; round < 1000; round++) {
        byte[] changed = Arrays.copyOf(seed, seed.length - random.nextInt(2));
        for (int change = random.nextInt(3); change >= 0; change--)
          changed[random.nextInt(changed.length)] =
              random.nextBoolean() ? seed[random.nextInt(seed.length)] : (byte) random.nextInt();
        read(changed);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET  | true  | HTTP/1.1 204 None~~
          HEAD | true  | HTTP/1.1 200 OK~Content-Length: 2~~
          GET  | false | HTTP/1.1 200 OK~Content-Length: 0~~HTTP/1.1 408 Late~~
          GET  | false | HTTP/1.1 200 OK~Connection: TE~Connection: a, Close~Content-Length: 0~~
          GET  | false | HTTP/1.1 200 OK~Content-Length: 5~Transfer-Encoding: chunked~~0~~
          GET  | false | HTTP/1.0 200 OK~Content-Length: 0~~
          """)
  void aConnectionServesAgainOnlyWithoutDoubt(String method, boolean isReusable, String wire)
      throws IOException {
    ResponseReader reader = new ResponseReader(new ByteArrayInputStream(bytes(wire)));
    reader.readHead(method);
    assertThat(reader.readBody()).isEmpty();
    assertThat(reader.isReusable()).isEqualTo(isReusable);
  }
}
