package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.node.Poll;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How a node's process ends: with 2 and one line where it cannot run, with 0 when it is asked to.
 */
@Tag("long")
class NodeExitIT {

  @RegisterExtension static final LocalClusterExtension ground = LocalClusterExtension.forNodes(3);

  /**
   * A node that stops waits for a request as long as the test does. Without a handover it would
   * lead for all that time, or writes would fail until a follower stands by itself.
   */
  @RegisterExtension
  static final LocalClusterExtension patient =
      LocalClusterExtension.withElectionTimeout(
          3,
          10,
          "-Dfolkmoot.gateway.server.drain-timeout=10m",
          "-Dfolkmoot.gateway.server.body-timeout=10m",
          "-Dfolkmoot.gateway.server.idle-timeout=10m");

  @RegisterExtension
  static final LocalClusterExtension withoutRocks =
      LocalClusterExtension.forNodes(1, "-Djava.library.path=/nowhere");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "PORT         | 0                       | from 1 to 65535",
        "PORT         | http                    | from 1 to 65535",
        "PORT         | 60000                   | PORT is above 55535",
        "NODE_ID      | a node                  | letters, digits",
        "HOST         | 0.0.0.0                 | BIND_HOST is where this one listens",
        "ACCES_FILE   | access                  | if you mean ACCESS_FILE",
        "PEERS        | nonsense                | http://host:port",
        "PEERS        | a=127.0.0.1:1,b=127.0.0.1:1 | named twice",
        "WRITE_QUORUM | 0                       | from 1 to 3",
        "WRITE_QUORUM | 4                       | from 1 to 3",
        "READ_QUORUM  | none                    | from 1 to 3",
        "REGION       | Übersee                 | letters, digits",
        "PLUGINS_DIR  | /dev/null/plugins       | a folder that exists",
        "MAX_FORMAT   | 19                      | from 20 to 1000",
        "DATA_DIR     | /dev/null/data          | /dev/null is not a folder",
        "DATA_DIR     | /proc/nope              | the data folder /proc/nope cannot be used",
      })
  void aSettingThatIsRefusedStopsTheNodeWithOneLine(String name, String value, String words) {
    RawNode node = new RawNode(ground, 1);
    node.wipe();
    Map<String, String> changes =
        name.equals("PORT") ? Map.of(name, value, "REMOTE_PORT", "") : Map.of(name, value);
    assertThat(node.start(changes).exitCode()).as(node.log()).isEqualTo(2);
    assertThat(node.log().lines()).hasSize(1);
    assertThat(node.log()).startsWith("folkmoot: ").contains(words, name);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void aPortThatIsTakenStopsTheNodeWithOneLine(boolean remoting) throws IOException {
    RawNode node = new RawNode(ground, 1);
    node.wipe();
    int port = remoting ? ground.remotePort(1) : ground.port(1);
    try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThat(node.start().exitCode()).as(node.log()).isEqualTo(2);
      assertThat(node.log().lines()).hasSize(1);
      assertThat(node.log()).startsWith("folkmoot: ").contains("" + taken.getLocalPort());
    }
  }

  @Test
  void aNodeDoesNotListenOnANetworkUnlessThatIsAllowed() {
    RawNode node = new RawNode(ground, 1);
    node.wipe();
    Map<String, String> open = Map.of("PEERS", "", "BIND_HOST", "0.0.0.0");
    assertThat(node.start(open).exitCode()).as(node.log()).isEqualTo(2);
    assertThat(node.log().lines()).hasSize(1);
    assertThat(node.log()).startsWith("folkmoot: ").contains("0.0.0.0", "INSECURE=true");

    node.wipe();
    Map<String, String> allowed = new TreeMap<>(open);
    allowed.put("INSECURE", "true");
    node.start(allowed);
    requireReady(node, "none");
    assertThat(node.log()).doesNotContain("WARN", "INSECURE");

    assertThat(node.startMain(open).exitCode()).as(node.log()).isEqualTo(2);
    assertThat(node.log()).containsOnlyOnce("INSECURE=true");

    node.start(Map.of("PEERS", ""));
    requireReady(node, "loopback");
  }

  /** Awaits it, looks at its status, and stops it. */
  private static void requireReady(RawNode node, String security) {
    Poll.until(node::log, node::isReady);
    String found = Http.status(node.port()).orElseThrow().path("security").asText();
    assertThat(found).isEqualTo(security);
    node.askToStop();
    assertThat(node.exitCode()).as(node.log()).isZero();
  }

  @Test
  void aLibraryThatIsMissingStopsTheNodeWithOneLine() {
    RawNode node = new RawNode(withoutRocks, 1);
    assertThat(node.start().exitCode()).as(node.log()).isEqualTo(1);
    assertThat(node.log().lines()).hasSize(1);
    assertThat(node.log()).startsWith("folkmoot: ").contains("rocksdbjni");
  }

  @Test
  void aLeaderThatIsAskedToStopHandsOverAndAnswersWhatIsUnderWay() throws Exception {
    List<RawNode> nodes = RawNode.three(patient);
    nodes.forEach(node -> node.start(Map.of("LOG_FORMAT", "json")));
    Poll.until(nodes::toString, () -> nodes.stream().allMatch(RawNode::isReady));
    RawNode leader = leader(nodes);
    RawNode other = nodes.stream().filter(node -> node != leader).findFirst().orElseThrow();
    Writes writes = new Writes(other.port());
    writes.begin();
    try (Socket underWay = halfAPut(leader.port())) {
      leader.askToStop();
      Poll.until(nodes::toString, () -> leader(nodes) != leader);
      underWay.getOutputStream().write("0\"".getBytes(StandardCharsets.US_ASCII));
      assertThat(answer(underWay)).startsWith("HTTP/1.1 200 ").contains("\"success\":true");
    }
    assertThat(leader.exitCode()).as(leader.log()).isZero();
    writes.more();
    writes.end();
    assertThat(writes.failures).isEmpty();

    HttpAnswer read = Http.get(other.port(), "/key/under-way?consistency=strong");
    assertThat(read.json().path("value").asText()).as(read.text()).isEqualTo("100");
    for (RawNode node : nodes) {
      if (node == leader) continue;
      node.askToStop();
    }
    for (RawNode node : nodes) assertThat(node.exitCode()).as(node.log()).isZero();
    assertLogsAreJsonToTheirEnd(nodes);
  }

  private static void assertLogsAreJsonToTheirEnd(List<RawNode> nodes) throws IOException {
    ObjectMapper json = new ObjectMapper();
    for (RawNode node : nodes) {
      assertThat(node.log()).contains("\"stopped\"");
      for (String line : node.log().lines().toList())
        assertThat(json.readTree(line).path("nodeId").asText()).as(line).isEqualTo(node.id());
    }
  }

  private static RawNode leader(List<RawNode> nodes) {
    List<RawNode> found = new ArrayList<>();
    Poll.until(
        nodes::toString,
        () -> {
          nodes.stream().filter(node -> node.role().equals("leader")).forEach(found::add);
          return !found.isEmpty();
        });
    return found.get(0);
  }

  /**
   * What came up to the end of its JSON, not up to the end of the connection: a process that ends
   * right after it has answered may reset that.
   */
  private static String answer(Socket socket) throws IOException {
    ByteArrayOutputStream read = new ByteArrayOutputStream();
    for (int next = socket.getInputStream().read(); next >= 0; ) {
      read.write(next);
      if (next == '}') break;
      next = socket.getInputStream().read();
    }
    return read.toString(StandardCharsets.UTF_8);
  }

  /** A request whose head and half of whose body have arrived. */
  private static Socket halfAPut(int port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout((int) PATIENCE.toMillis());
    String head =
        "PUT /key/under-way HTTP/1.1\r\nHost: localhost\r\nContent-Length: 5\r\nExpect: 100-continue\r\n\r\n";
    socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
    // The interim answer proves that the node has read the head.
    StringBuilder interim = new StringBuilder();
    while (interim.indexOf("\r\n\r\n") < 0) {
      int next = socket.getInputStream().read();
      assertThat(next).as("the byte after '%s'", interim).isNotNegative();
      interim.append((char) next);
    }
    assertThat(interim).startsWith("HTTP/1.1 100");
    socket.getOutputStream().write("\"10".getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  /** One write after the other at one node. */
  private static final class Writes {
    private final int port;
    private final AtomicBoolean ended = new AtomicBoolean();
    private final AtomicInteger done = new AtomicInteger();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Thread thread = new Thread(this::write, "writes");

    Writes(int port) {
      this.port = port;
    }

    private void write() {
      while (!ended.get()) {

        try {
          HttpAnswer answer = Http.put(port, "/key/loop", "" + done.incrementAndGet());
          if (!answer.ok()) failures.add(answer.status() + " " + answer.text());
        } catch (RuntimeException failed) {
          failures.add(failed.toString());
        }
      }
    }

    void begin() {
      thread.start();
      more();
    }

    /** Waits until it has got some further. */
    void more() {
      int before = done.get();
      Poll.until(() -> "more is written; " + failures, () -> done.get() > before + 50);
    }

    void end() throws InterruptedException {
      ended.set(true);
      thread.join();
    }
  }
}
