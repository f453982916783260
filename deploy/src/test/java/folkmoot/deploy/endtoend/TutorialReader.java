package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.Poll;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** Types the commands of docs/tutorial.md, and fills in the leader as its reader would. */
final class TutorialReader {
  private final LocalClusterExtension cluster;
  private String leader = "";

  TutorialReader(LocalClusterExtension cluster) {
    this.cluster = cluster;
  }

  /** Returns what the command prints. */
  String type(List<String> words) throws IOException {
    if (words.get(0).equals("curl")) {
      Readme.Curl curl = Readme.Curl.of(words);
      return curl.send(cluster.port(curl.node())).text();
    }
    String command = words.get(1);
    awaitEntity(words);
    LocalClusterExtension.Said said =
        cluster.moot(
            words.stream()
                .skip(1)
                .map(word -> word.replace("LEADER", leader))
                .toArray(String[]::new));
    assertThat(said.code()).as("%s", said).isZero();
    if (words.contains("describe")) leader = leaderIn(said.out());
    // A reader is slower than this test: the nodes have caught up before the next step.
    if (command.equals("restart") || command.equals("heal"))
      for (int node = 1; node <= 3; node++) {
        int port = cluster.port(node);
        Poll.until(
            "node " + node + " serves",
            () ->
                Http.ready(port) && Http.get(port, "/key/city?consistency=strong").status() < 500);
      }
    if (String.join(" ", words).matches("\\S+ keyspace create .*--strategy crdt.*"))
      awaitAllCopies(words.get(3));
    return said.out();
  }

  /** The last line describes the only partition. During an election, any node will do. */
  private static String leaderIn(String description) {
    List<String> lines = description.lines().toList();
    String named = lines.get(lines.size() - 1).split(" +", -1)[1];
    return named.startsWith("node-") ? named : "node-1";
  }

  /** A node without CRDT keyspaces is ready before it has joined the Pekko Cluster again. */
  private void awaitAllCopies(String keyspace) {
    String absentKey = "/v1/keyspaces/" + keyspace + "/keys/absent?r=all&timeout=2000";
    for (int node = 1; node <= 3; node++) {
      int port = cluster.port(node);
      Poll.untilAsserted(
          () -> assertThat(Http.get(port, absentKey).text()).contains("key_not_found"));
    }
  }

  /** Waits before {@code entity get} until a message has given that entity its first state. */
  void awaitEntity(List<String> words) {
    if (!words.get(1).equals("entity") || !words.get(2).equals("get")) return;
    String path =
        "/v1/keyspaces/%s/entities/%s/%s".formatted(words.get(3), words.get(4), words.get(5));
    Poll.until(
        path + " exists",
        () ->
            IntStream.rangeClosed(1, 3)
                .map(cluster::port)
                .filter(Http::ready)
                .anyMatch(port -> Http.get(port, path).ok()));
  }
}
