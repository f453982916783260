package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.Poll;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Types the commands of docs/tutorial.md. Each answer must contain the comment of its line. */
@Tag("long")
class TutorialIT {
  @RegisterExtension static final LocalClusterExtension cluster = LocalClusterExtension.forNodes(3);

  private String leader = "";

  @Test
  void eachCommandGivesTheAnswerOnThePage() throws IOException {
    List<Readme.Line> lines = Readme.lines("docs/tutorial.md");
    assertThat(lines).hasSizeGreaterThan(20);
    for (Readme.Line line : lines) {
      assertThat(type(line.words())).as("%s", line.words()).contains(line.comment());
    }
    assertThat(cluster.living()).isEmpty();
  }

  private String type(List<String> words) throws IOException {
    if (words.get(0).equals("curl")) {
      Readme.Curl curl = Readme.Curl.of(words);
      return curl.send(cluster.port(curl.node())).text();
    }
    String command = words.get(1);
    LocalClusterExtension.Said said =
        cluster.launch(
            words.stream()
                .skip(1)
                .map(word -> word.replace("LEADER", leader))
                .toArray(String[]::new));
    assertThat(said.code()).as("%s", said).isZero();
    if (command.equals("status"))
      leader = cluster.launch("status", "--json").json().path("leader").asText();
    // A reader is slower than this test: the nodes have caught up before the next step.
    if (command.equals("restart") || command.equals("heal"))
      for (int node = 1; node <= 3; node++) {
        int port = cluster.port(node);
        Poll.until(
            "node " + node + " serves",
            () -> Http.ready(port) && Http.get(port, "/key/city?consistency=strong").ok());
      }
    return said.out();
  }
}
