package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.deploy.command.Shell;
import folkmoot.gateway.json.BackupLine;
import folkmoot.node.InProcessNode;
import folkmoot.node.Poll;
import folkmoot.protocol.access.AccessTokens;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Parked;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Uses nodes with an access file. A token here is the text {@code ROLE:KEYSPACES}, and JSON has
 * single quotes.
 */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class AccessIT {
  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.unhurried(
          3,
          "-Dfolkmoot.gateway.access.reload=100ms",
          "-Dfolkmoot.monitor.hot-key-writes=1",
          "-Dfolkmoot.journal.segment-bytes=1MiB",
          "-Dfolkmoot.journal.batch-bytes=1MiB",
          "-Dfolkmoot.journal.retained-bytes=6MiB",
          "-Dfolkmoot.journal.reserve-bytes=8MiB");

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String ROOT = "admin:*";
  private static final String TEAM = "admin:team-*";
  private static final Message PAID =
      new Message(1, new EntityId("order", "7"), CodeVersion.of(1), "Paid", "{}".getBytes(UTF_8));
  private static final String ORDERS = "{'name':'orders'}";
  private static final List<String> VALID =
      Stream.of("read", "write", "admin")
          .flatMap(role ->
              Stream.of("-", "orders", "default", "_services", "*")
                  .map(keyspace -> role + ":" + keyspace))
          .toList();

  private static List<InProcessNode> nodes;
  private static InProcessNode node;

  @BeforeAll
  static void start() throws Exception {
    writeTokens();
    nodes = ground.inThisJvm(3);
    node = nodes.get(0).start(settings("FAULTS_ENABLED", "true")).awaitReady();
    expect(201, ROOT, "POST", "/v1/keyspaces", ORDERS);
  }

  private static Map<String, String> settings(String name, String value) {
    Map<String, String> settings =
        new TreeMap<>(Map.of("PEERS", "", "ACCESS_FILE", ground.file("access").toString()));
    settings.put(name, value);
    return settings;
  }

  private static String line(String token) {
    return "client " + token.replace(':', ' ') + " " + AccessTokens.hash(token);
  }

  private static void writeTokens(String... more) throws IOException {
    List<String> lines = new ArrayList<>(List.of(more));
    VALID.forEach(token -> lines.add(line(token)));
    lines.add(line("admin:_services,orders"));
    lines.add(line(TEAM));
    lines.add("caller admin team-* " + AccessTokens.hash("caller"));
    lines.add("caller write _services " + AccessTokens.hash("caller"));
    lines.add("old admin * " + AccessTokens.hash("expired") + " 2001-01-01");
    Files.move(
        Files.write(ground.file("next"), lines),
        ground.file("access"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  private static HttpResponse<Stream<String>> send(
      int port, String token, String method, String path, String body, String... headers)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .timeout(PATIENCE)
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    if (!token.isEmpty()) request.header("Authorization", "Bearer " + token);
    if (headers.length > 0) request.headers(headers);
    return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofLines());
  }

  /** Reads a body; of {@code /v1/events} only two views. */
  private static String text(HttpResponse<Stream<String>> response) {
    AtomicInteger views = new AtomicInteger();
    try (Stream<String> lines = response.body()) {
      return lines
          .takeWhile(line -> !line.equals("event: view") || views.incrementAndGet() < 3)
          .collect(Collectors.joining("\n"));
    }
  }

  private static int status(int port, String token, String method, String path, String body)
      throws Exception {
    HttpResponse<Stream<String>> response = send(port, token, method, path, body);
    if (!method.equals("HEAD")
        && response.headers().firstValue("Content-Type").orElse("").startsWith("text/event-stream"))
      response.body().close();
    else text(response);
    return response.statusCode();
  }

  private static String expect(
      int status, String token, String method, String path, String body, String... headers)
      throws Exception {
    HttpResponse<Stream<String>> response = send(node.port(), token, method, path, body, headers);
    String text = text(response);
    assertThat(response.statusCode()).as("%s %s: %s", method, path, text).isEqualTo(status);
    return text;
  }

  private static String get(String token, String path) throws Exception {
    return expect(200, token, "GET", path, "");
  }

  @Test
  void everyRouteNeedsItsDocumentedRight() throws Exception {
    tryAllRoutes(node.port(), true);
  }

  private static void tryAllRoutes(int port, boolean alsoAllowed) throws Exception {
    for (DocumentedRight right : DocumentedRight.ofAllRoutes())
      for (String token :
          Stream.concat(Stream.of("", "unknown", "expired"), VALID.stream()).toList()) {
        Optional<Integer> refusal = right.refusalOf(token);
        if (refusal.isEmpty() && !alsoAllowed) continue;
        int status =
            status(
                port,
                token,
                right.method(),
                right.path(),
                right.method().matches("PUT|POST") ? ORDERS : "");
        if (refusal.isPresent())
          assertThat(status).as("%s with '%s'", right, token).isEqualTo(refusal.get());
        else assertThat(status).as("%s with '%s'", right, token).isNotIn(401, 403, 500);
        if (status == 200 && right.method().equals("DELETE") && right.path().endsWith("/orders"))
          expect(201, ROOT, "POST", "/v1/keyspaces", ORDERS);
      }
  }

  @Test
  void aFullDiskRefusesTheSameRequests() throws Exception {
    RawNode full = new RawNode(ground, 3);
    try (SmallDisk disk = SmallDisk.over(full.data(), 64)) {
      full.start(disk.inside(), settings("FAULTS_ENABLED", "true"));
      Poll.until(full::log, full::isReady);
      disk.leave(0);
      Poll.until(
          full::log,
          () -> text(send(full.port(), ROOT, "GET", "/status", "")).contains("\"disk\":\"none\""));
      tryAllRoutes(full.port(), false);
      full.kill();
    }
  }

  @Test
  void aSagaNeedsTheKeyspacesOfAllItsSteps() throws Exception {
    String task = "{'txn':{'keyspace':'%s','then':[{'delete':{'key':'a'}}]}}";
    String saga =
        "{'name':'s','steps':[{'name':'a','action':T},{'name':'b','action':T,'compensation':T}]}"
            .replace("T", task);
    String token = "admin:_services,orders";
    for (String other : List.of("default", "absent")) {
      expect(403, token, "POST", "/v1/sagas", saga.formatted("orders", other, other));
      expect(403, token, "POST", "/v1/sagas", saga.formatted("orders", "orders", other));
    }
    String allowed = saga.formatted("orders", "orders", "orders");
    String path =
        "/v1/sagas/"
            + new ObjectMapper()
                .readTree(expect(202, token, "POST", "/v1/sagas", allowed, "Idempotency-Key", "s"))
                .get("id")
                .asText();
    assertThat(get(token, path + "?waitMs=30000")).contains("completed");
    expect(403, "admin:_services", "POST", "/v1/sagas", allowed, "Idempotency-Key", "s");
    expect(403, "admin:_services", "POST", path + "/cancel", "");
    expect(403, "admin:_services", "POST", path + "/resolve", "{'as':'retry','note':'n'}");
    expect(409, token, "POST", path + "/cancel", "");
    expect(403, token, "GET", "/v1/keyspaces/_services/export", "");
    expect(403, token, "POST", "/v1/keyspaces/%5Fservices/import", "");
    get("read:*", "/v1/keyspaces/_services/export");
  }

  private static String record(String key, byte[] value) {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    BackupLine.write(new BackupRecord(key, value), line);
    return line.toString(UTF_8);
  }

  private static String event(String stream, int number, byte[] data) {
    return record(
        StreamKeys.event(stream, number),
        StreamEvent.stored(number, 1, StreamEvent.proposed("", data)));
  }

  private static String call(String target, int number) {
    Call call = new Call(target, "/refund", PAID.body(), PAID, PAID, 0);
    return event(EntityKeys.calls("order"), number, call.encode());
  }

  private static Message failedActivity(String name) {
    return new Message(1, PAID.to(), CodeVersion.of(1), name, PAID.body())
        .with(new Attachment.FailedActivity(2, 0, "It is down."));
  }

  @Test
  void importingACallToAParticipantNeedsTheRightOfSagas() throws Exception {
    expect(201, TEAM, "POST", "/v1/keyspaces", "{'name':'team-a','content':'entities'}");
    String path = "/v1/keyspaces/team-a/import";
    String harmless = call("@mail", 1) + event(EntityKeys.inbox("order"), 2, PAID.encode());

    assertThat(expect(403, TEAM, "POST", path, harmless + call("pay", 3)))
        .contains("Record 3", "participant", "write", "_services");
    assertThat(get(TEAM, "/v1/keyspaces/team-a/export")).doesNotContain("order");
    expect(400, TEAM, "POST", path + "?mode=bulk", call("pay", 3));
    expect(400, TEAM, "POST", "/v1/keyspaces/team-a/stage?step=page&load=1&page=0", call("pay", 3));
    expect(200, TEAM, "POST", path, harmless);
    expect(200, "caller", "POST", path, call("pay", 3));
    assertThat(node.log()).containsPattern("token=caller .*/import keyspace=team-a status=200");
  }

  @Test
  void anImportedFailedActivityMustNameAnActivity() throws Exception {
    expect(201, TEAM, "POST", "/v1/keyspaces", "{'name':'team-b','content':'entities'}");
    for (String name : List.of("pay", "", "@", "@mail")) {
      Message failed = failedActivity(name);
      for (String record :
          List.of(
              event(EntityKeys.PARKED, 1, new Parked(failed, "It is down.").encode()),
              event(EntityKeys.inbox("order"), 2, failed.encode()),
              event(EntityKeys.outbox(0), 3, failed.encode()),
              record(EntityKeys.timer(PAID.to(), "soon", 1), failed.encode())))
        if (name.equals("@mail")) expect(200, TEAM, "POST", "/v1/keyspaces/team-b/import", record);
        else
          assertThat(expect(400, ROOT, "POST", "/v1/keyspaces/team-b/import", record))
              .contains("must name an activity");
    }
    expect(200, TEAM, "DELETE", "/v1/keyspaces/team-b", "");
  }

  @Test
  void aRestoreChecksTheRightForCallsBeforeItWrites() throws Exception {
    for (String name : List.of("team-c", "team-d"))
      expect(201, TEAM, "POST", "/v1/keyspaces", "{'name':'" + name + "','content':'entities'}");
    expect(200, ROOT, "POST", "/v1/keyspaces/team-c/import", call("@mail", 1));
    expect(200, ROOT, "POST", "/v1/keyspaces/team-d/import", call("pay", 1));
    Path token = ground.file("token");
    Shell moot =
        new Shell(ground.home(), ground.installation())
            .export("MOOT_URL", "http://127.0.0.1:" + node.port())
            .export("MOOT_TOKEN_FILE", Files.writeString(token, "caller"));
    String file = ground.file("teams.zip").toString();
    assertThat(moot.run("backup", file, "--keyspace", "team-c,team-d")).as(moot::err).isZero();
    String both = "team-c=team-e,team-d=team-f";

    Files.writeString(token, TEAM);
    assertThat(moot.run("restore", file, "--keyspace", both, "--dry-run")).isEqualTo(4);
    assertThat(moot.run("restore", file, "--keyspace", both)).isEqualTo(4);
    assertThat(moot.err()).contains("team-f", "participant", "write in _services");
    assertThat(get(TEAM, "/v1/keyspaces")).doesNotContain("team-e", "team-f");
    assertThat(moot.run("restore", file, "--keyspace", "team-c=team-e")).as(moot::err).isZero();
    Files.writeString(token, "caller");
    assertThat(moot.run("restore", file, "--keyspace", "team-d=team-f")).as(moot::err).isZero();
  }

  @Test
  @Order(Integer.MAX_VALUE - 1)
  void anAlertNamesASpareWithoutAnAccessFile() throws Exception {
    Map<String, String> unguarded = settings("JOIN", "127.0.0.1:" + node.port());
    unguarded.putAll(Map.of("ACCESS_FILE", "", "SPARE_AFTER", "1h", "INSECURE", "true"));
    unguarded.put("folkmoot.gateway.access.reload", "1 s");
    InProcessNode spare = nodes.get(2).start(unguarded);
    try {
      String firing = "(?s).*\"less_guarded\",\"state\":\"firing\"[^}]*node-3.*";
      Poll.until(spare::log, () -> get("read:-", "/v1/alerts").matches(firing));
      assertThat(get("read:-", "/v1/cluster")).contains("\"state\":\"spare\"");
    } finally {
      spare.stop();
    }
  }

  @Test
  void anIdempotencyKeyReplaysNothingOfAnotherKeyspace() throws Exception {
    String read = "{'then':[{'get':{'key':'pin'}},{'delete':{'key':'pin'}}]}";
    expect(200, ROOT, "PUT", "/key/pin", "'hidden'");
    assertThat(expect(200, ROOT, "POST", "/v1/keyspaces/default/txn", read, "Idempotency-Key", "k"))
        .contains("hidden");
    expect(403, "write:orders", "POST", "/v1/keyspaces/default/txn", read, "Idempotency-Key", "k");
    assertThat(
            expect(
                200,
                "write:orders",
                "POST",
                "/v1/keyspaces/orders/txn",
                read,
                "Idempotency-Key",
                "k"))
        .doesNotContain("hidden");
  }

  @Test
  void theMonitorShowsNoKeyOfAnotherKeyspace() throws Exception {
    expect(201, ROOT, "POST", "/v1/keyspaces", "{'name':'carts','strategy':'multi_master'}");
    ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    Future<?> writes =
        writer.scheduleWithFixedDelay(AccessIT::contend, 0, 50, TimeUnit.MILLISECONDS);
    try {
      Poll.until(
          "the alert fires",
          () -> get(ROOT, "/v1/events").contains("hot_key fires. The key \\\"secret"));
      for (String path :
          List.of("/status", "/v1/cluster", "/v1/events", "/v1/alerts", "/v1/conflicts"))
        assertThat(get("read:*", path)).as(path).contains("secret");
      for (DocumentedRight right : DocumentedRight.ofAllRoutes())
        if (right.method().equals("GET") && right.need().equals("any token"))
          assertThat(text(send(node.port(), "admin:orders", "GET", right.path(), "")))
              .as(right.path())
              .doesNotContain("secret");
      assertThat(get("read:*", "/v1/conflicts")).contains("carts");
      assertThat(get("read:default", "/v1/conflicts")).contains("secret").doesNotContain("carts");
      assertThat(get("read:orders", "/v1/keyspaces")).contains("orders").doesNotContain("carts");
      assertThat(node.log()).contains("event=admin").doesNotContain("secret", ROOT);
      assertThat(writes).isNotDone();
    } finally {
      writer.shutdown();
    }
  }

  private static void contend() {
    assertDoesNotThrow(() -> {
      expect(200, ROOT, "PUT", "/key/secret", "1");
      expect(412, ROOT, "PUT", "/key/secret", "2", "If-None-Match", "*");
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"# revoked", "guest read orders HASH", "guest read * HASH 2001-01-01"})
  void streamsEndWhenTheirTokenLosesItsRight(String change) throws Exception {
    String hash = AccessTokens.hash("guest");
    String keys = "/v1/keyspaces/default/keys";
    writeTokens("guest read * " + hash);
    Poll.until("the token is valid", () -> status(node.port(), "guest", "GET", keys, "") == 200);
    List<Stream<String>> streams = new ArrayList<>();
    for (String path :
        List.of("/v1/keyspaces/default/watch", "/v1/streams/subscribe", "/v1/events"))
      streams.add(send(node.port(), "guest", "GET", path, "").body());
    try (Stream<String> unaffected =
        send(node.port(), "read:default", "GET", "/v1/keyspaces/default/watch", "").body()) {
      writeTokens(change.replace("HASH", hash));
      Poll.until(
          "the token is refused", () -> status(node.port(), "guest", "GET", keys, "") != 200);
      expect(200, ROOT, "PUT", "/key/k", "'afterwards'");
      assertThat(unaffected.anyMatch(line -> line.contains("afterwards"))).isTrue();
    }
    for (Stream<String> stream : streams)
      assertThat(stream.limit(1000).collect(Collectors.joining("\n")))
          .doesNotContain("afterwards")
          .endsWith("event: end\ndata: {\"reason\":\"access_changed\"}\n");
  }

  @Test
  void aWrongFileStopsOnlyANodeThatStarts() throws Exception {
    writeTokens("nonsense");
    try {
      Poll.until(
          node::log, () -> get(ROOT, "/metrics").contains("\nfolkmoot_access_file_usable 0"));
      RawNode second = new RawNode(ground, 2).start(settings("JOIN", ""));
      assertThat(second.exitCode()).isEqualTo(2);
      assertThat(second.log())
          .startsWith("folkmoot: ACCESS_FILE ")
          .contains("line 1")
          .hasLineCount(1);
      assertThat(node.log()).containsOnlyOnce("is refused: line 1");
    } finally {
      writeTokens();
    }
    Poll.until(node::log, () -> get(ROOT, "/metrics").contains("\nfolkmoot_access_file_usable 1"));
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void aNodeJoinsAndForwardsWithoutAToken() throws Exception {
    InProcessNode second = nodes.get(1).start(settings("JOIN", "127.0.0.1:" + node.port()));
    Poll.until(
        second::log,
        () ->
            status(node.port(), ROOT, "POST", "/v1/cluster/nodes", "{'nodeId':'node-2'}") / 100
                == 2);
    Poll.until(
        second::log,
        () ->
            second.isReady()
                && status(second.port(), "write:default", "PUT", "/key/joined", "1") == 200);
    assertThat(status(second.port(), "", "PUT", "/key/joined", "2")).isEqualTo(401);
  }
}
