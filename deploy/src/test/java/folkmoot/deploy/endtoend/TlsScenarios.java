package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.SecureIT.ground;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.TlsSockets;
import folkmoot.deploy.certs.Authority;
import folkmoot.deploy.certs.ClusterSecrets;
import folkmoot.deploy.client.ClusterClient;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.SecureFolder;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** One secure cluster refuses strangers, grows, and gets another CA while it runs. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class TlsScenarios {
  private static final List<String> HOSTS = List.of("127.0.0.1", "localhost");
  private static final String NODE = ClusterSecrets.NODE_NAME;

  private static SecureFolder files;

  @BeforeAll
  static void writeAKey() {
    files = SecureFolder.in(ground.home());
    moot("put", "kept", "1");
  }

  @Test
  @Order(1)
  void onlyNodesOpenThePortForNodes() throws Exception {
    Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
    Authority own = Authority.in(files.folder());
    own.issue(ground.file("alice"), "alice", List.of("localhost", NODE), tomorrow);
    own.issue(ground.file("expired"), NODE, HOSTS, Instant.now().minusSeconds(60));
    Authority.in(ground.file("other")).issue(ground.file("foreign"), NODE, HOSTS, tomorrow);

    for (String name : List.of("alice", "expired", "foreign"))
      assertThat(staysOpen(Optional.of(ground.file(name)), PATIENCE)).as(name).isFalse();
    assertThat(staysOpen(Optional.empty(), PATIENCE)).isFalse();
    assertThat(staysOpen(Optional.of(files.tlsDir()), Duration.ofSeconds(1))).isTrue();
    assertThat(log()).contains("refused: CN=alice");
  }

  @Test
  @Order(2)
  void aNodeWithWrongFilesSaysWhyItDoesNotJoin() {
    RawNode node = new RawNode(ground, 3);
    assertThat(node.start(Map.of("TLS_DIR", ground.file("expired").toString())).exitCode())
        .isEqualTo(2);
    assertThat(node.log().lines()).singleElement().asString().contains("tls.crt expired at");

    node.start(
        Map.of(
            "TLS_DIR",
            ground.file("foreign").toString(),
            "PEERS",
            "",
            "JOIN",
            "https://127.0.0.1:" + ground.port(1)));
    Poll.until(node::log, () -> node.log().contains("not signed by a CA in ca.crt"));
    assertThat(ground.moot("node", "add", "node-3").code()).isNotZero();
    node.kill();
    node.wipe();
  }

  @Test
  @Order(3)
  void aCertificateEndsWithAWarningAndIsRenewed() throws IOException {
    // On a slow machine the certificate may expire before the node reads it, which then refuses it.
    long seconds = 6;
    while (!isUsedWithLifetime(seconds)) seconds *= 2;
    Poll.until("the end", () -> log().contains("so new connections fail"));
    assertThat(log()).contains("the TLS certificate expires at");
    assertThat(ground.moot("status").out()).contains("its certificate has expired");

    assertThat(moot("up", "--secure").out()).contains("it runs already");
    awaitDaysLeft(365);
  }

  @Test
  @Order(4)
  void theCaIsReplacedWithoutARestart() throws Exception {
    ClusterSecrets.issue(files.folder(), ground.file("former"), HOSTS, 1);
    Path next = ground.file("next");
    moot("certs", next.toString(), "127.0.0.1");
    String nextCa = Files.readString(next.resolve("ca.crt"));

    Files.writeString(files.authority(), nextCa, StandardOpenOption.APPEND);
    renew(100);
    Files.copy(
        next.resolve("ca.key"),
        files.folder().resolve("ca.key"),
        StandardCopyOption.REPLACE_EXISTING);
    renew(200);
    assertThat(staysOpen(Optional.of(ground.file("former")), Duration.ofSeconds(1))).isTrue();
    Files.writeString(files.authority(), nextCa);
    renew(300);
    assertThat(staysOpen(Optional.of(ground.file("former")), PATIENCE)).isFalse();
  }

  @Test
  @Order(5)
  void aNodeJoinsWithTheNewCa() throws IOException {
    moot("node", "add");
    assertThat(moot("get", "kept", "--node", "n3", "--consistency", "strong").lines())
        .containsExactly("1");
    ClusterNode first = ground.cluster().node("n1");
    assertThat(ClusterClient.ask(first, "/status", PATIENCE).text()).contains("tls_and_tokens");
    Poll.untilAsserted(() ->
        assertThat(new ClusterClient(List.of(first)).read("/v1/cluster").answer().text())
            .contains("https://127.0.0.1:" + ground.port(3))
            .doesNotContain("http://"));
  }

  @Test
  @Order(6)
  void theGuaranteesHoldWhileNodesDie() {
    moot(
        "check",
        "--seconds",
        "4",
        "--clients",
        "3",
        "--nemesis",
        "kill,partition",
        "--fault-interval",
        "1000",
        "--fault-duration",
        "1000");
  }

  /** Remoting sends nothing: it only closes the connection of a peer that it refuses. */
  private static boolean staysOpen(Optional<Path> certificate, Duration time) throws Exception {
    try (SSLSocket socket = TlsSockets.open(ground.remotePort(1), files.authority(), certificate)) {
      try {
        socket.startHandshake();
        socket.setSoTimeout((int) time.toMillis());
        return socket.getInputStream().read() >= 0;
      } catch (IOException ended) {
        return ended instanceof SocketTimeoutException;
      }
    }
  }

  private static boolean isUsedWithLifetime(long seconds) throws IOException {
    Instant end = Instant.ofEpochSecond(Instant.now().getEpochSecond() + seconds);
    Authority.in(files.folder()).issue(files.tlsDir(), NODE, HOSTS, end);
    String warning = "the TLS certificate expires at " + end;
    Poll.until(warning, () -> log().contains(warning) || log().contains("expired at " + end));
    return log().contains(warning);
  }

  private static void renew(int days) {
    moot("certs", files.folder().toString(), "127.0.0.1", "--days", Integer.toString(days));
    awaitDaysLeft(days);
  }

  private static void awaitDaysLeft(int days) {
    for (ClusterNode node : ground.cluster().nodes())
      Poll.until(
          days + " days at " + node.id(),
          () -> {
            String metrics = ClusterClient.ask(node, "/metrics", PATIENCE).text();
            String seconds = metrics.split("\nfolkmoot_tls_expires_seconds ")[1].split("\n")[0];
            return Math.round(Double.parseDouble(seconds) / 86_400) == days;
          });
  }

  private static String log() throws IOException {
    return Files.readString(ground.cluster().node("n1").log());
  }

  private static Said moot(String... words) {
    Said said = ground.moot(words);
    assertThat(said.code()).as("%s", said).isZero();
    return said;
  }
}
