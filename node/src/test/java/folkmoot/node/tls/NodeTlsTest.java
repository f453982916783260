package folkmoot.node.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.node.settings.TlsSettings;
import folkmoot.node.time.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A node takes the files that OpenSSL writes, and says what is wrong with others. */
@Tag("slow")
@Tag("long")
class NodeTlsTest {
  private static final String EC = "ecparam -name prime256v1 -genkey";
  private static final String BOTH = "extendedKeyUsage=serverAuth,clientAuth";

  @TempDir Path folder;
  private final PrometheusMeters meters = new PrometheusMeters();
  private final Logger logger = (Logger) LoggerFactory.getLogger(NodeTls.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private Duration later = Duration.ZERO;

  @BeforeEach
  void makeFiles() throws Exception {
    assumeTrue(
        run("openssl version | grep -q '^OpenSSL [3-9]'") == 0, "OpenSSL 3 is not installed");
    authority("ca", 100);
    issue("tls", "ca", EC, "/CN=nodes", BOTH);
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void close() {
    logger.detachAppender(log);
    meters.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        EC,
        "genrsa -traditional 2048",
        "genpkey -algorithm RSA",
        "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-384",
        "genpkey -algorithm ED25519"
      })
  void keysOfEachKindWorkBehindAnIntermediateCa(String key) throws Exception {
    issue("middle", "ca", EC, "/CN=middle", "basicConstraints=critical,CA:true");
    issue("tls", "middle", key, "/O=shop/CN=nodes", BOTH);
    shell("openssl x509 -text -in middle.crt >>tls.crt");
    assertThat(connect(node(), node())).isEqualTo("CN=nodes,O=shop");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void filesFromWindowsWork(String encoding) throws Exception {
    for (String name : List.of("tls.crt", "tls.key", "ca.crt")) {
      Path file = folder.resolve(name);
      Files.write(
          file, ("\ufeff" + Files.readString(file).replace("\n", "\r\n")).getBytes(encoding));
    }
    assertThat(connect(node(), node())).isEqualTo("CN=nodes");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "rm ca.crt | ca.crt does not exist",
        ": >tls.key | tls.key has no PRIVATE KEY",
        "head -3 tls.crt >>ca.crt | ca.crt is cut off",
        "cp ca.key tls.key | tls.key is not the key of",
        "openssl pkey -in ca.key -aes128 -passout pass:word >tls.key | tls.key has a password",
        "openssl req -x509 -key tls.key -subj /CN=other >ca.crt | not signed by a CA in ca.crt"
      })
  void badFilesStopAStartAndLeaveARunningNodeAlone(String damage, String reason) throws Exception {
    NodeTls running = node();
    shell(damage);
    assertThatThrownBy(this::node).hasMessageStartingWith("TLS_DIR: ").hasMessageContaining(reason);
    running.reload();
    running.reload();
    assertThat(logged("ERROR")).singleElement().asString().contains(reason);
    assertThat(gauge("files_usable")).isZero();
    assertThat(connect(running, running)).isEqualTo("CN=nodes");
  }

  @Test
  void aCertificateForServersOnlyIsRefused() throws Exception {
    issue("tls", "ca", EC, "/CN=nodes", "extendedKeyUsage=serverAuth");
    assertThatThrownBy(this::node).hasMessageContaining("client authentication");
  }

  @Test
  void aDnsNameCountsOnlyIfItIsThePeerName() throws Exception {
    NodeTls byCommonName = node();
    NodeTls byPeerName = node(Optional.of("nodes"));
    issue("tls", "ca", EC, "/O=shop", "subjectAltName=DNS:nodes");
    assertThatThrownBy(this::node).hasMessageContaining("TLS_PEER_NAME");
    NodeTls other = node(Optional.of("nodes"));
    assertThat(connect(other, byPeerName)).isEqualTo("O=shop");
    assertThatThrownBy(() -> connect(other, byCommonName))
        .hasMessageContaining("common name 'nodes'");
    assertThatThrownBy(() -> connect(byCommonName, other))
        .hasMessageContaining("common name 'nodes'");
    byCommonName.reload();
    assertThat(logged("ERROR")).singleElement().asString().contains("common name 'nodes'");
  }

  @Test
  void theLinksOfKubernetesAreFollowed() throws Exception {
    shell("mkdir 1 2; mv tls.crt tls.key 1");
    issue("2/tls", "ca", EC, "/O=renewed/CN=nodes", BOTH);
    shell("ln -s 1 ..data; ln -s ..data/tls.crt ..data/tls.key .");
    NodeTls node = node();
    shell("rm ..data");
    node.reload();
    shell("ln -s 2 ..data");
    node.reload();
    assertThat(connect(node, node)).contains("renewed");
    assertThat(gauge("files_usable")).isOne();
  }

  @Test
  void theEndIsAnnouncedOnceADay() throws Exception {
    NodeTls node = node();
    for (int hours : new int[] {15 * 24, 17 * 24, 17 * 24 + 23, 18 * 24 + 1, 31 * 24}) {
      later = Duration.ofHours(hours);
      node.reload();
      assertThat(Math.round(gauge("expires_seconds") / 3600)).isEqualTo(30 * 24 - hours);
    }
    assertThat(logged("WARN")).hasSize(2);
    assertThat(logged("ERROR")).singleElement().asString().contains("expired at");
    assertThatThrownBy(this::node).hasMessageContaining("tls.crt expired at");
  }

  @Test
  void onlyTheOwnCaShortensTheTime() throws Exception {
    authority("short", 2);
    shell("cat short.crt >>ca.crt");
    NodeTls node = node();
    assertThat(Math.round(gauge("expires_seconds") / 86_400)).isEqualTo(30);
    issue("tls", "short", EC, "/CN=nodes", BOTH);
    node.reload();
    assertThat(Math.round(gauge("expires_seconds") / 86_400)).isEqualTo(2);
  }

  /** The root {@code short} signs {@code middle}, and has cross-signed the root {@code ca}. */
  @ParameterizedTest
  @CsvSource({
    "middle, '', middle.crt short.crt, 2",
    "middle, middle.crt, short.crt, 2",
    "middle, '', middle.crt, 30",
    "middle, middle.crt short.crt, middle.crt, 30",
    "middle, '', middle.crt short.crt renewed.crt, 30",
    "ca, cross.crt, ca.crt, 30",
    "ca, cross.crt, short.crt, 1",
    "ca, '', cross.crt short.crt ca.crt, 30"
  })
  void theEndIsThatOfThePathThatValidates(String issuer, String chain, String trusted, int days)
      throws Exception {
    authority("short", 2);
    issue("middle", "short", EC, "/CN=middle", "basicConstraints=critical,CA:true");
    shell("openssl req -x509 -key short.key -subj /CN=short -days 100 >renewed.crt");
    shell("openssl req -key ca.key -subj /CN=ca -CA short.crt -CAkey short.key -days 1 >cross.crt");
    issue("tls", issuer, EC, "/CN=nodes", BOTH);
    shell("cat /dev/null %s >>tls.crt; cat %s >all; mv all ca.crt".formatted(chain, trusted));

    node();

    assertThat(Math.round(gauge("expires_seconds") / 86_400)).isEqualTo(days);
  }

  /** Returns the subject that the server sees after a handshake in memory. */
  private static String connect(NodeTls from, NodeTls to) throws SSLException {
    SSLEngine client = from.createClientSSLEngine("", 0);
    SSLEngine server = to.createServerSSLEngine("", 0);
    ByteBuffer up = ByteBuffer.allocate(1 << 16);
    ByteBuffer down = ByteBuffer.allocate(1 << 16);
    for (int round = 0; round < 20; round++) {
      step(client, down, up);
      step(server, up, down);
    }
    assertThat(to.verifyServerSession("", server.getSession()).isEmpty()).isTrue();
    return server.getSession().getPeerPrincipal().getName();
  }

  private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
    engine.unwrap(in.flip(), ByteBuffer.allocate(1 << 16));
    in.compact();
    Optional.ofNullable(engine.getDelegatedTask()).ifPresent(Runnable::run);
    engine.wrap(ByteBuffer.allocate(0), out);
  }

  private NodeTls node() throws IOException {
    return node(Optional.empty());
  }

  private NodeTls node(Optional<String> peerName) throws IOException {
    Clock clock =
        new Clock() {
          @Override
          public long nanos() {
            return later.toNanos();
          }

          @Override
          public long wallMillis() {
            return System.currentTimeMillis() + later.toMillis();
          }
        };
    return new NodeTls(new TlsSettings(folder, peerName, Duration.ofSeconds(1)), clock, meters);
  }

  private double gauge(String name) {
    return Double.parseDouble(
        new String(meters.scrape(), UTF_8).split("\nfolkmoot_tls_" + name + " ")[1].split("\n")[0]);
  }

  private List<String> logged(String level) {
    return log.list.stream()
        .filter(event -> event.getLevel().toString().equals(level))
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }

  private void authority(String name, int days) throws Exception {
    shell(
        "openssl %s >%s.key; openssl req -x509 -key %2$s.key -subj /CN=%2$s -days %s >%2$s.crt"
            .formatted(EC, name, days));
  }

  private void issue(String name, String issuer, String key, String subject, String extension)
      throws Exception {
    shell(
        ("openssl %3$s >%1$s.key; openssl req -config /dev/null -key %1$s.key -subj %4$s"
                + " -addext %5$s -CA %2$s.crt -CAkey %2$s.key -days 30 >%1$s.crt")
            .formatted(name, issuer, key, subject, extension));
  }

  private void shell(String script) throws Exception {
    assertThat(run(script)).as(script).isZero();
  }

  private int run(String script) throws Exception {
    return new ProcessBuilder("sh", "-ec", script)
        .directory(folder.toFile())
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }
}
