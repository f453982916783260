package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.StubNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.node.Poll;
import folkmoot.protocol.catalog.Partitioning;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs a node in this JVM, and splits its keyspaces between two requests of a command. */
abstract class SplitBetweenRequests {
  static final int ITEMS = 24;

  private static final AtomicInteger NAMES = new AtomicInteger();

  /** This key leaves the first partition at a split into four. */
  private static final String SAGA_KEY = keyInOneOfFour(3);

  @RegisterExtension static final LocalClusterExtension ground = LocalClusterExtension.forNodes(1);

  private static EmbeddedNode node;

  final String source = "source" + NAMES.incrementAndGet();
  final String copy = source + "-copy";
  final Path file = ground.file(source + ".zip");

  /** The errors with which the node has answered the commands of {@link #splitBefore}. */
  final List<String> refusals = new CopyOnWriteArrayList<>();

  static String keyInOneOfFour(int partition) {
    return IntStream.range(0, 100)
        .mapToObj(item -> "k" + item)
        .filter(each -> Partitioning.KEY.partitionOf(each, 4) == partition)
        .findFirst()
        .orElseThrow();
  }

  @BeforeAll
  static void startEmptyNode() {
    node =
        EmbeddedNode.builder(ground.file("node" + NAMES.incrementAndGet()))
            .timeout(Poll.PATIENCE)
            .entities(Tickets.TYPE)
            .start();
    node.ready().join();
  }

  @AfterAll
  static void stop() {
    if (node != null) node.close();
  }

  /** Its second step fails, and the compensation of the first needs the value 10. */
  String startSagaThatSticks() {
    return startSagaThatSticks(SAGA_KEY);
  }

  /** The same, with another key in the action of the first step. */
  String startSagaThatSticks(String ofAction) {
    moot("keyspace create " + source);
    String add =
        "{'txn':{'keyspace':'%s','then':[{'increment':{'key':'%s','by':1}}]}}"
            .formatted(source, ofAction);
    String take =
        "{'txn':{'keyspace':'%s','compare':[{'key':'%s','op':'ge','value':10}],'then':[{'increment':{'key':'%s','by':-1}}]}}"
            .formatted(source, SAGA_KEY, SAGA_KEY);
    String steps =
        "{'name':'s','steps':[{'name':'a','action':%s,'compensation':%s},{'name':'b','action':%s}]}"
            .formatted(add, take, take);
    String saga = "/v1/sagas/" + call("POST", "/v1/sagas", steps).get("id").asText();
    assertEnds(saga, "stuck");
    return saga;
  }

  void backUpAndLoseTheNode() {
    moot("keyspace create " + copy);
    moot("backup " + file + " --keyspace _services," + source + "," + copy);
    node.close();
    startEmptyNode();
  }

  void assertIsCompensated(String saga) {
    String path = "/v1/keyspaces/" + source + "/keys/" + SAGA_KEY;
    call("PUT", path, "10");
    call("POST", saga + "/resolve", "{'as':'retry','note':'mended'}");
    assertEnds(saga, "compensated");
    assertThat(call("GET", path, "").get("value").asInt()).isEqualTo(9);
  }

  static void assertEnds(String saga, String state) {
    Poll.until(
        "the end of the saga",
        () -> call("GET", saga, "").get("state").asText().matches("stuck|compensated|completed"));
    assertThat(call("GET", saga, "").get("state").asText()).isEqualTo(state);
  }

  void fill(String content) {
    moot("keyspace create " + source + " --partitions 2 --content " + content);
    for (int item = 0; item < ITEMS; item++) {
      String path = path(source, content, item);
      switch (content) {
        case "keys" -> call("PUT", path, "'v" + item + "'");
        case "streams" -> call("POST", path, "{'events':[{'type':'a','data':'v" + item + "'}]}");
        default ->
            node.client()
                .keyspace(source)
                .entity(Tickets.TYPE, "k" + item)
                .ask(new Tickets.Mark("v" + item))
                .join();
      }
    }
  }

  void assertWhole(String content) {
    assertThat(call("GET", "/v1/keyspaces/" + copy, "").get("groups")).hasSize(4);
    for (int item = 0; item < ITEMS; item++)
      assertThat(call("GET", path(copy, content, item), "").toString())
          .contains("\"v" + item + "\"");
  }

  private static String path(String keyspace, String content, int item) {
    return "/v1/keyspaces/"
        + keyspace
        + switch (content) {
          case "keys" -> "/keys/k" + item;
          case "streams" -> "/streams/k" + item + "/events";
          default -> "/entities/ticket/k" + item;
        };
  }

  String restore() {
    return "restore " + file + " --keyspace " + source + "=" + copy;
  }

  /**
   * Runs a command through a proxy, which holds the first request with this text until a split has
   * ended.
   */
  Said splitBefore(String text, String keyspace, String line) throws IOException {
    AtomicBoolean hasMet = new AtomicBoolean();
    try (StubNode proxy =
        new StubNode(asked -> {
          synchronized (hasMet) {
            if (asked.path().contains(text) && !hasMet.getAndSet(true))
              ground.moot(at(node.httpPort(), "keyspace alter " + keyspace + " --partitions 4"));
          }
          HttpAnswer answer =
              Http.send(node.httpPort(), asked.method(), asked.path(), asked.body());
          if (!answer.ok()) refusals.add(answer.text());
          return new StubNode.Answer(answer.status(), new String(answer.body(), UTF_8));
        })) {
      Said said = ground.moot(at(proxy.port(), line));
      assertThat(hasMet).as("%s", said).isTrue();
      return said;
    }
  }

  private static String[] at(int port, String line) {
    return (line + " --url " + GrowingData.url(port)).split(" ", -1);
  }

  static void moot(String line) {
    Said said = ground.moot(at(node.httpPort(), line));
    assertThat(said.code()).as("%s", said).isZero();
  }

  static JsonNode call(String method, String path, String body) {
    return node.client().call(method, path, body.replace('\'', '"')).join();
  }
}
