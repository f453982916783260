package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The only survivor of three nodes has heard of a split, and has not fetched the children. */
@Tag("long")
class MissedSplitIT {
  private static final String SHOP = "/v1/keyspaces/shop";
  private static final List<String> KEYS =
      IntStream.range(0, 420).mapToObj("key-%03d"::formatted).toList();

  /** A child needs more than 1600 round trips, which take minutes on a delayed link. */
  @RegisterExtension
  static final LocalClusterExtension GROUND =
      LocalClusterExtension.unhurried(
          3,
          LocalClusterExtension.PATIENT,
          "-Dfolkmoot.raft.snapshot-chunk-bytes=1KiB",
          "-Dfolkmoot.raft.snapshot-chunks-in-flight=1");

  @Test
  void aRecoveryServesAllKeysThatTheSurvivorHasAcknowledged() throws IOException {
    moot("up -n 3 --quick-start");
    moot("keyspace create shop --replicas 3");
    for (String key : KEYS) {
      HttpAnswer put = Http.put(GROUND.port(1), SHOP + "/keys/" + key + "?w=all", valueOf(key));
      assertThat(put.ok()).as(put.text()).isTrue();
    }
    moot("kill n3");
    assertThat(savedKeys("before.zip", false)).isEqualTo(KEYS);

    moot("keyspace alter shop --partitions 2");
    Poll.until("the split ends", () -> partitionsAt(1) == 2);
    moot("delay 200ms n1,n2 / n3 --for 10m");
    moot("restart n3");
    Poll.until("node-3 fetches the children", () -> log().contains("the state here is lost"));
    moot("kill n1 n2 n3");

    // It names a gap, since it cannot know that the missed entries have written nothing.
    SoftAssertions softly = new SoftAssertions();
    softly.assertThat(savedKeys("after.zip", true).size()).as("saved keys").isEqualTo(KEYS.size());
    moot("restart n3");
    Said preview = GROUND.moot("recover", "--lost", "node-1,node-2", "--preview");
    softly
        .assertThat(preview.lines())
        .filteredOn(line -> line.matches("shop\\S+ +node-3 .*"))
        .hasSize(2);
    Said recovery = GROUND.moot("recover", "--lost", "node-1,node-2");
    softly.assertThat(recovery.code()).as("%s", recovery).isZero();
    softly.assertAll();
    assertServesAll();
    assertThat(Http.put(GROUND.port(3), SHOP + "/keys/later", "1").ok()).isTrue();

    moot("kill n3");
    moot("restart n3");
    assertServesAll();
  }

  private static void assertServesAll() {
    for (String key : KEYS) {
      HttpAnswer read = Http.get(GROUND.port(3), SHOP + "/keys/" + key);
      assertThat(read.text()).as(key).contains(valueOf(key));
    }
  }

  private static String valueOf(String key) {
    return '"' + key.toUpperCase(Locale.ROOT).repeat(1200) + '"';
  }

  private static int partitionsAt(int node) {
    return Http.get(GROUND.port(node), SHOP).json().path("groups").size();
  }

  private static String log() {
    return GROUND.moot("logs", "n3", "-n", "1000").out();
  }

  private static List<String> savedKeys(String name, boolean isDamaged) throws IOException {
    Path file = GROUND.file(name);
    String data = GROUND.cluster().node("n3").data().toString();
    Said said = GROUND.launch("backup", file.toString(), "--data-dir", data, "--keyspace", "shop");
    assertThat(said.code()).as("%s", said).isEqualTo(7);
    assertThat(said.err()).contains("read without the other nodes");
    assertThat(said.err().contains("is damaged")).as("%s", said).isEqualTo(isDamaged);
    String text = FilledNodes.text(file);
    return KEYS.stream().filter(key -> text.contains('"' + key + '"')).toList();
  }

  private static void moot(String line) {
    Said said = GROUND.moot(line.split(" "));
    assertThat(said.code()).as("%s", said).isZero();
  }
}
