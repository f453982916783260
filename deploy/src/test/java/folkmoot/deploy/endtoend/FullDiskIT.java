package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.node.Poll;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node on a disk that is really full: it says so, serves what it has, and goes on by itself. */
@Tag("long")
class FullDiskIT {
  private static final int MEBIBYTES = 64;
  private static final int RESERVE = 8 << 20;
  private static final String LARGE = "x".repeat(100_000);
  private static final String BIG = "/v1/keyspaces/big";
  private static final Map<String, String> ALONE =
      Map.of("PEERS", "", "WRITE_QUORUM", "", "READ_QUORUM", "");

  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.forNodes(
          1,
          "-Dfolkmoot.journal.segment-bytes=1MiB",
          "-Dfolkmoot.journal.batch-bytes=1MiB",
          "-Dfolkmoot.journal.retained-bytes=6MiB",
          "-Dfolkmoot.journal.reserve-bytes=" + RESERVE);

  private final RawNode node = new RawNode(ground, 1);
  private int written;

  @Test
  void aNodeRefusesWritesWhileItsDiskIsFullAndStartsOnlyIfItCanServe() {
    try (SmallDisk disk = SmallDisk.over(node.data(), MEBIBYTES)) {
      start(disk);
      Poll.until(node::toString, node::isReady);
      assertThat(room()).isEqualTo("ample");
      fillKeyspace();
      writeUntilRefused();

      keepFull(disk, RESERVE / 4);
      refusesWritesAndServesReads();

      disk.makeRoom();
      goesOn();

      // What is written now is flushed by RocksDB when there is nothing left at all.
      for (int i = 0; i < 40; i++) assertThat(put(written++).status()).isEqualTo(200);
      keepFull(disk, RESERVE / 16);
      disk.leaveAtMost(0);
      refusesWritesAndServesReads();
      node.askToStop();
      assertThat(node.exitCode()).as(node.log()).isZero();

      disk.leave(0);
      start(disk);
      assertThat(node.exitCode()).as(node.log()).isEqualTo(2);
      assertThat(node.log().lines().reduce((one, next) -> next).orElseThrow())
          .startsWith("folkmoot: the disk under " + node.data().toAbsolutePath() + " is full: ")
          .endsWith(" bytes are left, and a node needs 1048576 to start");

      disk.leave(RESERVE / 4);
      start(disk);
      keepFull(disk, RESERVE / 4);
      Poll.untilAsserted(this::refusesWritesAndServesReads);

      takesDeletesAndDrops();
      goesOn();
      node.askToStop();
      assertThat(node.exitCode()).as(node.log()).isZero();
    }
  }

  private void start(SmallDisk disk) {
    node.start(disk.inside(), ALONE);
  }

  /** The node frees its old log meanwhile. */
  private void keepFull(SmallDisk disk, long leftBytes) {
    Poll.until(
        node::toString,
        () -> {
          disk.leaveAtMost(leftBytes);
          return room().equals("none");
        });
  }

  private HttpAnswer create(String name) {
    return Http.send(node.port(), "POST", "/v1/keyspaces", "{\"name\":\"" + name + "\"}");
  }

  /** Its values do not compress, and take more than the reserve. */
  private void fillKeyspace() {
    assertThat(create("big").status()).isEqualTo(201);
    Random random = new Random(1);
    byte[] bytes = new byte[300_000];
    for (int i = 0; i < 20; i++) {
      random.nextBytes(bytes);
      String value = '"' + Base64.getEncoder().encodeToString(bytes) + '"';
      assertThat(Http.put(node.port(), BIG + "/keys/" + i, value).status()).isEqualTo(200);
    }
  }

  private void takesDeletesAndDrops() {
    HttpAnswer refused = create("another");
    assertThat(refused.status()).isEqualTo(503);
    assertThat(refused.text()).contains("The disk is full");
    for (String target : List.of(BIG + "/keys/0", BIG)) {
      HttpAnswer answer = Http.send(node.port(), "DELETE", target, "");
      assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    }
  }

  private String room() {
    return Http.status(node.port()).map(status -> status.path("disk").asText()).orElse("");
  }

  private HttpAnswer put(int number) {
    String value = "\"%d %s\"".formatted(number, LARGE);
    return Http.put(node.port(), "/key/key-" + number % 200, value);
  }

  /** Keys are written over, so that it is the log that fills the disk, and RocksDB in its time. */
  private void writeUntilRefused() {
    for (int i = 0; i < 3 * MEBIBYTES; i++) {
      HttpAnswer answer = put(written);
      if (answer.status() != 200) return;
      written++;
    }
  }

  private void refusesWritesAndServesReads() {
    HttpAnswer refused = put(written);
    assertThat(refused.status()).as(refused.text()).isEqualTo(503);
    assertThat(refused.json().path("outcome").asText()).isEqualTo("not_applied");
    assertThat(node.isReady()).isFalse();
    for (int number : List.of(0, written / 2, written - 1)) {
      for (String level : List.of("eventual", "strong")) {
        String target = "/key/key-" + number % 200 + "?consistency=" + level;
        HttpAnswer read = Http.get(node.port(), target);
        assertThat(read.status()).as(read.text()).isEqualTo(200);
      }
    }
    String last =
        Http.get(node.port(), "/key/key-" + (written - 1) % 200).json().path("value").asText();
    assertThat(last).startsWith((written - 1) + " ");
  }

  private void goesOn() {
    Poll.until(node::toString, node::isReady);
    assertThat(room()).isEqualTo("ample");
    for (int i = 0; i < 5; i++) {
      HttpAnswer answer = put(written++);
      assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    }
    String last =
        Http.get(node.port(), "/key/key-" + (written - 1) % 200).json().path("value").asText();
    assertThat(last).startsWith((written - 1) + " ");
  }
}
