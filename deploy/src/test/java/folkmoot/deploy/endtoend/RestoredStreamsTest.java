package folkmoot.deploy.endtoend;

import static folkmoot.embedded.Collector.all;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.client.EventFilter;
import folkmoot.client.NewEvent;
import folkmoot.client.StoredEvent;
import folkmoot.deploy.backup.BackupFile;
import folkmoot.deploy.backup.Manifest;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.command.Shell;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.node.LocalNodes;
import folkmoot.node.Poll;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscribers meet streams that have lost events in a restore or a recovery. */
@Tag("slow")
@Tag("long")
class RestoredStreamsTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final String SERVICES = "/v1/streams";

  @TempDir private static Path folder;
  private static EmbeddedNode node;
  private static int port;

  @BeforeAll
  static void start() {
    node = startNode("node");
    port = node.httpPort();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void aConsumerMissesNoNewEvent() throws Exception {
    try (EmbeddedNode old = startNode("old")) {
      append(old.httpPort(), SERVICES, 10);
      moot(old.httpPort(), "backup", "services");
      append(old.httpPort(), SERVICES, 5);
    }
    moot(port, "restore", "services");
    long last = append(port, SERVICES, 8);
    String subscription = SERVICES + "/subscribe?consumer=mailer";

    Http.put(port, "/v1/consumers/mailer", "{\"position\":15}");
    assertThat(read(subscription)).contains("ahead_of_stream", "\"last\":10");
    Http.put(port, "/v1/consumers/mailer", "{\"position\":10,\"reset\":true}");
    assertThat(read(subscription).lines())
        .noneMatch(line -> line.contains("oldest"))
        .filteredOn("event: event"::equals)
        .hasSize(8);
    assertThat(last).isBetween(1L << 50, 1L << 53);
  }

  @Test
  void onlyLostPositionsAreRefusedAlsoAfterASecondRestore() throws Exception {
    append(port, create(port, "first"), 3);
    assertThat(backUp(port, "first").format()).isEqualTo(1);
    for (int times = 0; times < 2; times++)
      moot(port, "restore", "first", "--keyspace=first=second");
    assertThat(backUp(port, "second").format()).isEqualTo(1);
    long end = append(port, streams("second"), 1) - 1;
    assertThat(backUp(port, "second").format()).isEqualTo(3);
    moot(port, "restore", "second", "--keyspace=second=third");
    long last = append(port, streams("third"), 1);

    assertThat(positions("third", 2)).containsExactly(3L, end + 1, last);
    assertThat(positions("third", 3)).containsExactly(end + 1, last);
    assertThat(positions("third", end)).containsExactly(end + 1, last);
    for (long lost : List.of(4L, end - 1, end + 2, last - 2))
      assertThatThrownBy(() -> positions("third", lost))
          .hasMessageContaining("before that is " + (lost < end ? 3 : end + 1) + ".");
    assertThat(read(streams("third") + "/subscribe")).doesNotContain("oldest");
    assertThat(read(streams("third") + "/a/subscribe?from=5")).contains("\"version\":5");
    node.client().keyspace("third").stream("a").trim(4).join();
    assertThat(read(streams("third") + "/subscribe?from=3")).contains("\"oldest\":" + (end + 1));

    moot(port, "restore", "first", "--keyspace=first=kept", "--keep-positions");
    assertThat(append(port, streams("kept"), 1)).isEqualTo(4);
  }

  @Test
  void anOpenSubscriptionLearnsOfASkip() throws Exception {
    String streams = create(port, "open");
    append(port, streams, 3);
    try (Stream<String> sound = open(streams + "/subscribe?from=4");
        Stream<String> lost = open(streams + "/subscribe?from=6")) {
      assertThat(Http.send(port, "POST", "/v1/keyspaces/open/import?positions=new", "").ok())
          .isTrue();
      long last = append(port, streams, 1);
      assertThat(
              sound
                  .filter(line -> line.matches(".*(oldest|position|reason).*"))
                  .findFirst()
                  .orElseThrow())
          .contains("\"position\":" + last);
      assertThat(
              lost.filter(line -> line.matches(".*(position|reason).*")).findFirst().orElseThrow())
          .contains("unavailable");
    }
    assertThat(read(streams + "/subscribe?from=6")).contains("ahead_of_stream");
  }

  @Test
  void aSplitIsRemembered() throws Exception {
    try (EmbeddedNode old = startNode("stopped")) {
      create(old.httpPort(), "split");
      for (String id : List.of("a", "zz", "zzz", "abcd", "a"))
        old.client().keyspace("split").stream(id).append(-1, List.of(new NewEvent("t", 1))).join();
      run(old.httpPort(), "keyspace", "alter", "split", "--partitions=2");
    }
    assertThat(
            shell()
                .run("backup", file("split"), "--data-dir", folder.resolve("stopped").toString()))
        .isZero();
    moot(port, "restore", "split", "--keyspace=split");
    assertThat(backUp(port, "split").format()).isEqualTo(3);
    append(port, streams("split"), 1);
    backUp(port, "split");
    node.client().createKeyspace("present", Map.of("content", "streams", "partitions", 2)).join();
    moot(port, "restore", "split", "--keyspace=split=present");

    node.client().ensureKeyspace("present", Map.of("partitions", 1)).join();
    assertThat(read(streams("present") + "/subscribe?partition=0")).contains("partitions_changed");
    for (String slices : List.of("0-511", "512-1023"))
      assertThat(read(streams("present") + "/subscribe?slices=" + slices))
          .contains("event: event")
          .doesNotContain("oldest");
    run(port, "keyspace", "alter", "present", "--partitions=4");
    assertThat(Http.get(port, "/v1/keyspaces/present").json().get("formerPartitions"))
        .hasToString("[1,2]");
  }

  @Test
  void everyNodeRecordsAFormerSplit(@TempDir Path data) {
    try (LocalNodes nodes = new LocalNodes(2, data, Map.of())) {
      for (int index = 0; index < 2; index++) {
        int at = nodes.node(index).port();
        String name = "copy" + index;
        String keyspace = "/v1/keyspaces/" + name;
        run(at, "keyspace", "create", name, "--content=streams", "--partitions=2");
        var answer =
            Http.send(
                at, "POST", keyspace + "/import?partition=0&formerPartitions=1&timeout=30000", "");
        assertThat(answer.ok()).as(answer.toString()).isTrue();
        assertThat(Http.get(at, keyspace).json().get("formerPartitions")).hasToString("[1]");
      }
    }
  }

  @Test
  void aBackupReadsStreamsLastAndTakesNoKeyOfAUserForARange() throws IOException {
    create(port, "before");
    Http.put(port, "/key/skipped%2F1", "1");
    moot(port, "backup", "order", "--keyspace=before,default");
    assertThat(manifest("order").keyspaces())
        .map(entry -> entry.name() + entry.records())
        .containsExactly("default1", "before0");
    assertThat(manifest("order").format()).isEqualTo(1);
    Http.send(port, "DELETE", "/key/skipped%2F1", "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          entities | positions=new               | ''                            | not_offered
          keys     | formerPartitions=1          | ''                            | not_offered
          streams  | positions=old               | ''                            | invalid_parameter
          streams  | positions=new               | 1                             | invalid_parameter
          streams  | positions=new&versions=new  | ''                            | unknown_parameter
          streams  | formerPartitions=2          | ''                            | invalid_parameter
          streams  | formerPartitions=1,1        | ''                            | invalid_parameter
          streams  | formerPartitions=x          | ''                            | invalid_parameter
          streams  | partition=0                 | {"key":"skipped/1","value":1} | invalid_record
          """)
  void aBadImportIsRefused(String content, String query, String body, String code) {
    node.client().ensureKeyspace(content, Map.of("content", content, "partitions", 2)).join();
    assertThat(
            Http.send(port, "POST", "/v1/keyspaces/" + content + "/import?" + query, body).code())
        .isEqualTo(code);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRecoverySkipsPositions(boolean keeps, @TempDir Path data) {
    try (LocalNodes nodes = new LocalNodes(2, data, Map.of())) {
      int survivor = nodes.node(0).port();
      List<String> all = List.of(SERVICES, create(survivor, "events"));
      all.forEach(streams -> append(survivor, streams, 3));
      nodes.node(1).crash();
      String lost = nodes.node(1).id();
      String preview = "{\"preview\":true,\"lost\":[\"" + lost + "\"]}";
      Poll.until(
          "the node is missed",
          () -> Http.send(survivor, "POST", "/v1/cluster/recovery", preview).ok());

      run(survivor, "recover", "--lost", lost, "--keep-positions=" + keeps);
      for (String streams : all) assertThat(append(survivor, streams, 1) > 4).isEqualTo(!keeps);
    }
  }

  private static EmbeddedNode startNode(String name) {
    EmbeddedNode started =
        EmbeddedNode.builder(folder.resolve(name)).timeout(Poll.PATIENCE).start();
    started.ready().join();
    return started;
  }

  private static String streams(String keyspace) {
    return "/v1/keyspaces/" + keyspace + "/streams";
  }

  private static String create(int at, String keyspace) {
    run(at, "keyspace", "create", keyspace, "--content=streams");
    return streams(keyspace);
  }

  /** Returns the last position. */
  private static long append(int at, String streams, int count) {
    String body = "{\"events\":" + Collections.nCopies(count, "{\"type\":\"t\",\"data\":1}") + "}";
    return Http.send(at, "POST", streams + "/a/events?timeout=30000", body)
        .json()
        .required("position")
        .asLong();
  }

  private static List<Long> positions(String keyspace, long after) {
    return all(node.client().keyspace(keyspace).events(EventFilter.ALL.current(), after)).stream()
        .map(StoredEvent::position)
        .toList();
  }

  private static Stream<String> open(String target) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(GrowingData.url(port) + target)).build();
    return HTTP.send(request, HttpResponse.BodyHandlers.ofLines()).body();
  }

  /** Returns a refusal, or what a subscription gets until it has caught up. */
  private static String read(String target) throws Exception {
    try (Stream<String> lines = open(target)) {
      return String.join(
          "\n", lines.takeWhile(line -> !line.endsWith("{\"caughtUp\":true}")).toList());
    }
  }

  private static Manifest backUp(int at, String keyspace) throws IOException {
    moot(at, "backup", keyspace, "--keyspace", keyspace);
    return manifest(keyspace);
  }

  private static Manifest manifest(String name) throws IOException {
    try (BackupFile backup = BackupFile.open(Path.of(file(name)), name)) {
      return backup.manifest();
    }
  }

  private static String file(String name) {
    return folder.resolve(name + ".zip").toString();
  }

  private static String moot(int at, String command, String backup, String... options) {
    return run(
        at,
        Stream.concat(Stream.of(command, file(backup)), Stream.of(options)).toArray(String[]::new));
  }

  /** Returns the warnings. */
  private static String run(int at, String... words) {
    Shell shell = shell();
    Stream<String> url = Stream.of("--url", GrowingData.url(at));
    int code = shell.run(Stream.concat(Stream.of(words), url).toArray(String[]::new));
    assertThat(code).as(shell.err()).isZero();
    return shell.err();
  }

  private static Shell shell() {
    return new Shell(folder.resolve("home"), new Installation(folder.resolve("moot")));
  }
}
