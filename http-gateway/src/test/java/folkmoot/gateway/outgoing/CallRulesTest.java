package folkmoot.gateway.outgoing;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.call.CallResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rules on literals. Nothing here resolves a name or opens a connection. */
class CallRulesTest {
  private static final Instant NOW = Instant.parse("2026-12-06T08:00:00Z");
  private static final URI BASE = URI.create("https://pay.example/api");

  @ParameterizedTest
  @ValueSource(strings = {"/", "/charges", "/v1.2/a:b/", "/a%20b/%C3%A4", "/@other.example"})
  void aPathStaysBelowTheUrl(String path) {
    assertThat(PathRule.join(BASE, path)).contains(URI.create(BASE + path));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "charges",
        "@other.example",
        "http://other.example",
        "//other.example",
        "/a//b",
        "/..",
        "/a/.",
        "/a\\b",
        "/a;b",
        "/a?b",
        "/a#b",
        "/a b",
        "/a\r\n",
        "/ä",
        "/%2e",
        "/%2F",
        "/%5c",
        "/%252e",
        "/%0a",
        "/%c0%ae",
        "/%",
        "/%zz"
      })
  void otherPathsAreRefused(String path) {
    assertThat(PathRule.objection(path)).isPresent();
    assertThat(PathRule.join(BASE, path)).isEmpty();
  }

  @Test
  void aPathHasALimit() {
    assertThat(PathRule.objection("/" + "a".repeat(1023))).isEmpty();
    assertThat(PathRule.objection("/" + "a".repeat(1024))).isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, true",
    "::1, true",
    "10.0.0.1, true",
    "2001:db8::1, true",
    "169.254.0.1, false",
    "::ffff:169.254.0.1, false",
    "fe80::1, false",
    "0.0.0.0, false",
    "::, false",
    "224.0.0.1, false",
    "ff02::1, false"
  })
  void someAddressesAreNeverCalled(String literal, boolean isAllowed) throws IOException {
    assertThat(AddressRule.objection(InetAddress.getByName(literal)).isEmpty())
        .isEqualTo(isAllowed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          408 | ''                               | 0   | UNAVAILABLE
          429 | 7                                | 7   | UNAVAILABLE
          500 | -1                               | 0   | ERROR
          502 | 2.0                              | 2   | UNANSWERED
          503 | 301                              | 300 | UNAVAILABLE
          504 | 99999999999999999999             | 300 | UNANSWERED
          599 | soon                             | 0   | ERROR
          503 | Sun, 06 Dec 2026 08:00:09 GMT    | 9   | UNAVAILABLE
          503 | Sunday, 06-Dec-26 08:00:09 GMT   | 9   | UNAVAILABLE
          503 | Sun Dec  6 08:00:09 2026         | 9   | UNAVAILABLE
          503 | Sat, 05 Dec 2026 08:00:09 GMT    | 0   | UNAVAILABLE
          """)
  void aFailureHasABoundedDelay(
      int status, String retryAfter, int seconds, CallResult.Cause cause) {
    assertThat(
            AnswerRule.result(
                new AnswerReader.Answer(status, Map.of("retry-after", retryAfter), ""),
                List.of(),
                NOW))
        .isEqualTo(new CallResult.Failed(cause, "status " + status, Duration.ofSeconds(seconds)));
  }

  @ParameterizedTest
  @CsvSource({
    "402, no money, status 402: no money",
    "409, a\u001b[2Jb, status 409: a [2Jb",
    "401, who?, status 401",
    "400, got abcdefg\\/hijk, status 400",
    "400, got abcdef..., status 400",
    "400, got xyz, status 400"
  })
  void aRejectionHasNoSecretAndNoControlCharacter(int status, String body, String detail) {
    assertThat(
            AnswerRule.result(
                new AnswerReader.Answer(status, Map.of(), body),
                List.of("Bearer abcdefg/hijk", "xyz"),
                NOW))
        .isEqualTo(new CallResult.Rejected(detail, status == 409, status, Optional.empty()));
  }
}
