package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.Folders;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The first released version writes on under the replica ids of lost disks, once all nodes have
 * that version. A node that has done so is upgraded, goes back, and is upgraded again. It writes
 * each time, and all nodes get every update: they would miss one if a dot were used for two.
 */
final class InheritedReplicaIds {
  private static final String TAKES_OVER = "writes on under the names of the disks";
  private static final String WAITS = "node-2 has not heard yet that this node asks";

  private final LocalClusterExtension ground;
  private final Path released;
  private final List<String> songs = new ArrayList<>();

  InheritedReplicaIds(LocalClusterExtension ground, Path released) {
    this.ground = ground;
    this.released = released;
  }

  void addAtEachNode() {
    for (int node = 1; node <= 3; node++) add(node);
  }

  /**
   * It begins with the released version on node-1, and with this one on node-2. At its end all
   * nodes have this version.
   */
  void assertNoDotIsUsedAgain() throws IOException {
    loseDisk();
    for (int node = 1; node <= 3; node++) replaceDisk(node);
    awaitLog(WAITS);
    add(3);
    requireSuccess(ground.mootOfVersion(released, "restart", "node-2"));
    awaitLog(TAKES_OVER);
    add(3);

    requireSuccess(ground.moot("restart", "node-3"));
    add(3);
    requireSuccess(ground.mootOfVersion(released, "restart", "node-3"));
    add(3);
    requireSuccess(ground.moot("restart", "node-1", "node-2", "node-3"));
    addAtEachNode();
  }

  private void loseDisk() throws IOException {
    requireSuccess(ground.moot("kill", "node-3"));
    Folders.remove(loser().data());
    requireSuccess(ground.mootOfVersion(released, "restart", "node-3"));
  }

  /** As soon as the node was heard on its new disk. */
  void replaceDisk(int number) {
    String[] words = {"node", "replace", "node-" + number};
    Poll.untilAsserted(() -> requireSuccess(ground.moot(words)));
  }

  private void awaitLog(String line) {
    Path log = loser().log();
    Poll.until(
        line,
        () -> {
          try {
            return Files.readString(log).contains(line);
          } catch (IOException notYet) {
            return false;
          }
        });
  }

  private ClusterNode loser() {
    return ground.cluster().node("node-3");
  }

  private static void requireSuccess(Said said) {
    assertThat(said.code()).as(said.toString()).isZero();
  }

  /** All nodes have what this one adds to a set and to a counter. */
  private void add(int number) {
    String flag = "{\"type\":\"flag\",\"op\":\"enable\"}";
    Poll.untilAsserted(() -> requireSuccess(update(number, "all-are-there", flag)));
    String song = "song-%02d".formatted(songs.size());
    songs.add(song);
    String add = "{\"type\":\"or_set\",\"op\":\"add\",\"value\":\"%s\"}".formatted(song);
    requireSuccess(update(number, "songs", add));
    requireSuccess(update(number, "views", "{\"type\":\"g_counter\",\"op\":\"increment\"}"));
    for (int node = 1; node <= 3; node++) {
      shows(node, "songs", "[\"" + String.join("\",\"", songs) + "\"]");
      shows(node, "views", "" + songs.size());
    }
  }

  /** On all nodes: an update that one node alone has would be lost with its disk. */
  private HttpAnswer update(int number, String key, String update) {
    String path = KeyPath.ofKeyspace("stock", key) + "/ops?w=all&timeout=30000";
    return Http.send(ground.port(number), "POST", path, update);
  }

  private static void requireSuccess(HttpAnswer answer) {
    assertThat(answer.status()).as(answer.text()).isEqualTo(200);
  }

  private void shows(int node, String key, String value) {
    Poll.untilAsserted(() -> {
      HttpAnswer found = Http.get(ground.port(node), KeyPath.ofKeyspace("stock", key));
      assertThat(found.json().path("value").toString()).as(found.text()).isEqualTo(value);
    });
  }
}
