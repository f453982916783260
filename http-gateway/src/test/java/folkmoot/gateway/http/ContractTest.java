package folkmoot.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import folkmoot.gateway.FakeFaultInjector;
import folkmoot.gateway.hold.CutId;
import folkmoot.protocol.access.AccessTokens;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** Holds every route, status and field of the served {@code openapi.yaml} against the gateway. */
@Tag("long")
class ContractTest {
  private static final String KEY = "/key/{key}";
  private static final String V1_KEY = "/v1/keyspaces/{keyspace}/keys/{key}";
  private static final String FAULTS = "/v1/faults";
  private static final String FAULT = "/v1/faults/{id}";
  private static final String INCREMENT = "/v1/keyspaces/{keyspace}/keys/{key}/increment";
  private static final String OPS = "/v1/keyspaces/{keyspace}/keys/{key}/ops";
  private static final String KEYSPACES = "/v1/keyspaces";
  private static final String KEYSPACE = "/v1/keyspaces/{keyspace}";
  private static final String SCAN = "/v1/keyspaces/{keyspace}/keys";
  private static final String REPLICAS = "/v1/keyspaces/{keyspace}/keys/{key}/replicas";
  private static final String TXN = "/v1/keyspaces/{keyspace}/txn";
  private static final String WATCH = "/v1/keyspaces/{keyspace}/watch";
  private static final String RUNBOOK = "/v1/runbooks/{name}";
  private static final String RECOVERY = "/v1/cluster/recovery";
  private static final String NODES = "/v1/cluster/nodes";
  private static final String NODE = "/v1/cluster/nodes/{id}";
  private static final String DISK = "/v1/cluster/nodes/{id}/disk";
  private static final String EXPORT = "/v1/keyspaces/{keyspace}/export";
  private static final String IMPORT = "/v1/keyspaces/{keyspace}/import";
  private static final String VERIFY = "/v1/keyspaces/{keyspace}/verify";
  private static final String MULTI = "/v1/multi";
  private static final String BATCH = "/v1/keyspaces/{keyspace}/batch";

  /**
   * Brought about elsewhere: a body in driblets (HostileTest), an engine that is silent, a limit of
   * the door that does not ask for what (OverloadTest).
   */
  private static final SortedSet<String> ELSEWHERE =
      new TreeSet<>(
          java.util.List.of(
              "PUT " + KEY + " 408",
              "PUT " + V1_KEY + " 408",
              "POST " + BATCH + " 408",
              "POST " + MULTI + " 408",
              "POST " + MULTI + " 429",
              "POST " + TXN + " 408",
              "POST " + IMPORT + " 408",
              "POST " + INCREMENT + " 408",
              "POST " + OPS + " 408",
              "POST " + FAULTS + " 408",
              "POST " + KEYSPACES + " 408",
              "PUT " + DISK + " 408",
              "POST " + NODES + " 408",
              "POST " + RECOVERY + " 408",
              "GET " + NODES + " 503",
              "GET " + KEYSPACES + " 503",
              "GET " + REPLICAS + " 429",
              "GET " + REPLICAS + " 504",
              // MonitorRoutesTest has the streams, and two runbooks at once.
              "GET /v1/events 200",
              "GET /v1/events 429",
              "GET " + RUNBOOK + " 429",
              // EndedPartsTest has these.
              "GET " + FAULTS + " 503",
              "GET " + FAULT + " 503",
              "POST " + FAULTS + " 504",
              "DELETE " + FAULTS + " 504",
              "DELETE " + FAULT + " 504",
              "GET /status 504"));

  /** What an answer bears only if the question was of a certain kind. */
  private static final java.util.List<String> SOMETIMES =
      java.util.List.of("X-Consistency-Scope", "X-Served-Region", "X-Causal-Context", "Warning");

  /** What an answer bears only where there is a log. */
  private static final java.util.List<String> LOGGED =
      java.util.List.of("X-Staleness-Ms", "X-Session-Token");

  private static GatewayServerFixture door;
  private static GatewayServerFixture unready;
  private static GatewayServerFixture narrowed;
  private static GatewayServerFixture guarded;
  private static JsonNode contract;
  private static Schema schema;

  private final SortedSet<String> seen = new TreeSet<>(ELSEWHERE);

  @BeforeAll
  static void open(@TempDir Path folder) throws IOException {
    Path tokens =
        Files.writeString(
            folder.resolve("access"), "monitor read - " + AccessTokens.hash("monitor"));
    guarded = new GatewayServerFixture("access.file = \"" + tokens + "\"");
    door =
        new GatewayServerFixture(
            "max-value-bytes = 1000", "max-batch-bytes = 1000", "leader-wait = 100 ms");
    unready = new GatewayServerFixture(false);
    narrowed = new GatewayServerFixture("write-origins = \"https://ops.example\"");
    HttpResponse<String> served = door.get("/openapi.yaml");
    assertThat(served.headers().firstValue("Content-Type").orElse(""))
        .startsWith("application/yaml");
    Map<String, Object> yaml =
        new Yaml(new SafeConstructor(new LoaderOptions())).load(served.body());
    contract = new ObjectMapper().valueToTree(yaml);
    schema = new Schema(contract);
  }

  @AfterAll
  static void close() {
    door.close();
    unready.close();
    narrowed.close();
    guarded.close();
  }

  @Test
  void everythingThatIsDescribedIsSoAndEverythingThatHappensIsDescribed() {
    for (String path : new String[] {KEY, V1_KEY}) {
      key(path);
      conditions(path);
    }
    batch();
    multi();
    bundles();
    scan();
    replicas();
    increment();
    transaction();
    merging();
    patch();
    keyspaces();
    nodes();
    disk();
    watch();
    backup();
    cuts();
    stage();
    noKeyspace();
    faults();
    monitor();
    forEachDescribed("401", (method, path) -> probe(guarded, method, path, filled(path), ""));
    forEachDescribed("403", this::forbidden);
    forEachDescribed("415", this::compressed);
    probe(door, "GET", "/v1/conflicts", "/v1/conflicts", "");
    probe(door, "GET", "/status", "/status", "");
    probe(door, "GET", "/health/live", "/health/live", "");
    probe(door, "GET", "/health/ready", "/health/ready", "");
    probe(unready, "GET", "/health/ready", "/health/ready", "");
    probe(door, "GET", "/metrics", "/metrics", "");
    probe(door, "GET", "/openapi.yaml", "/openapi.yaml", "");
    assertThat(described()).filteredOn(what -> !seen.contains(what)).as("never seen").isEmpty();
    assertThat(seen).isSubsetOf(described());
  }

  private void key(String path) {
    String large = "\"" + "x".repeat(1000) + "\"";
    probe(door, "PUT", path, path.replace("{key}", "here"), "{\"a\":[1,null]}");
    probe(door, "PUT", path, path.replace("{key}", "here"), "nonsense");
    probe(door, "PUT", path, path.replace("{key}", "here?consistency=banana"), "1");
    probe(door, "PUT", path, path.replace("{key}", "here"), large);
    for (String method : new String[] {"GET", "HEAD", "DELETE"})
      probe(door, method, path, path.replace("{key}", "here"), "");
    for (String method : new String[] {"GET", "HEAD", "DELETE"})
      probe(door, method, path, path.replace("{key}", "nowhere"), "");
    for (String method : new String[] {"GET", "PUT", "DELETE"}) {
      String body = method.equals("PUT") ? "1" : "";
      for (String trouble :
          new String[] {"!refused", "!overloaded", "!unavailable", "!no-leader", "!silence"})
        probe(door, method, path, path.replace("{key}", trouble + "?timeout=200"), body);
      probe(door, method, path, path.replace("{key}", "!seen-lost"), body);
      probe(door, method, path, path.replace("{key}", "!seen-lost"), body);
      if (method.equals("GET")) continue;
      probe(door, method, path, path.replace("{key}", "!few-copies"), body);
      probe(door, method, path, path.replace("{key}", "!few-copies"), body);
      probe(door, method, path, path.replace("{key}", "!unknown?timeout=200"), body);
      probe(door, method, path, path.replace("{key}", "!reused"), body);
    }
  }

  private void conditions(String path) {
    String here = path.replace("{key}", "there").replace("{keyspace}", "default");
    probe(door, "PUT", path, here, "1");
    String etag = door.get(here).headers().firstValue("ETag").orElseThrow();
    for (String method : new String[] {"GET", "HEAD"}) {
      probe(door, method, path, here, "", "If-None-Match", etag);
      probe(door, method, path, here, "", "If-Match", "\"0\"");
    }
    probe(door, "PUT", path, here, "1", "If-Match", "\"0\"");
    probe(door, "DELETE", path, here, "", "If-None-Match", "*");
    probe(door, "GET", path, here, "", "If-Match", "nonsense");
  }

  private void replicas() {
    probe(door, "GET", REPLICAS, REPLICAS.replace("{key}", "here"), "");
    probe(door, "GET", REPLICAS, REPLICAS.replace("{key}", "here") + "?w=2", "");
  }

  private void scan() {
    for (int i = 0; i < 3; i++) door.put("/key/scan-" + i, "[1]");
    probe(door, "GET", SCAN, SCAN + "?prefix=scan-&limit=2", "");
    probe(door, "GET", SCAN, SCAN + "?prefix=scan-", "");
    probe(door, "GET", SCAN, SCAN + "?cursor=x", "");
    probe(door, "GET", SCAN, SCAN + "?prefix=scan-&values=false", "");
    probe(door, "DELETE", SCAN, SCAN + "?prefix=scan-", "");
    probe(door, "DELETE", SCAN, SCAN, "");
    probe(door, "DELETE", SCAN, elsewhere(SCAN) + "?prefix=a", "");
    door.send(
        "POST",
        TXN.replace("{keyspace}", "default"),
        "{\"then\":[{\"get\":{\"key\":\"a\"}},{\"put\":{\"key\":\"!unknown\",\"value\":1}}]}");
    for (String trouble : new String[] {"!overloaded", "!unavailable", "!reused", "!unknow"})
      probe(door, "DELETE", SCAN, SCAN + "?timeout=200&prefix=" + trouble, "");
    for (String trouble : new String[] {"!overloaded", "!unavailable", "!silence", "!seen-lost"})
      probe(door, "GET", SCAN, SCAN + "?timeout=200&prefix=" + trouble, "");
  }

  private void increment() {
    String at = INCREMENT.replace("{key}", "count");
    probe(door, "POST", INCREMENT, at, "");
    probe(door, "POST", INCREMENT, at, "{\"by\":\"1\"}");
    probe(door, "POST", INCREMENT, at, "{\"by\":" + "1".repeat(2000) + "}");
    for (String trouble :
        new String[] {"!overloaded", "!unavailable", "!unknown", "!reused", "!not-an-integer"})
      probe(door, "POST", INCREMENT, INCREMENT.replace("{key}", trouble) + "?timeout=200", "");
  }

  private void transaction() {
    probe(door, "POST", TXN, TXN, "{\"then\":[{\"put\":{\"key\":\"t\",\"value\":[1]}}]}");
    String steps =
        "[{\"get\":{\"key\":\"t\"}},{\"get\":{\"key\":\"no\"}},{\"delete\":{\"key\":\"t\"}}]";
    String compare = "[{\"key\":\"t\",\"op\":\"absent\"}]";
    probe(door, "POST", TXN, TXN, "{\"compare\":%s,\"else\":%s}".formatted(compare, steps));
    probe(door, "POST", TXN, TXN, "{}");
    String newer =
        "{\"then\":[{\"put\":{\"key\":\"n\",\"value\":1,\"ttl\":9}},{\"extend\":{\"key\":\"n\",\"ttl\":9}},{\"increment\":{\"key\":\"n\"}}]}";
    probe(door, "POST", TXN, TXN, newer);
    probe(unready, "POST", TXN, TXN, newer);
    for (String trouble :
        new String[] {"!large-results", "!overloaded", "!unavailable", "!unknown", "!reused"})
      probe(
          door,
          "POST",
          TXN,
          TXN + "?timeout=200",
          "{\"then\":[{\"get\":{\"key\":\"%s\"}}]}".formatted(trouble));
  }

  private void merging() {
    probe(door, "POST", KEYSPACES, KEYSPACES, "{\"name\":\"merging\",\"strategy\":\"crdt\"}");
    String count = "{\"type\":\"g_counter\",\"op\":\"increment\"}";
    String flag = "{\"type\":\"flag\",\"op\":\"enable\"}";
    for (String key : new String[] {"count", "two-types", "!few", "!unknown", "!overloaded"})
      probe(door, "POST", OPS, merging(key) + "?w=2", count);
    probe(door, "POST", OPS, merging("count"), flag);
    probe(door, "POST", OPS, merging("count"), "{}");
    probe(door, "POST", OPS, merging("count"), count + " ".repeat(10_000));
    probe(door, "GET", V1_KEY, V1_KEY.replace("{keyspace}/keys/{key}", "merging/keys/count"), "");
    probe(door, "GET", KEYSPACE, KEYSPACE.replace("{keyspace}", "merging"), "");
    for (String key : new String[] {"count", "two-types", "nothing", "!few"})
      probe(
          door,
          "GET",
          REPLICAS,
          REPLICAS.replace("{keyspace}/keys/{key}", "merging/keys/" + key),
          "");
    String scan = SCAN.replace("{keyspace}", "merging");
    for (String query : new String[] {"limit=1", "r=1", "prefix=!few", "prefix=!overloaded"})
      probe(door, "GET", SCAN, scan + "?" + query, "");
    String watch = WATCH.replace("{keyspace}", "merging");
    for (String query : new String[] {"prefix=!slow", "from=1", "prefix=!too-many"})
      probe(door, "GET", WATCH, watch + "?" + query, "");
  }

  private void patch() {
    door.send(
        "POST", KEYSPACES, "{\"name\":\"fields\",\"strategy\":\"quorum\",\"conflicts\":\"merge\"}");
    String at = V1_KEY.replace("{keyspace}", "fields");
    for (String key : new String[] {"k", "!overloaded", "!unavailable", "!unknown"})
      probe(door, "PATCH", V1_KEY, at.replace("{key}", key) + "?timeout=200", "{}");
    probe(door, "PATCH", V1_KEY, at.replace("{key}", "k"), "{}" + " ".repeat(2000));
    probe(door, "PATCH", V1_KEY, V1_KEY.replace("{key}", "k"), "{}");
    probe(door, "PATCH", V1_KEY, at.replace("{key}", "!reused"), "{}");
    probe(door, "PATCH", V1_KEY, elsewhere(V1_KEY), "{}");
    for (String name :
        new String[] {"fields", "fields?w=1", "nowhere", "moving", "unavailable", "unknown"})
      probe(door, "PATCH", KEYSPACE, KEYSPACE.replace("{keyspace}", name), "{\"replicas\":2}");
    door.send("DELETE", KEYSPACES + "/fields", "");
  }

  private static String merging(String key) {
    return OPS.replace("{keyspace}", "merging").replace("{key}", key);
  }

  private void batch() {
    probe(door, "POST", BATCH, BATCH, "{\"updates\":{\"a\":1}}");
    probe(door, "POST", BATCH, BATCH, "{\"updates\":{}}");
    probe(door, "POST", BATCH, BATCH, "{\"updates\":{\"a\":\"" + "x".repeat(1000) + "\"}}");
    for (String trouble :
        new String[] {"!refused", "!overloaded", "!unavailable", "!unknown", "!reused"})
      probe(
          door,
          "POST",
          BATCH,
          BATCH + "?timeout=200",
          "{\"updates\":{\"%s\":1}}".formatted(trouble));
  }

  private void backup() {
    for (String trouble : new String[] {"none", "lost", "overloaded", "unavailable", "silence"}) {
      door.send("POST", KEYSPACES, "{\"name\":\"export-" + trouble + "\"}");
      probe(
          door,
          "GET",
          EXPORT,
          EXPORT.replace("{keyspace}", "export-" + trouble) + "?timeout=200",
          "");
    }
    for (String name :
        new String[] {
          "default",
          "merging",
          "nowhere",
          "export-overloaded",
          "export-unavailable",
          "export-silence"
        }) probe(door, "POST", VERIFY, VERIFY.replace("{keyspace}", name) + "?timeout=200", "");
    door.send("POST", KEYSPACES, "{\"name\":\"export-damaged\"}");
    probe(door, "GET", EXPORT, EXPORT.replace("{keyspace}", "export-damaged") + "?timeout=200", "");
    probe(door, "GET", EXPORT, EXPORT + "?partition=1", "");
    for (String key : new String[] {"a", "", "!overloaded", "!unavailable", "!unknown", "!reused"})
      probe(
          door,
          "POST",
          IMPORT,
          IMPORT + "?timeout=200",
          "{\"key\":\"" + key + "\",\"value\":1}\r\n");
    probe(
        door,
        "POST",
        IMPORT,
        IMPORT,
        "{\"key\":\"a\",\"value\":\"" + "x".repeat(1_100_000) + "\"}");
  }

  /** Uses the keyspaces of {@link #backup}. */
  private void cuts() {
    String cuts = "/v1/keyspaces/{keyspace}/cuts";
    for (String name :
        List.of("export-none", "merging", "nowhere", "export-overloaded", "export-unavailable"))
      probe(door, "POST", cuts, cuts.replace("{keyspace}", name), "");
    String path = cuts.replace("{keyspace}", "export-none");
    String cut =
        "{\"cut\":" + GatewayServerFixture.json(door.send("POST", path, "")).get("cut") + "}";
    for (String verb : List.of("/renew", "/close")) {
      for (String body : List.of(cut, "{}", " ".repeat(9000)))
        probe(door, "POST", cuts + verb, path + verb, body);
      probe(door, "POST", cuts + verb, cuts + verb, cut);
      probe(door, "POST", cuts + verb, elsewhere(cuts + verb), cut);
      // The pipeline gives these, as for all other routes.
      for (int status : new int[] {429, 503}) seen.add("POST " + cuts + verb + " " + status);
    }
    String group =
        GatewayServerFixture.json(door.get(KEYSPACES + "/export-overloaded"))
            .at("/groups/0/id")
            .asText();
    String ofBusyCopies = "{\"cut\":\"" + new CutId(group, 1, List.of(1L)).text() + "\"}";
    assertThat(
            door.send("POST", KEYSPACES + "/export-overloaded/cuts/renew", ofBusyCopies)
                .statusCode())
        .isEqualTo(429);
  }

  /** Uses the keyspaces of {@link #backup}. BackupIT has loads that succeed, and a 409. */
  private void stage() {
    String stage = "/v1/keyspaces/{keyspace}/stage";
    String open = "?step=open&name=0000000000000001&timeout=200";
    for (String name :
        List.of(
            "export-none",
            "merging",
            "nowhere",
            "export-overloaded",
            "export-unavailable",
            "export-silence"))
      probe(door, "POST", stage, stage.replace("{keyspace}", name) + open, "");
    probe(door, "POST", stage, stage + "?step=page", " ".repeat(1_100_000));
    seen.add("POST " + stage + " 409");
  }

  private void multi() {
    probe(door, "POST", MULTI, MULTI, "{\"id\":1,\"method\":\"GET\",\"path\":\"/key/a\"}");
    probe(door, "POST", MULTI, MULTI, "{}");
    probe(door, "POST", MULTI, MULTI, " ".repeat(1_100_000));
  }

  /** A call with an empty key fails alone. BundlesTest of the nodes has calls that succeed. */
  private void bundles() {
    door.send("POST", KEYSPACES, "{\"name\":\"events\",\"content\":\"streams\"}");
    door.send("POST", KEYSPACES, "{\"name\":\"actors\",\"content\":\"entities\"}");
    for (Bundle.Verb verb :
        java.util.List.of(
            Bundle.Verb.GET, Bundle.Verb.PUT, Bundle.Verb.APPEND, Bundle.Verb.COMMAND)) {
      String route = "/v1/keyspaces/{keyspace}/bundles/" + verb.kind().label();
      String path =
          switch (verb) {
            case APPEND -> route.replace("{keyspace}", "events");
            case COMMAND -> route.replace("{keyspace}", "actors");
            default -> route;
          };
      String[] key =
          verb == Bundle.Verb.GET ? new String[0] : new String[] {"Idempotency-Key", "k"};
      byte[] body =
          BundleCodec.write(java.util.List.of(new Bundle.Item(verb, "", new byte[0], 0, 0)));
      probe(door, "POST", route, path, new String(body, UTF_8), key);
      probe(door, "POST", route, path, "{}", key);
      probe(door, "POST", route, path, " ".repeat(1_100_000), key);
      probe(door, "POST", route, route.replace("{keyspace}", "none"), "{}", key);
      // The pipeline gives these, as for all other routes.
      for (int status : new int[] {408, 429, 503}) seen.add("POST " + route + " " + status);
    }
  }

  private void keyspaces() {
    probe(door, "POST", KEYSPACES, KEYSPACES, "{\"name\":\"made\",\"partitions\":2}");
    probe(door, "POST", KEYSPACES, KEYSPACES, "{\"name\":\"made\"}");
    probe(door, "POST", KEYSPACES, KEYSPACES, "{\"name\":\"Made\"}");
    probe(door, "POST", KEYSPACES, KEYSPACES, "{\"name\":\"x\"}" + " ".repeat(100_000));
    probe(door, "GET", KEYSPACES, KEYSPACES, "");
    probe(door, "GET", KEYSPACES, KEYSPACES + "?limit=2", "");
    for (String trouble : new String[] {"unavailable", "unknown"}) {
      String body = "{\"name\":\"%s\"}".formatted(trouble);
      probe(door, "POST", KEYSPACES, KEYSPACES, body);
      probe(door, "DELETE", KEYSPACE, KEYSPACE.replace("{keyspace}", trouble), "");
    }
    String made = KEYSPACE.replace("{keyspace}", "made");
    probe(door, "GET", KEYSPACE, made, "");
    probe(door, "GET", KEYSPACE, made + "?w=1", "");
    probe(door, "GET", KEYSPACE, KEYSPACE.replace("{keyspace}", "unavailable"), "");
    probe(door, "DELETE", KEYSPACE, KEYSPACE, "");
    probe(door, "DELETE", KEYSPACE, made, "");
    probe(door, "DELETE", KEYSPACE, made, "");
    probe(door, "GET", KEYSPACE, made, "");
  }

  private void nodes() {
    for (String rest : new String[] {"[]", "[],\"preview\":true", "[1]"})
      probe(door, "POST", RECOVERY, RECOVERY, "{\"lost\":" + rest + "}");
    for (String node :
        new String[] {"RECOVERY_REFUSED", "unavailable", "unknown", "x".repeat(20_000)})
      probe(door, "POST", RECOVERY, RECOVERY, "{\"lost\":[\"" + node + "\"]}");
    probe(door, "GET", NODES, NODES, "");
    probe(door, "GET", NODES, NODES + "?w=1", "");
    for (String node :
        new String[] {
          "node-4", "", "NODE_NOT_HEARD", "ANOTHER_DISK", "unavailable", "unknown", "x".repeat(2000)
        }) probe(door, "POST", NODES, NODES, "{\"nodeId\":\"" + node + "\"}");
    for (String node :
        new String[] {"node-2", "node-2?w=1", "node-9", "LAST_NODE", "unavailable", "unknown"})
      probe(door, "DELETE", NODE, NODE.replace("{id}", node), "");
  }

  private void disk() {
    for (String node : new String[] {"node-2", "node-3", "node-9", "unavailable", "unknown"})
      probe(door, "PUT", DISK, DISK.replace("{id}", node), "");
    String at = DISK.replace("{id}", "node-2");
    probe(door, "PUT", DISK, at, "{\"diskId\":\"disk-1\"}");
    probe(door, "PUT", DISK, at, "{\"diskId\":1}");
    probe(door, "PUT", DISK, at, "{\"diskId\":\"disk-2\"}" + " ".repeat(2000));
  }

  private void watch() {
    for (String prefix :
        new String[] {"!slow", "!let-go", "!other", "!too-many", "!not-reached", "!unavailable"})
      probe(door, "GET", WATCH, WATCH + "?prefix=" + prefix, "");
    probe(door, "GET", WATCH, WATCH + "?from=nowhere", "");
  }

  private void monitor() {
    for (String path : new String[] {"/", "/v1/runbooks", "/v1/advise", "/v1/forecast"})
      probe(door, "GET", path, path, "");
    for (String file : new String[] {"app.js", "none.js"})
      probe(door, "GET", "/ui/{file}", "/ui/" + file, "");
    for (GatewayServerFixture at : new GatewayServerFixture[] {door, unready}) {
      for (String path :
          new String[] {"/v1/cluster", "/v1/alerts", "/v1/checks", "/v1/cluster/archive"})
        probe(at, "GET", path, path, "");
      probe(at, "GET", "/v1/forecast", "/v1/forecast?cut=n2", "");
      probe(at, "GET", "/v1/events", "/v1/events", "", "Last-Event-ID", "none");
      for (String name : new String[] {"replication-lag", "none", "consistency?deep=1"})
        probe(at, "GET", RUNBOOK, "/v1/runbooks/" + name, "");
      for (String body : new String[] {"{\"dataType\":\"money\"}", "{}", " ".repeat(2000)})
        probe(at, "POST", "/v1/advise", "/v1/advise", body);
    }
  }

  private void noKeyspace() {
    for (String path : new String[] {SCAN, REPLICAS, WATCH, EXPORT})
      probe(door, "GET", path, elsewhere(path), "");
    for (String path : new String[] {INCREMENT, OPS, TXN, BATCH, IMPORT})
      probe(door, "POST", path, elsewhere(path), "");
    probe(door, "PUT", V1_KEY, elsewhere(V1_KEY), "1");
  }

  private static String elsewhere(String path) {
    return path.replace("{keyspace}", "nowhere").replace("{key}", "k");
  }

  private void faults() {
    String loss = "{\"kind\":\"loss\",\"probability\":0.5}";
    probe(door, "POST", FAULTS, FAULTS, "{\"kind\":\"partition\",\"groups\":[[\"n1\"],[\"n2\"]]}");
    probe(door, "POST", FAULTS, FAULTS, "{\"kind\":\"delay\",\"delayMs\":5}");
    probe(door, "POST", FAULTS, FAULTS, loss);
    probe(door, "POST", FAULTS, FAULTS, "{\"kind\":\"pause\"}");
    probe(door, "POST", FAULTS, FAULTS, "{\"kind\":\"partition\"}");
    probe(door, "POST", FAULTS, FAULTS, loss + " ".repeat(20_000));
    probe(door, "GET", FAULTS, FAULTS, "");
    String id = GatewayServerFixture.json(door.get(FAULTS)).at("/faults/0/id").asText();
    for (String which : new String[] {id, "none"}) {
      probe(door, "GET", FAULT, FAULTS + "/" + which, "");
      probe(door, "DELETE", FAULT, FAULTS + "/" + which, "");
    }
    for (int i = 0; i < FakeFaultInjector.MOST; i++) door.send("POST", FAULTS, loss);
    probe(door, "POST", FAULTS, FAULTS, loss);
    probe(door, "DELETE", FAULTS, FAULTS, "");
    for (String method : new String[] {"GET", "POST", "DELETE"}) {
      probe(unready, method, FAULTS, FAULTS, method.equals("POST") ? loss : "");
      if (!method.equals("POST")) probe(unready, method, FAULT, FAULTS + "/" + id, "");
    }
  }

  private void forbidden(String method, String path) {
    probe(guarded, method, path, filled(path), "", "Authorization", "Bearer monitor");
    boolean readsData = method.matches("GET|HEAD") && path.contains("{key");
    if (readsData) return;
    probe(narrowed, method, path, filled(path), "", "Origin", "http://other.example");
  }

  private void compressed(String method, String path) {
    probe(door, method, path, filled(path), "1", "Content-Encoding", "gzip");
  }

  private static String filled(String path) {
    return path.replace("{key}", "k").replace("{id}", "node-2").replace("{name}", "contention");
  }

  /** Goes over the operations, by method and path, that may be answered by this status. */
  private static void forEachDescribed(String status, BiConsumer<String, String> operation) {
    for (String what : described()) {
      String[] parts = what.split(" ");
      if (parts[2].equals(status)) operation.accept(parts[0], parts[1]);
    }
  }

  private void probe(
      GatewayServerFixture at,
      String method,
      String template,
      String path,
      String body,
      String... headers) {
    HttpResponse<String> response =
        at.send(method, path.replace("{keyspace}", "default"), body, headers);
    int status = response.statusCode();
    String what = method + " " + template + " " + status;
    seen.add(what);
    JsonNode operation = contract.get("paths").get(template).get(method.toLowerCase(Locale.ROOT));
    JsonNode described = schema.resolve(operation.get("responses").path("" + status));
    assertThat(described.isObject()).as(what + " is described").isTrue();
    described
        .path("headers")
        .fieldNames()
        .forEachRemaining(name -> {
          boolean hasNoLog = LOGGED.contains(name) && path.contains("/merging/");
          if (!SOMETIMES.contains(name) && !hasNoLog)
            assertThat(response.headers().firstValue(name)).as(what + " " + name).isPresent();
        });
    JsonNode json = described.path("content").path("application/json");
    if (json.has("schema"))
      assertThat(schema.violations(json.get("schema"), GatewayServerFixture.json(response), what))
          .isEmpty();
  }

  /** {@link ServicesContractTest} has the operations with a tag. */
  private static SortedSet<String> described() {
    return schema.responses("");
  }
}
