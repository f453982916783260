package folkmoot.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.node.engine.Engine;
import folkmoot.node.plugin.EnginePlugin;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what a node and its clients rely on with every engine. It needs JUnit Jupiter and AssertJ.
 * The engine runs in whole nodes and is asked directly, without the gateway.
 */
public abstract class EngineContract {
  private static final String GROUP = "stock.2.0";

  @TempDir protected Path folder;
  private PluginCluster nodes;
  private final Queue<ClientReply> replies = new ConcurrentLinkedQueue<>();
  private long requests;

  /** The name of its actor. */
  protected abstract String engine();

  protected abstract String strategy();

  /** How many nodes the strategy needs. The first of them is asked. */
  protected int nodeCount() {
    return 1;
  }

  /** Engines that nodes have only in this test. */
  protected List<EnginePlugin> plugins() {
    return List.of();
  }

  /** Returns further fields for the creation of the keyspace, as a JSON object. */
  protected String options() {
    return "{}";
  }

  /** Returns settings of the nodes, in HOCON. */
  protected String settings() {
    return "";
  }

  /** Sets a key to a number. */
  protected abstract Operation write(String key, int number);

  /** A write of this key that the engine rejects, whatever the key has. */
  protected abstract Operation rejected(String key);

  protected abstract Operation read(String key);

  /** The number that a read has found. */
  protected abstract Optional<Integer> number(ClientReply reply);

  /** Whether a read has found nothing. */
  protected boolean isAbsent(ClientReply reply) {
    return reply instanceof ClientReply.Absent;
  }

  /** Whether a node that does not run has data of this group. */
  protected abstract boolean hasData(String group) throws IOException;

  @BeforeEach
  void createKeyspace() throws IOException {
    nodes = new PluginCluster(nodeCount(), folder, settings(), plugins());
    ObjectNode fields = (ObjectNode) new ObjectMapper().readTree(options());
    String body = fields.put("name", "stock").put("strategy", strategy()).toString();
    var created = nodes.send("POST", 0, "/v1/keyspaces?timeout=30000", body);
    // On a slow machine the catalog may be electing a leader. A 503 has applied nothing.
    for (int attempt = 1; attempt < 10 && created.statusCode() == 503; attempt++)
      created = nodes.send("POST", 0, "/v1/keyspaces?timeout=30000", body);
    assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
  }

  @AfterEach
  void stop() throws IOException {
    if (nodes != null) nodes.close();
  }

  /** The status and the body of an HTTP response. */
  protected final String http(String method, String path, String body, String... headers) {
    var response = nodes.send(method, 0, path, body, headers);
    return response.statusCode() + " " + response.body();
  }

  private void send(String group, Operation operation) {
    send(group, operation, Duration.ofSeconds(10));
  }

  private void send(String group, Operation operation, Duration timeout) {
    ActorSystem<?> system = nodes.system(0);
    ActorRef<ClientReply> replyTo =
        system.systemActorOf(
            Behaviors.receiveMessage((ClientReply reply) -> {
              replies.add(reply);
              return Behaviors.same();
            }),
            "client-" + ++requests,
            Props.empty());
    ClientRequest request =
        new ClientRequest("node-1", requests, group, operation, timeout, replyTo);
    system
        .classicSystem()
        .actorSelection("/user/" + engine())
        .tell(new Engine.Execute(request), null);
  }

  private ClientReply ask(Operation operation) {
    send(GROUP, operation, Duration.ofSeconds(30));
    long id = requests;
    PluginCluster.await(
        "an answer to " + operation, () -> replies.stream().anyMatch(r -> r.requestId() == id));
    return replies.stream().filter(reply -> reply.requestId() == id).findFirst().orElseThrow();
  }

  @Test
  void everyRequestIsAnsweredOnce() {
    for (int i = 0; i < 50; i++) {
      send(GROUP, write("key-" + i % 7, i));
      send(GROUP, read("key-" + i % 7));
      send(GROUP, rejected("key-" + i % 7));
      send("nowhere.9.0", read("key"));
      send("nowhere.9.0", write("key", i));
    }
    PluginCluster.await("all answers", () -> ids().size() == requests);
    // What is answered in order has all come before this one.
    ask(read("key-0"));
    assertThat(replies).hasSize((int) requests);
    PluginCluster.await(
        "an answer to the monitor",
        () -> http("GET", "/v1/cluster", "").contains("\"group\":\"" + GROUP));
  }

  private TreeSet<Long> ids() {
    TreeSet<Long> ids = new TreeSet<>();
    replies.forEach(reply -> ids.add(reply.requestId()));
    return ids;
  }

  @Test
  void aRejectedWriteChangesNothing() {
    ask(write("a", 7));
    ClientReply reply = ask(rejected("a"));
    assertThat(reply.nothingApplied()).as("%s", reply).isTrue();
    assertThat(number(ask(read("a")))).contains(7);
    ask(rejected("b"));
    assertThat(isAbsent(ask(read("b")))).isTrue();
  }

  @Test
  void acknowledgedDataSurviveARestart() throws IOException {
    List<Integer> written = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      ask(write("key-" + i, i + 1));
      written.add(i + 1);
    }
    nodes.restart(0);
    for (int number : written) {
      PluginCluster.await(
          "key " + number,
          () -> number(ask(read("key-" + (number - 1)))).filter(n -> n == number).isPresent());
    }
  }

  @Test
  void aDroppedKeyspaceFreesItsDisk() throws IOException {
    ask(write("a", 7));
    nodes.stop(0);
    assertThat(hasData(GROUP)).as("hasData finds the data before the drop").isTrue();
    nodes.start(0);
    PluginCluster.await("it is there", () -> number(ask(read("a"))).isPresent());
    assertThat(nodes.send("DELETE", 0, "/v1/keyspaces/stock?timeout=30000", "").statusCode())
        .isEqualTo(200);
    assertThat(ask(read("a"))).isInstanceOf(ClientReply.Unavailable.class);
    // What a stop has interrupted, the next start goes on with.
    PluginCluster.await(
        "the disk is free",
        () -> {
          try {
            nodes.stop(0);
            boolean hasData = hasData(GROUP);
            nodes.start(0);
            return !hasData;
          } catch (IOException failed) {
            throw new AssertionError(failed);
          }
        });
  }
}
