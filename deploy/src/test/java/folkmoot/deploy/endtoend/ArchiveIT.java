package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import folkmoot.client.FolkmootClient;
import folkmoot.deploy.S3Server;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the drill of the manual, loses whole clusters, and restores them from their archives. */
@Tag("long")
class ArchiveIT {
  private static final int FUNDS = 1_000_000;
  private static final int PAYEES = 4;

  @RegisterExtension
  static final LocalClusterExtension GROUND =
      LocalClusterExtension.withElectionTimeout(4, 2, "-Dfolkmoot.archive.every=1s");

  @TempDir Path folder;
  private String target;

  @AfterEach
  void wipe() {
    GROUND.moot("down", "--wipe");
  }

  @Test
  void aFolderServesTheDrillAndOutlivesItsCluster() throws IOException {
    target = folder.resolve("archive").toString();
    String page = Files.readString(Path.of("../docs/restore.md"));
    String block = page.split("## A drill\n", -1)[1].split("```(sh)?\n", -1)[1];
    String[] drill = block.split("(?m)^sleep 60.*\n", -1);
    shell(drill[0]);
    long second = awaitPointWithAllWrites().getEpochSecond();
    Poll.until("the next second", () -> Instant.now().getEpochSecond() > second);
    // The archive gets the mistake, too, so only the time keeps it out of the copy.
    int repair = drill[1].indexOf("moot backup");
    List<String> mistake = shell(drill[1].substring(0, repair) + "echo $before").lines();
    assertThat(mistake.get(0)).contains("\"balance\":9100");
    awaitPointWithAllWrites();
    Said repaired =
        shell("before=" + mistake.get(mistake.size() - 1) + "\n" + drill[1].substring(repair));
    assertThat(repaired.json().get("balance").asInt()).isEqualTo(100);
    assertALargeCopyIsNotArchivedAtOnce();
    GROUND.dropKeyspaces();

    restoreIntoNewCluster(loseClusterUnderLoad());
    assertEachFaultIsNamed();
  }

  @Test
  void aStopWithoutALastPointSaysSo() throws IOException {
    Path archive = Files.createDirectory(folder.resolve("archive"));
    target = archive.toString();
    shell("ARCHIVE=" + target + " moot up -n 1");
    awaitPointWithAllWrites();
    assertThat(moot("down").err()).doesNotContain("archive");
    shell("ARCHIVE=" + target + " moot up -n 1");
    awaitPointWithAllWrites();
    Files.move(archive, folder.resolve("away"));
    moot("increment ticks");
    assertThat(moot("down").err()).contains("the archive may lack the last writes");
  }

  @Test
  void aBucketOutlivesItsCluster() throws IOException {
    target = "s3://archive/shop";
    try (S3Server server = new S3Server(folder.resolve("server"))) {
      server.variables().forEach(GROUND::export);
      shell("ARCHIVE=" + target + " moot up -n 3");
      shell("moot backup --to " + target + " --keep 7d");
      restoreIntoNewCluster(loseClusterUnderLoad());
      moot("backup " + folder + "/stored.zip --stored --archive " + target);

      Said refused = GROUND.moot(Map.of("AWS_SECRET_ACCESS_KEY", "hunter2"), "archive", target);
      assertThat(refused.code()).isEqualTo(5);
      assertThat(refused.err()).hasLineCount(1).contains("403").doesNotContain("hunter2");
    }
  }

  private void assertALargeCopyIsNotArchivedAtOnce() {
    moot("keyspace create large");
    try (FolkmootClient client =
        FolkmootClient.builder(GrowingData.urls(GROUND, 3)).timeout(Poll.PATIENCE).build()) {
      for (int key = 0; key < 40; key++)
        client.keyspace("large").put("k" + key, "x".repeat(64 << 10)).join();
    }
    moot("backup " + folder + "/large.zip --keyspace large");
    assertThat(moot("restore " + folder + "/large.zip --keyspace large=copy").err())
        .contains("copy is not archived yet");
    Poll.untilAsserted(
        () -> moot("backup " + folder + "/copy.zip --keyspace copy --archive " + target));
  }

  /** Returns how many rounds of the load the archive must have. */
  private long loseClusterUnderLoad() {
    moot("keyspace create bank");
    // Only partitions whose logs lack their beginning need images.
    moot("keyspace alter bank --partitions 2 --timeout " + Poll.PATIENCE.toSeconds());
    moot("keyspace create accounts --content entities --partitions 2");
    moot("keyspace create likes --strategy quorum");
    moot("entity ask accounts bank-account payer Deposit {\"amount\":" + FUNDS + "}");
    String[] urls = GrowingData.urls(GROUND, 3);
    AtomicLong done = new AtomicLong();
    try (FolkmootClient client = FolkmootClient.builder(urls).timeout(Poll.PATIENCE).build();
        Teller teller = new Teller(urls, Poll.PATIENCE);
        ProjectedJournal journal = new ProjectedJournal(client);
        Rounds load =
            new Rounds(() -> {
              teller.run();
              String transfer = "{\"to\":\"payee-" + done.get() % PAYEES + "\",\"amount\":1}";
              client
                  .call(
                      "POST",
                      "/v1/keyspaces/accounts/entities/bank-account/payer/Transfer",
                      transfer)
                  .join();
              done.set(journal.append());
            })) {
      load.awaitMore();
      Poll.until("the projection", () -> GROUND.moot("get", "offset").code() == 0);
      long confirmed = done.get();
      awaitPointWithAllWrites();
      load.awaitMore();
      moot("kill n1 n2 n3");
      assertThat(moot("logs -n 10000").out()).doesNotContain(S3Server.SECRET);
      moot("down --wipe");
      return confirmed;
    }
  }

  private void restoreIntoNewCluster(long rounds) {
    moot("archive --check --max-age 1d " + target);
    String backup = "backup " + folder + "/last.zip --json --archive " + target;
    Said lacking = GROUND.moot(backup.split(" ", -1));
    assertThat(lacking.code()).as("%s", lacking).isEqualTo(7);
    assertThat(lacking.err()).contains("replaying the log", "likes is left out");
    Said written = moot(backup + " --without likes");
    assertThat(written.json().get("leftOut")).hasToString("[\"likes\"]");
    Map<String, String> settings =
        Map.of(
            "folkmoot.gateway.default-timeout",
            "30s",
            "folkmoot.entities.example-jar",
            GROUND.installation().exampleBank().toString());
    String url = "http://127.0.0.1:" + GROUND.port(4);
    try (EmbeddedNode node =
            EmbeddedNode.builder(folder.resolve("new"))
                .ports(GROUND.port(4), GROUND.remotePort(4))
                .settings(ConfigFactory.parseMap(settings))
                .start();
        FolkmootClient client = FolkmootClient.builder(url).timeout(Poll.PATIENCE).build()) {
      Poll.until("the new cluster", () -> Http.ready(node.httpPort()));
      moot("restore " + folder + "/last.zip --resume --url " + url);
      assertNoMoneyIsLostOrMade(client, rounds);
      // The second start resumes right after the first event with a new position.
      for (int start = 1; start <= 2; start++)
        try (ProjectedJournal journal = new ProjectedJournal(client)) {
          long event = journal.append();
          assertThat(event).isGreaterThanOrEqualTo(rounds + start);
          journal.awaitEachEventOnce(event);
        }
    }
  }

  private static void assertNoMoneyIsLostOrMade(FolkmootClient client, long rounds) {
    ToLongFunction<String> balance =
        key -> client.keyspace("bank").get(key, Long.class).join().orElseThrow().value();
    for (int number = 0; number < Teller.ACCOUNTS; number++)
      assertThat(balance.applyAsLong("payee-" + number))
          .isGreaterThanOrEqualTo(rounds)
          .isEqualTo(-balance.applyAsLong("payer-" + number));
    Poll.untilAsserted(() -> {
      JsonNode all = client.call("GET", "/v1/keyspaces/accounts/entities/bank-account", "").join();
      var balances =
          all.findValues("balance").stream().mapToLong(JsonNode::asLong).summaryStatistics();
      assertThat(balances.getSum()).as("%s", all).isEqualTo(FUNDS);
      assertThat(balances.getMax()).isLessThanOrEqualTo(FUNDS - rounds);
    });
  }

  private void assertEachFaultIsNamed() throws IOException {
    Path cluster = Path.of(target, moot("archive --json " + target).json().get("cluster").asText());
    Path log = filesIn(cluster.resolve("log")).first();
    // The kill may have come between a point and the file that names it.
    byte[] latest = Files.readAllBytes(filesIn(cluster.resolve("latest")).last());
    Path point = cluster.resolve(new String(latest, 1, latest.length - 5, UTF_8));
    for (Path later : filesIn(point.getParent()).tailSet(point, false)) Files.delete(later);
    for (Path file : List.of(log, filesIn(cluster.resolve("images")).last(), point)) {
      byte[] intact = Files.readAllBytes(file);
      Files.delete(file);
      assertRefused(7, file);
      assertRefused(7, Files.write(file, Arrays.copyOf(intact, intact.length / 2)));
      byte[] changed = intact.clone();
      changed[0]++;
      assertRefused(7, Files.write(file, changed));
      // With a fitting checksum, the first byte is a newer format.
      CRC32C checksum = new CRC32C();
      checksum.update(Path.of(target).relativize(file).toString().getBytes(UTF_8));
      checksum.update(changed, 0, changed.length - Integer.BYTES);
      ByteBuffer.wrap(changed).putInt(changed.length - Integer.BYTES, (int) checksum.getValue());
      assertRefused(2, Files.write(file, changed));
      Files.write(file, intact);
    }
  }

  private static NavigableSet<Path> filesIn(Path parent) throws IOException {
    try (Stream<Path> files = Files.list(parent)) {
      return new TreeSet<>(files.toList());
    }
  }

  private void assertRefused(int code, Path file) throws IOException {
    Path output = Files.createDirectories(folder.resolve("output"));
    for (Said said :
        List.of(
            GROUND.moot("archive", target, "--check"),
            GROUND.moot("backup", output + "/a.zip", "--archive", target))) {
      assertThat(said.code()).as("%s", said).isEqualTo(code);
      assertThat(said.err()).contains(Path.of(target).relativize(file).toString());
    }
    assertThat(output).isEmptyDirectory();
  }

  /** The round of the next point may have begun already, so it waits for two. */
  private Instant awaitPointWithAllWrites() {
    return awaitPointAfter(awaitPointAfter(Instant.now()));
  }

  private Instant awaitPointAfter(Instant time) {
    AtomicReference<Instant> latest = new AtomicReference<>();
    Poll.untilAsserted(() -> {
      // An idle cluster stores only one point a minute.
      moot("increment ticks");
      latest.set(
          Instant.parse(
              moot("archive --json --max-age 1d " + target).json().get("latest").asText()));
      assertThat(latest.get()).isAfter(time);
    });
    return latest.get();
  }

  private Said shell(String script) {
    String path = GROUND.installation().folder().resolve("bin") + ":" + System.getenv("PATH");
    return succeeded(
        GROUND.mootOfVersion(
            Path.of("/bin/sh"), Map.of("PATH", path), "-ec", "cd " + folder + "\n" + script));
  }

  private static Said moot(String line) {
    return succeeded(GROUND.moot(line.split(" ", -1)));
  }

  private static Said succeeded(Said said) {
    assertThat(said.code()).as("%s", said).isZero();
    return said;
  }
}
