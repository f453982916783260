package folkmoot.client.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BodyDigestTest {
  /** Nodes store these digests, and a write may be repeated after an upgrade. */
  @Test
  void spacesEscapesAndTheOrderOfFieldsDoNotCount() {
    assertThat(digest("{'a':[1,{'b':'é','c':null}],'d':true}"))
        .isEqualTo(digest(" { 'd': true, 'a': [1, {'c': null, 'b': '\\u00e9'}] }\n"))
        .contains("10fff8496f054419966ae92413e0f178");
  }

  @Test
  void otherContentHasAnotherDigest() {
    Stream<String> bodies =
        Stream.of(
            "1",
            "1.0",
            "'1'",
            "null",
            "'null'",
            "[]",
            "{}",
            "[1,2]",
            "[2,1]",
            "[12]",
            "[[1],2]",
            "[[1,2]]",
            "{'a':1,'b':2}",
            "{'a':2,'b':1}",
            "{'a':{'b':2}}",
            "{'a':{},'b':2}",
            "[{'a':1},{'b':2}]",
            "[{'b':2},{'a':1}]",
            "'\\ud800'",
            "'\\ud801'",
            "'?'");
    assertThat(bodies.map(body -> digest(body).orElseThrow())).doesNotHaveDuplicates();
  }

  @Test
  void whatIsNotOneJsonValueHasNone() {
    for (String body :
        new String[] {"", " ", "1 2", "[1", "{'a':", "{'a'", "\0", "[".repeat(100_000)})
      assertThat(digest(body)).isEmpty();
  }

  private static Optional<String> digest(String body) {
    return BodyDigest.of(body.replace('\'', '"').getBytes(UTF_8));
  }
}
