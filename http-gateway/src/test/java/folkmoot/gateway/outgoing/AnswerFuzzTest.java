package folkmoot.gateway.outgoing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Fuzz target: the answer of a participant has a result, or is none. */
class AnswerFuzzTest {
  static List<byte[]> seeds() {
    return Stream.of(
            "HTTP/1.1 100 Go||HTTP/1.1 200 OK|Content-Length: 2||{}",
            "HTTP/1.1 503 Busy|Retry-After: Sun, 06 Nov 1994 08:49:44 GMT|Date: Sun Nov  6 08:49:37 1994||",
            "HTTP/1.0 429|Retry-After: 1.5|Transfer-Encoding: chunked||3;x|try|0||")
        .map(text -> text.replace("|", "\r\n").getBytes(UTF_8))
        .toList();
  }

  static boolean read(byte[] input) {
    AnswerReader reader = new AnswerReader();
    try {
      reader.read(new ByteArrayInputStream(input));
    } catch (IOException cutShort) {
      // What was read before still counts.
    }
    return reader
        .answer()
        .map(answer -> AnswerRule.result(answer, List.of("secret"), Instant.EPOCH))
        .isPresent();
  }

  @Test
  void theSeedsAreValid() {
    assertThat(seeds()).allMatch(AnswerFuzzTest::read);
  }
}
