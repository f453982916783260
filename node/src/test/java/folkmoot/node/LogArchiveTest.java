package folkmoot.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.archive.ArchivePoint;
import folkmoot.node.archive.PointName;
import folkmoot.node.archive.RecordedArchiveTest;
import folkmoot.node.archive.StoredArchive;
import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.backup.BackupRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the log archive on three nodes. With {@code -Dfolkmoot.archive.record=FOLDER} it keeps the
 * archive of its first test for {@code RecordedArchiveTest}.
 */
@Tag("slow")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LogArchiveTest {
  @TempDir static Path folder;
  private static Path target;
  private static LocalNodes nodes;
  private static int marks;

  @BeforeAll
  static void start() throws IOException {
    target = Files.createDirectory(folder.resolve("target"));
    nodes =
        new LocalNodes(
            3,
            folder,
            Map.of(
                "ARCHIVE",
                target.toString(),
                "folkmoot.archive.every",
                "1s",
                "folkmoot.archive.max-log-bytes",
                "16 MiB",
                "folkmoot.journal.segment-bytes",
                "1 MiB",
                "folkmoot.journal.retained-bytes",
                "2 MiB",
                "folkmoot.raft.log-retained-entries",
                5,
                "folkmoot.raft.batch-delay",
                "1ms"));
  }

  @AfterAll
  static void stop() {
    nodes.close();
  }

  private static String send(String method, String path, String body, String... headers) {
    var answer = nodes.send(method, 0, path, body.replace('\'', '"'), headers);
    assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 202);
    return answer.body();
  }

  /** Waits for a point that has all writes up to now. */
  private static ArchivePoint nextPoint() throws IOException {
    String mark = "mark-" + ++marks;
    send("PUT", "/key/" + mark, "1");
    Poll.until(
        () -> send("GET", "/v1/cluster/archive", ""),
        () -> {
          StoredArchive archive = StoredArchive.in(target);
          Optional<ArchivePoint> point = archive.latest();
          return point.isPresent()
              && archive.replay(point.get()).containsKey("default.1.0 " + mark);
        });
    ArchivePoint point = StoredArchive.in(target).latest().orElseThrow();
    Poll.until(
        "the archiver has announced its point",
        () ->
            !Instant.parse(
                    nodes
                        .node(0)
                        .json("/v1/cluster/archive")
                        .path("latest")
                        .asText(Instant.EPOCH.toString()))
                .isBefore(point.name().time()));
    return point;
  }

  private static void transfer(int first, int count) {
    for (int next = first; next < first + count; next++)
      send(
          "POST",
          "/v1/keyspaces/bank/txn",
          "{'then':[{'increment':{'key':'from-"
              + next % 7
              + "','by':-1}},{'increment':{'key':'to-"
              + next % 5
              + "'}}]}",
          "Idempotency-Key",
          "transfer-" + next);
  }

  private static long sum(SortedMap<String, BackupRecord> records, String prefix) {
    return records.values().stream()
        .filter(record -> record.key().startsWith(prefix))
        .mapToLong(record -> Long.parseLong(new String(record.value(), UTF_8)))
        .sum();
  }

  @Test
  @Order(1)
  void pointsGoOnAfterASplitAndACrashOfTheArchiver() throws IOException {
    send("POST", "/v1/keyspaces", "{'name':'bank','partitions':2}");
    send("POST", "/v1/keyspaces", "{'name':'journal','content':'streams'}");
    send(
        "POST",
        "/v1/keyspaces/journal/streams/ann/events",
        "{'events':[{'type':'opened','data':1}]}");
    send("PUT", "/v1/locks/report", "{'owner':'ann','ttlMs':3600000}");
    send("PUT", "/key/lease?ttl=3600000", "1");
    send("PUT", "/key/brief?ttl=1", "1");
    send(
        "POST",
        "/v1/sagas",
        "{'name':'take','steps':[{'name':'take','action':{'txn':{'keyspace':'default','then':[{'increment':{'key':'stock'}}]}}}]}",
        "Idempotency-Key",
        "take");
    transfer(0, 20);
    nextPoint();
    send("PATCH", "/v1/keyspaces/bank", "{'partitions':4}");
    Poll.until(
        "the split", () -> nodes.node(0).json("/v1/keyspaces/bank").path("groups").size() == 4);
    nextPoint();
    String archiver = nodes.node(0).json("/v1/cluster/archive").path("archiver").asText();
    InProcessNode crashed = nodes.node(Integer.parseInt(archiver.substring("node-".length())) - 1);
    crashed.crash();
    crashed.start().awaitReady();
    // Only the idempotency keys in the images keep a replay from repeating the first ten.
    transfer(10, 30);
    nextPoint();
    ArchivePoint last = nextPoint();

    StoredArchive archive = StoredArchive.in(target);
    assertThat(sum(archive.replay(last), "to-")).isEqualTo(40);
    for (PointName name : archive.reader().points()) {
      var records = archive.replay(archive.files().read(name));
      assertThat(sum(records, "to-")).as(name.file()).isEqualTo(-sum(records, "from-"));
    }
    String recording = System.getProperty("folkmoot.archive.record");
    if (recording != null) RecordedArchiveTest.record(target, Path.of(recording));
  }

  private static void writeMebibytes(int count) {
    for (int next = 0; next < 4 * count; next++)
      send("PUT", "/key/large-" + next % 24, "'" + "x".repeat(256 << 10) + "'");
  }

  private static long segments() throws IOException {
    try (Stream<Path> files = Files.list(nodes.node(0).data().resolve(DataDirectory.JOURNAL))) {
      return files.filter(file -> file.toFile().length() >= 1 << 20).count();
    }
  }

  @Test
  @Order(2)
  void aVanishedTargetCostsOnlyItsShareOfTheJournal() throws IOException {
    ArchivedPartition before = nextPoint().partitions().get("default.1.0");
    Path away = Files.move(target, folder.resolve("away"));
    writeMebibytes(6);
    Poll.until("the cause", () -> send("GET", "/v1/cluster/archive", "").contains("no folder"));
    Files.move(away, target);
    assertThat(nextPoint().partitions().get("default.1.0").image()).isEqualTo(before.image());
    Poll.until("the journal shrinks", () -> segments() <= 4);

    Files.move(target, away);
    writeMebibytes(32);
    Poll.until("the journal keeps its limit", () -> segments() <= 18);
    Files.move(away, target);
    assertThat(nextPoint().partitions().get("default.1.0").image().parts()).isGreaterThan(1);
    StoredArchive.in(target).reader().check(done -> {});
  }

  @Test
  @Order(3)
  void anEmptiedTargetIsFilledAgain() throws IOException {
    send("PUT", "/key/early", "1");
    nextPoint();
    Files.move(target, folder.resolve("lost"));
    Files.createDirectory(target);
    ArchivePoint point = nextPoint();
    assertThat(StoredArchive.in(target).replay(point)).containsKey("default.1.0 early");
  }
}
