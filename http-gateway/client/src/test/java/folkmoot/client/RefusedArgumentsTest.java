package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A refusal names the part of an argument that is wrong, and repeats no secret. */
class RefusedArgumentsTest {
  @ParameterizedTest
  @CsvSource({
    "localhost:4001,                does not begin with http:// or https://",
    "http://:4001,                  it has no host",
    "http://node$1:4001,            its host",
    "http://node_1:70000,           its port",
    "http://a:70000,                its port",
    "'http://a:1,http://b:1',       several URLs",
    "http://a:1?token=hidden,       it has a query",
    "http://a:1#top,                it has a fragment",
    "http://a:1/b c,                character 13",
    "http://me:hidden%@a:1,         user name or password",
    "http://me:hidden/x@a:1,        user name or password"
  })
  void aUrl(String url, String words) {
    assertThatThrownBy(() -> HttpNodes.parseUrl(url))
        .hasMessageContaining(words)
        .hasMessageNotContaining("hidden");
  }

  @ParameterizedTest
  @CsvSource({
    "status, must begin with /",
    "/a b, character 3",
    "/a#b, character 3",
    "/a%z, character 3"
  })
  void aPath(String path, String words) {
    assertThatThrownBy(() -> Call.any("GET", path, "")).hasMessageContaining(words);
  }

  @Test
  void aTokenAndAHeader() {
    assertThatThrownBy(() -> Credentials.checkedToken("Bearer hidden"))
        .hasMessageContaining("character 7")
        .hasMessageNotContaining("hidden");
    assertThatThrownBy(() -> Text.header("X-Session-Token", "a b"))
        .hasMessageContaining("character 2");
  }
}
