package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.BackupSample.KEYSPACES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.StubNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.HttpConnection;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.InProcessNode;
import folkmoot.node.Poll;
import folkmoot.protocol.load.LoadPage;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Backs up four nodes under load, and restores the file into one and into five. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class BackupIT {
  private static final StubNode BANK = closedBank();

  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.unhurried(
          5, "-Dfolkmoot.participants.bank.url=http://127.0.0.1:" + BANK.port());

  private static List<InProcessNode> nodes;
  private static BackupSample sample;
  private static String file;
  private static int port;
  private static long highestToken;

  private static StubNode closedBank() {
    try {
      return new StubNode(asked -> new StubNode.Answer(503, ""));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @BeforeAll
  static void start() {
    nodes = ground.startInThisJvm(4);
    file = ground.file("backup.zip").toString();
    port = ground.port(1);
    sample = new BackupSample(port);
    sample.fill();
  }

  @AfterAll
  static void stop() {
    BANK.close();
  }

  private static Said moot(int code, String... words) {
    Said said = ground.moot(withUrls(words));
    assertThat(said.code()).as(said.toString()).isEqualTo(code);
    return said;
  }

  private static String[] withUrls(String... words) {
    if (List.of(words).contains("--check")) return words;
    String urls =
        nodes.stream().map(node -> GrowingData.url(node.port())).collect(Collectors.joining(","));
    return Stream.concat(Stream.of(words), Stream.of("--url", urls)).toArray(String[]::new);
  }

  private static void newCluster(int count) {
    nodes.forEach(InProcessNode::crash);
    nodes.forEach(InProcessNode::wipe);
    nodes = ground.startInThisJvm(count);
  }

  private static void assertHigherToken() {
    long token = BackupSample.lock(port, "later");
    assertThat(token).isGreaterThan(highestToken);
    highestToken = token;
  }

  @Test
  @Order(1)
  void aBackupRunsWhileClientsWrite() {
    sample.transfer();
    LocalClusterExtension.Command backup = ground.start(Map.of(), withUrls("backup", file));
    Poll.until(
        "the backup has ended",
        () -> {
          sample.transfer();
          return !backup.process().isAlive();
        });

    Said said = LocalClusterExtension.await(backup);
    assertThat(said.code()).as(said.toString()).isZero();
    // The command turns to another node when one is busy.
    assertThat(nodes)
        .anyMatch(node ->
            Http.get(node.port(), "/metrics")
                .text()
                .contains("folkmoot_export_finished_seconds{group=\"default."));
    assertHigherToken();
  }

  @Test
  @Order(2)
  void badRequestsAreRefused() {
    for (String query : List.of("partition=3", "cursor=x", "cursor=AAAA", "purpose=fun", "limit=1"))
      assertThat(Http.get(port, KEYSPACES + "shop/export?" + query).status())
          .as(query)
          .isEqualTo(400);
    for (String line :
        List.of(
            "[",
            "{}",
            "{'key':'','value':1}",
            "{'key':'g/a','base64':'AQ=='}",
            "{'key':'a','base64':'!'}",
            "{'key':'a','value':1,'expiresAt':-1}",
            "{'key':'a','type':'saga_marker','value':1}"))
      for (String keyspace : List.of("default", "_services", "carts"))
        assertThat(
                Http.send(port, "POST", KEYSPACES + keyspace + "/import", line.replace('\'', '"'))
                    .status())
            .as(line)
            .isEqualTo(400);
  }

  @Test
  @Order(3)
  void oneKeyspaceIsRestoredBesideItsOriginalButNotOverIt() {
    BackupSample.send(port, "PUT", KEYSPACES + "shop/keys/stock", "77");
    assertThat(moot(4, "restore", file, "--keyspace=shop").err()).contains("\"stock\"");
    moot(0, "restore", file, "--keyspace=shop=copy");
    assertThat(Http.get(port, KEYSPACES + "copy/keys/stock").rawField("value")).contains("9");
    assertThat(Http.get(port, KEYSPACES + "shop/keys/stock").rawField("value")).contains("77");
  }

  @Test
  @Order(3)
  void aCounterThatAnInterruptedRestoreBeganAtAnotherNodeIsFinished() {
    moot(0, "keyspace", "create", "baskets", "--strategy=crdt");
    String sold = KEYSPACES + "baskets/keys/sold";
    Poll.until("node-3 serves it", () -> Http.get(ground.port(3), KEYSPACES + "baskets/keys").ok());
    BackupSample.send(
        ground.port(3),
        "POST",
        sold + "/ops?w=all",
        "{'type':'bounded_counter','op':'increment','by':987654321987}");

    moot(0, "restore", file, "--keyspace=carts=baskets");

    assertThat(Http.get(port, sold).rawField("value")).contains("0");
    Http.send(port, "DELETE", KEYSPACES + "baskets", "");
  }

  private static HttpAnswer stage(String keyspace, String step, byte[] body) throws IOException {
    try (HttpConnection connection = HttpConnection.open(port, Duration.ofSeconds(30))) {
      String path = KEYSPACES + keyspace + "/stage?timeout=30000&step=" + step;
      return connection.exchange("POST", path, body, Duration.ofSeconds(60));
    }
  }

  private static byte[] page(String... keysAndValues) {
    LoadPage page = new LoadPage();
    for (int at = 0; at < keysAndValues.length; at += 2)
      page.add(keysAndValues[at].getBytes(UTF_8), keysAndValues[at + 1].getBytes(UTF_8));
    return page.take();
  }

  private static List<Path> stagedFiles() {
    return nodes.stream().flatMap(BackupIT::stagedFolders).toList();
  }

  private static Stream<Path> stagedFolders(InProcessNode node) {
    File[] folders = node.data().resolve("state/staged").toFile().listFiles();
    return folders == null ? Stream.of() : Stream.of(folders).map(File::toPath);
  }

  private static void assertLoaded(String keyspace, boolean isStaged) {
    String keys = KEYSPACES + keyspace + "/keys/";
    assertThat(Http.get(port, keys + "k999").text()).contains("v999");
    assertThat(
            Http.get(port, keys + "k1")
                .json()
                .get("version")
                .equals(Http.get(port, keys + "k999").json().get("version")))
        .as("one entry has written all keys")
        .isEqualTo(isStaged);
    assertThat(Http.get(port, KEYSPACES + keyspace + "/watch?from=1").status())
        .as("the history was bypassed")
        .isEqualTo(410);
    moot(0, "verify", keyspace);
    Poll.until("the staged files are gone", () -> stagedFiles().isEmpty());
    Http.send(port, "DELETE", KEYSPACES + keyspace, "");
  }

  @Test
  @Order(3)
  void aLargePartitionIsRestoredBesideItsLogOrElseThroughIt() throws IOException {
    List<String> lines =
        IntStream.range(0, 4000)
            .mapToObj(
                key -> "{\"key\":\"k" + key + "\",\"value\":\"" + "v".repeat(1000) + key + "\"}")
            .toList();
    String large = file + ".large";
    moot(0, "keyspace", "create", "large");
    moot(0, "load", Files.write(ground.file("large.jsonl"), lines).toString(), "--keyspace=large");
    moot(0, "backup", large, "--keyspace=large");
    Said said =
        ground.moot("restore", large, "--keyspace=large=loaded", "--url", GrowingData.url(port));
    assertThat(said.code()).as(said.toString()).isZero();
    assertThat(stage("loaded", "open&name=0000000000000001", new byte[0]).status()).isEqualTo(409);
    moot(0, "restore", large, "--keyspace=large=loaded");
    assertLoaded("loaded", true);

    // The copies get other pages under the name of this backup, so they refuse its adoption.
    moot(0, "keyspace", "create", "spoiled");
    byte[] whole = Files.readAllBytes(Path.of(large));
    String name = new String(whole, whole.length - 64, 16, UTF_8);
    String step =
        "page&page=0&load=" + stage("spoiled", "open&name=" + name, new byte[0]).json().get("load");
    assertThat(stage("spoiled", step, page("a", "1", "b", "{")).text()).contains("Record 2");
    assertThat(stage("spoiled", step, Arrays.copyOf(page("a", "1"), 9)).text()).contains("byte 5");
    Poll.until("all copies have the opening", () -> isStaged("spoiled", step));
    assertThat(moot(0, "restore", large, "--keyspace=large=spoiled").err())
        .contains("through its log", "other records");
    assertLoaded("spoiled", false);

    BackupSample.send(port, "PUT", KEYSPACES + "large/keys/brief?ttl=600000", "1");
    moot(0, "backup", large, "--keyspace=large");
    moot(0, "restore", large, "--keyspace=large=timed");
    assertThat(Http.get(port, KEYSPACES + "timed/export").text())
        .contains("\"brief\",\"value\":1,\"expiresAt\"");
    assertLoaded("timed", true);
    Http.send(port, "DELETE", KEYSPACES + "large", "");
  }

  private static boolean isStaged(String keyspace, String step) {
    try {
      return stage(keyspace, step, page("a", "1")).ok();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Test
  @Order(4)
  void aMajorityMakesABackupWithGapsAndAMinorityMakesNone() {
    String export = KEYSPACES + "default/export";
    String next =
        export
            + "?cursor="
            + Http.get(ground.port(4), export + "?timeout=30000").json().get("cursor").asText();
    assertThat(Http.get(port, next + "&timeout=30000").status()).isEqualTo(200);
    nodes.get(3).crash();
    assertThat(Http.get(port, next + "&timeout=2000").status()).isEqualTo(410);
    // The later tests restore the whole file, which must stay.
    assertThat(moot(7, "backup", file).err()).contains("carts was read without node-4");
    assertThat(moot(7, "restore", file + ".gaps-1", "--check").err()).contains("without node-4");

    nodes.subList(1, 3).forEach(InProcessNode::crash);
    for (String keyspace : List.of("default", "ledger", "carts", "profiles"))
      assertThat(Http.get(port, KEYSPACES + keyspace + "/export?timeout=300").status())
          .as(keyspace)
          .isIn(503, 504);
  }

  @Test
  @Order(5)
  void aRefusedRestoreChangesNothing() throws IOException {
    newCluster(1);
    byte[] whole = Files.readAllBytes(Path.of(file));
    for (int length : List.of(0, whole.length / 3, whole.length - 64, whole.length - 1))
      moot(2, "restore", Files.write(ground.file("cut"), Arrays.copyOf(whole, length)).toString());
    whole[whole.length / 2] ^= 1;
    moot(2, "restore", Files.write(ground.file("changed"), whole).toString());
    assertThat(moot(4, "restore", file).err()).contains("ledger needs 4 nodes");
    moot(0, "restore", file, "--dry-run", "--keyspace=default,shop,_services");

    assertThat(Http.get(port, "/v1/keyspaces").json().findValuesAsText("name"))
        .containsExactly("default");
    assertThat(Http.get(port, KEYSPACES + "default/keys").json().get("items")).isEmpty();
  }

  @Test
  @Order(6)
  void oneNodeTakesAll() throws IOException {
    moot(0, "keyspace", "create", "ledger");
    assertThat(moot(0, "restore", file).err()).contains("shop gets replicas=1 instead of 3");
    sample.assertRestoredAt(port);
    assertHigherToken();

    // This is the state after an interruption in the last step, when the saga has run already.
    byte[] whole = Files.readAllBytes(Path.of(file));
    String checksum =
        Base64.getEncoder()
            .encodeToString(Arrays.copyOfRange(whole, whole.length - 64, whole.length));
    BackupSample.send(
        port,
        "POST",
        KEYSPACES + "_services/import",
        "{'key':'restoring','base64':'" + checksum + "'}");
    moot(4, "restore", file, "--keyspace=_services");
    moot(0, "restore", file);
    sample.assertRestoredAt(port);
  }

  @Test
  @Order(7)
  void aKilledRestoreIntoFiveNodesIsRepeated() {
    newCluster(5);
    String[] words = {"restore", file};
    LocalClusterExtension.Command killed = ground.start(Map.of(), withUrls(words));
    Poll.until("a counter is restored", () -> Http.get(port, KEYSPACES + "carts/keys/debt").ok());
    killed.process().destroyForcibly();
    assertThat(LocalClusterExtension.await(killed).code()).isNotZero();

    moot(0, words);

    sample.assertRestoredAt(ground.port(5));
    assertHigherToken();
    JsonNode appended =
        BackupSample.send(
                port,
                "POST",
                "/v1/streams/log/events",
                "{'expectedVersion':3,'events':[{'type':'d'}]}")
            .json();
    assertThat(appended.get("position").asLong()).isGreaterThan(1_000_000);
  }
}
