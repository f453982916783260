package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** In a locale that has digits of its own, what a node writes for machines has the usual ones. */
@Tag("long")
class LocaleIT {
  private static final Map<String, String> ALONE = Map.of("PEERS", "", "LOG_FORMAT", "json");

  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.forNodes(1, "-Duser.language=fa", "-Duser.country=IR");

  @Test
  void aNodeServesAndStartsAgain() throws IOException {
    RawNode node = new RawNode(ground, 1);
    start(node);
    assertThat(Http.put(node.port(), "/key/a", "1234567").ok()).isTrue();
    assertThat(Http.get(node.port(), "/metrics").text()).matches("\\p{ASCII}+");
    node.askToStop();
    assertThat(node.exitCode()).as(node.log()).isZero();

    start(node);
    HttpAnswer read = Http.get(node.port(), "/key/a");
    assertThat(read.text()).contains("1234567").matches("\\p{ASCII}+");
    assertThat(node.log()).matches("\\p{ASCII}+");
    assertThat(files(node.data())).allMatch(name -> name.matches("\\p{ASCII}+"));
  }

  private static void start(RawNode node) {
    node.start(ALONE);
    Poll.until(node::log, node::isReady);
  }

  private static List<String> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.map(Path::toString).toList();
    }
  }
}
