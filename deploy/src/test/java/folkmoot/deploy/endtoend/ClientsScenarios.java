package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.SecureIT.ground;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.client.FolkmootClient;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.endtoend.ClientProcess.Language;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The three single-file clients work with a secure cluster, also while its leader is killed. */
abstract class ClientsScenarios {
  private static final int INCREMENTS = 80;

  private static String token;
  private static String ca;
  private final List<ClientProcess> started = new ArrayList<>();

  @BeforeAll
  static void createKeyspacesOnThreeNodes() throws IOException {
    // The third node has joined already, unless these scenarios run on their own.
    if (ground.cluster().nodes().size() < 3) moot("node", "add");
    moot("keyspace", "create", "carts", "--strategy", "quorum");
    moot("keyspace", "create", "people", "--strategy", "quorum", "--conflicts", "merge");
    token = Files.readString(ground.home().resolve("secure/admin.token")).strip();
    ca = ground.home().resolve("secure/ca.crt").toString();
  }

  @AfterEach
  void stopClients() {
    started.forEach(ClientProcess::close);
  }

  @Test
  void eachIncrementIsAppliedAndWatchedOnceWhileTheLeaderIsKilled() {
    Map<String, ClientProcess> writers = new TreeMap<>();
    Map<String, ClientProcess> watchers = new TreeMap<>();
    for (Language language : Language.values()) {
      String key = language + "-count";
      writers.put(key, client(language));
      watchers.put(key, client(language).send("watch", key, "0"));
    }
    ClusterNode leader = leader();
    writers.forEach((key, writer) -> writer.send("increment", key).expect("1"));
    watchers.forEach((key, watcher) -> watcher.expect(key + "=1"));
    for (int i = 1; i < INCREMENTS; i++)
      writers.forEach((key, writer) -> writer.send("increment", key));
    for (int i = 1; i < INCREMENTS; i++) {
      String count = Integer.toString(1 + i);
      writers.values().forEach(writer -> writer.expect(count));
      watchers.forEach((key, watcher) -> watcher.expect(key + "=" + count));
      // The command `moot kill` might come only after the last increment.
      if (i == 20) assertThat(new NodeProcess(leader).signal("KILL")).isTrue();
    }
    moot("restart", leader.id());
    writers.forEach((key, writer) ->
        writer.send("get", key).send("delete", key).expect("" + INCREMENTS, "deleted"));
    watchers.values().forEach(watcher -> watcher.expect("ended"));
  }

  @ParameterizedTest
  @EnumSource
  void keysAndValuesStayAsTheyAre(Language language) {
    String key = language + " ../a+b%20?&#\"\\größe😀";
    String value = "{\"value\":[\"}\\\",\\n😀\",null],\"code\":\"" + "ß".repeat(100_000) + "\"}";
    ClientProcess client = client(language);
    client.send("put", key, value).send("get", key).expect("200", value);
    client
        .send("put", key, "1", "If-None-Match", "*")
        .expect("412 precondition_failed not_applied");
    client
        .send("delete", key)
        .send("delete", key)
        .send("get", key)
        .expect("deleted", "missing", "missing");
    client.send("watch", key, "0").expect(key + "=" + value, "ended");
    client.connect(urls(), "carts", 60_000, false, token, ca);
    client.send("put", key, "1").expect("200");
    client
        .send("call", "PATCH", "/v1/keyspaces/people/keys/" + language, "{\"city\":\"ß\"}")
        .expect("200 0");
  }

  @ParameterizedTest
  @EnumSource
  void aWrongTokenAndAnUnknownCaAreRefused(Language language) {
    ClientProcess client = client(language);
    client.connect(urls(), "default", 60_000, true, "fmt_wrong", ca);
    client.send("put", "a", "1").expect("401 unauthorized not_applied");
    client.send("watch", "a", "").expect("401 unauthorized not_applied");
    client.connect(urls(), "default", 700, true, token, "");
    client.send("put", "a", "1").expect("0 no_answer not_applied");
    client.send("watch", "a", "").expect("0 no_answer not_applied");
  }

  /** Each row has a command with | between its words, and the result. @ stands for the language. */
  private static final String TEXTS =
      """
      put|@/user1|1                                        => 200
      put|@/user2|2                                        => 200
      put|@/e<0301> #+&=%|3                                => 200
      call|GET|KEYS?prefix=@/user|                         => 200 2
      call|get|KEYS?prefix=@/user||limit|1                 => 200 1
      call|GET|KEYS?prefix=@/&timeout=30000||cursor|<unset> => 200 3
      call|GET|KEYS?prefix=@/e<0301> #|                    => 200 1
      call|GET|KEYS||prefix|@/e<0301> #+&=%                => 200 1
      call|GET|KEYS?prefix=@/user||prefix|@/e              => 400 duplicate_parameter not_applied
      call|GET|KEYS?from=@/user2&to=@/v||reverse|true      => 200 1
      call|DELETE|KEYS||prefix|@/user                      => 200 0
      call|GET|KEYS?prefix=@/||values|false                => 200 1
      call|PUT|/v1/locks/@|{"owner":"a","ttlMs":60000}     => 200 0
      call|DELETE|/v1/locks/@||force|true                  => 200 0
      call|POST|/v1/keyspaces/default/verify|              => 200 0
      call|GET|KEYS||prefix|@/<d800>                       => invalid
      call|GET|keys|                                       => invalid
      call|PUT|KEYS/@-lines|[1,<000d><000a>2]              => 200 0
      call|PUT|KEYS/@-half|"<d800>"                        => invalid
      put|@-half|"\\ud800"                                 => 200
      put|@-<dc00>|1                                       => invalid
      get|@-?                                              => missing
      put|..|4                                             => 200
      get|..                                               => 4
      get|.                                                => missing
      put|@-<0000><0009><000a><2028>|"<2028><0085>"        => 200
      get|@-<0000><0009><000a><2028>                       => "<2028><0085>"
      put|@-header|1|Idempotency-Key|größe                 => invalid
      put|@-header|1|Idempotency-Key|a<000d><000a>X: y     => invalid
      put|@-header|1|If-Match|<unset>                      => invalid
      get|@-header                                         => missing
      put|@-letters|"CYRILLIC"                             => 200
      get|@-letters                                        => "CYRILLIC"
      put|@-large|"CYRILLICCYRILLICCYRILLIC"               => 413 too_large not_applied
      share|@-worker                                       => 8
      """;

  @ParameterizedTest
  @EnumSource
  void aCallDoesWhatItWasAskedOrIsRefused(Language language) {
    ClientProcess client = client(language);
    for (String row : TEXTS.lines().toList()) {
      String[] sides =
          row.replace("@", language.name())
              .replace("KEYS", "/v1/keyspaces/default/keys")
              .replace("CYRILLIC", "ж".repeat(200_000))
              .split(" +=> ", -1);
      assertThatCode(() ->
              client
                  .send(sides[0].split("\\|", -1))
                  .expect(sides[1].replace("<2028><0085>", "\u2028\u0085")))
          .as(row)
          .doesNotThrowAnyException();
    }
  }

  /** An increment has an idempotency key. A write to a quorum keyspace has none. */
  @Test
  void aBrokenConnectionLeadsToTheNextNodeUnlessAWriteCouldBeAppliedTwice() {
    String others = urls();
    Stream.of(Language.values())
        .collect(Collectors.toMap(language -> language + "-broken", this::client))
        .entrySet()
        .stream()
        .map(each ->
            CompletableFuture.runAsync(
                () -> breakConnections(each.getValue(), each.getKey(), others),
                task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private static void breakConnections(ClientProcess client, String key, String others) {
    int count = 0;
    for (FaultyProxy.Failure failure : FaultyProxy.Failure.values()) {
      for (boolean isRaft : List.of(true, false)) {
        try (FaultyProxy proxy = new FaultyProxy(ground.port(1))) {
          String urls = "https://127.0.0.1:" + proxy.port() + "," + others;
          client.connect(urls, isRaft ? "default" : "carts", 8000, isRaft, token, ca);
          client.send("call", "GET", "/health/live", "").expect("200 0");
          proxy.fail(failure);
          if (isRaft) client.send("increment", key).expect("" + ++count);
          else
            client
                .send("put", key + failure, "1")
                .expect(failure.takesTheRequest ? "0 no_answer unknown" : "200");
        } catch (IOException | InterruptedException | AssertionError failed) {
          throw new AssertionError(failure + (isRaft ? " with" : " without") + " a key", failed);
        }
      }
    }
  }

  @Test
  void theLibraryJoinsCallsOverTlsWithItsToken() {
    String[] urls = urls().split(",", -1);
    FolkmootClient.Builder builder = FolkmootClient.builder(urls).timeout(PATIENCE).ca(Path.of(ca));
    try (FolkmootClient client = builder.token(token).build();
        FolkmootClient stranger = builder.token("fmt_wrong").build()) {
      List<CompletableFuture<Long>> sums =
          IntStream.range(0, 300)
              .mapToObj(call -> client.keyspace("default").increment("library", 1))
              .toList();
      assertThat(sums.stream().map(CompletableFuture::join))
          .doesNotHaveDuplicates()
          .contains(1L, 300L);
      assertThat(ground.cluster().nodes())
          .anyMatch(node -> Http.get(node, "/metrics").text().contains("/v1/multi"));
      assertThatThrownBy(stranger.keyspace("default").put("library", 0)::join)
          .hasMessageEndingWith("(unauthorized)");
    }
  }

  private ClientProcess client(Language language) {
    ClientProcess client = new ClientProcess(language);
    started.add(client);
    client.connect(urls(), "default", 60_000, true, token, ca);
    return client;
  }

  /** The leader comes first, so that its end cuts the watches. */
  private static String urls() {
    return String.join(
        ",",
        Stream.concat(Stream.of(leader()), ground.cluster().nodes().stream())
            .map(ClusterNode::url)
            .distinct()
            .toList());
  }

  private static ClusterNode leader() {
    List<ClusterNode> found = new ArrayList<>();
    Poll.until(
        "a leader",
        () -> {
          for (ClusterNode node : ground.cluster().nodes()) {
            // Clients learn the ids of the nodes in this way.
            assertThat(Http.get(node, "/health/live").headers())
                .containsEntry("x-served-by", node.id());
            if (Http.get(node, "/status").json().path("role").asText().equals("leader"))
              return found.add(node);
          }
          return false;
        });
    return found.get(0);
  }

  private static void moot(String... words) {
    Said said = ground.moot(words);
    assertThat(said.code()).as(said.toString()).isZero();
  }
}
