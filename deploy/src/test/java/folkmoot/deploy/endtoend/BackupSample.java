package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.HttpConnection;
import folkmoot.deploy.client.KeyPath;
import folkmoot.gateway.json.BackupLine;
import folkmoot.node.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fills a cluster with data of every kind, and checks a restored one through the ordinary routes.
 */
final class BackupSample {
  static final String KEYSPACES = "/v1/keyspaces/";

  /** Type, key and updates. */
  private static final String CRDTS =
      """
      g_counter huge 'increment','by':9223372036854775807 'increment','by':9
      pn_counter debt 'decrement','by':4
      bounded_counter sold 'increment' 'decrement'
      g_set 😀 'add','value':1e400 'add','value':{'a':[]}
      or_set ｚ 'add','value':1 'remove','value':1
      or_map map 'put','field':'a\\n','value':null 'put','field':'b','value':2
      or_map cleared 'put','field':'a','value':1 'remove','field':'a'
      lww_register last 'set','value':null
      mv_register many 'set','value':[1] 'add','value':2
      flag on 'enable'
      text erased 'insert','position':0,'text':'a' 'delete','position':0,'length':1
      text long 'insert','position':0,'text':'%s'
      """
          .formatted("😀\\n".repeat(20_000));

  private final int port;

  /** What each path has shown in the first cluster. */
  private final Map<String, List<Optional<String>>> shown = new LinkedHashMap<>();

  private String saga;
  private long leaseEnd;

  BackupSample(int port) {
    this.port = port;
  }

  /** Single quotes in the body stand for double ones. */
  static HttpAnswer send(int port, String method, String path, String body) {
    HttpAnswer answer = Http.send(port, method, path, body.replace('\'', '"'));
    assertThat(answer.ok()).as(() -> path + ": " + answer.text()).isTrue();
    return answer;
  }

  void fill() {
    for (String settings :
        List.of(
            "'shop','partitions':3,'w':3",
            "'ledger','strategy':'pbft'",
            "'carts','strategy':'crdt'",
            "'profiles','strategy':'multi_master'",
            "'latest','strategy':'quorum','partitions':2,'r':'two'"))
      send(port, "POST", "/v1/keyspaces?timeout=30000", "{'name':" + settings + "}");
    for (String keyspace : List.of("shop", "ledger", "latest")) {
      put(keyspace, "a/ü \n", " {'n':1.10,\r\n'n':2}\n");
      put(
          keyspace,
          "largest",
          "'" + "x".repeat((keyspace.equals("ledger") ? 256 << 10 : 1 << 20) - 3) + "'\n");
    }
    put("default", "m", "'" + "x".repeat(300_000) + "'");
    for (int i = 0; i < 300; i++) put("profiles", "user-" + i, "" + i);
    for (String keyspace : List.of("default", "ledger"))
      send(port, "PUT", KEYSPACES + keyspace + "/keys/lease?ttl=3600000", "1");
    leaseEnd = leaseEnd(port);
    fillSiblings();
    CRDTS.lines().map(line -> line.split(" ")).forEach(this::fillCrdt);
    fillServices();
  }

  private void put(String keyspace, String key, String value) {
    send(port, "PUT", KeyPath.ofKeyspace(keyspace, key), value);
    remember(KeyPath.ofKeyspace(keyspace, key));
  }

  private void remember(String path) {
    shown.put(path, read(port, path));
  }

  private static List<Optional<String>> read(int port, String path) {
    return Stream.of("type", "value", "events", "position", "owner")
        .map(send(port, "GET", path, "")::rawField)
        .toList();
  }

  private void fillSiblings() {
    try (HttpConnection connection = HttpConnection.open(port, PATIENCE)) {
      for (String value : List.of("1", "2"))
        connection.exchange(
            "PUT",
            KEYSPACES + "profiles/keys/ann",
            value.getBytes(UTF_8),
            PATIENCE,
            Map.of("X-Causal-Context", ""));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void fillCrdt(String[] words) {
    String path = KeyPath.ofKeyspace("carts", words[1]);
    for (int i = 2; i < words.length; i++)
      send(port, "POST", path + "/ops", "{'type':'" + words[0] + "','op':" + words[i] + "}");
    remember(path);
  }

  private void fillServices() {
    send(port, "POST", "/v1/streams/log/events", "{'events':[{'type':'a'},{'type':'b'}]}");
    send(
        port,
        "POST",
        "/v1/streams/log/events",
        "{'events':[{'type':'c','data':'" + "x".repeat((1 << 20) - 35) + "'}]}");
    send(port, "DELETE", "/v1/streams/log/events?before=2", "");
    send(port, "PUT", "/v1/consumers/mailer", "{'position':2}");
    lock(port, "held");
    List.of(
            "/v1/streams/log/events",
            "/v1/streams/log/events?from=3",
            "/v1/consumers/mailer",
            "/v1/locks/held")
        .forEach(this::remember);
    // Only the first step is done at the backup, so only that one may be undone.
    put("shop", "stock", "10");
    String task = "{'txn':{'keyspace':'shop','then':[{'increment':{'key':'stock','by':%d}}]}}";
    String take = "'action':" + task.formatted(-1) + ",'compensation':" + task.formatted(1);
    saga =
        "/v1/sagas/"
            + send(
                    port,
                    "POST",
                    "/v1/sagas",
                    """
                    {'name':'order','deadlineMs':3600000,'steps':[{'name':'first',%s},
                     {'name':'pay','retries':100,'action':{'call':{'participant':'bank','path':'/charges'}}},
                     {'name':'last',%s}]}\
                    """
                        .formatted(take, take))
                .json()
                .get("id")
                .asText();
    Poll.until(
        "the saga waits for the bank", () -> Http.get(port, saga).json().path("step").asInt() == 1);
  }

  static long lock(int port, String name) {
    return send(port, "PUT", "/v1/locks/" + name, "{'owner':'ann','ttlMs':3600000}")
        .json()
        .get("fencingToken")
        .asLong();
  }

  /** Moves 1 between two keys that are on different pages of an export. */
  void transfer() {
    for (String keyspace : List.of("default", "ledger"))
      send(
          port,
          "POST",
          KEYSPACES + keyspace + "/txn",
          "{'then':[{'increment':{'key':'a','by':-1}},{'increment':{'key':'z'}}]}");
  }

  void assertRestoredAt(int other) {
    Poll.untilAsserted(() ->
        assertThat(Http.get(other, saga).json().path("state").asText()).isEqualTo("compensated"));
    shown.forEach((path, fields) -> assertThat(read(other, path)).as(path).isEqualTo(fields));
    assertThat(Http.get(other, KEYSPACES + "profiles/keys/ann").json().get("siblings"))
        .extracting(JsonNode::asInt)
        .containsExactlyInAnyOrder(1, 2);
    assertThat(leaseEnd(other)).isBetween(leaseEnd - 1000, leaseEnd + 5000);
    for (String keyspace : List.of("default", "ledger"))
      assertThat(number(other, keyspace, "z"))
          .as(keyspace)
          .isPositive()
          .isEqualTo(-number(other, keyspace, "a"));
  }

  private static long number(int port, String keyspace, String key) {
    return Http.get(port, KeyPath.ofKeyspace(keyspace, key)).json().get("value").asLong();
  }

  private static long leaseEnd(int port) {
    String line =
        send(port, "GET", KEYSPACES + "default/export", "")
            .text()
            .lines()
            .filter(each -> each.contains("expiresAt"))
            .findFirst()
            .orElseThrow();
    return BackupLine.read(line.getBytes(UTF_8)).expiresAt();
  }
}
