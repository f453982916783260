package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builders and filters name each value that they do not use. */
class GivenValuesTest {
  private static final String URL = "http://127.0.0.1:1";

  @Test
  void aFilterRefusesASecondValueOfOneKind() {
    EventFilter first = EventFilter.ALL.partition(0).slices(0, 9).prefix("a").types("a").tag("a");

    assertRefused(first, filter -> filter.partition(1), "partition");
    assertRefused(first, filter -> filter.slices(10, 19), "slices");
    assertRefused(first, filter -> filter.prefix("b"), "prefix");
    assertRefused(first, filter -> filter.types("b"), "types");
    assertRefused(first, filter -> filter.tag("b"), "tag");
    assertThat(first.tag("a").addTo("/")).isEqualTo(first.addTo("/"));
  }

  private static void assertRefused(
      EventFilter first, UnaryOperator<EventFilter> second, String name) {
    assertThatThrownBy(() -> second.apply(first).addTo("/")).hasMessageContaining(name);
  }

  @Test
  void credentialsThatWouldNotBeUsedAreRefused(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("token"), "hidden");

    assertThatThrownBy(FolkmootClient.builder(URL).token("hidden").tokenFile(file)::build)
        .hasMessageContaining("token and tokenFile");
    assertThatThrownBy(FolkmootClient.builder(URL).tokenFile(file).token("hidden")::build)
        .hasMessageContaining("token and tokenFile");
    assertThatThrownBy(() -> FolkmootClient.builder("http://ann:hidden@127.0.0.1:1"))
        .hasMessageContaining("password")
        .hasMessageNotContaining("hidden");
    assertThatThrownBy(FolkmootClient.builder(URL).ca(file)::build)
        .hasMessageContaining("no URL begins with https://");
    FolkmootClient.builder(URL).token("").tokenFile(file).build().close();
  }
}
