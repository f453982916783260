package folkmoot.deploy.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.ConfigFactory;
import folkmoot.client.FolkmootClient;
import folkmoot.client.transport.TlsHandshake;
import folkmoot.deploy.TlsSockets;
import folkmoot.deploy.certs.ClusterSecrets;
import folkmoot.deploy.cluster.SecureFolder;
import folkmoot.node.FreePorts;
import folkmoot.node.Poll;
import folkmoot.node.RunningNode;
import folkmoot.node.tls.PemFile;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands and sockets use one secure node, which runs in this process. */
@Tag("slow")
@Tag("long")
class HttpsTest {
  private static final String LIVE = "GET /health/live HTTP/1.1\r\nHost: localhost\r\n";

  @TempDir static Path folder;
  private static SecureFolder files;
  private static RunningNode node;

  @BeforeAll
  static void start() throws IOException {
    files = SecureFolder.in(folder);
    ClusterSecrets.prepare(files);
    ClusterSecrets.issue(
        files.folder(), files.tlsDir(), List.of("127.0.0.1", "moot_1", "*.my_net.test"), 30);
    node =
        RunningNode.start(
            ConfigFactory.parseMap(
                    Map.of(
                        "http-port",
                        FreePorts.row(1),
                        "data-dir",
                        folder.resolve("data").toString(),
                        "tls.dir",
                        files.tlsDir().toString(),
                        "gateway.access.file",
                        files.accessFile().toString(),
                        "gateway.server.drain-notice",
                        "0s"))
                .atKey("folkmoot")
                .withFallback(ConfigFactory.load()));
    assertThat(shell().run("put", "first", "1", "--retry-for", "60")).isZero();
  }

  @AfterAll
  static void stop() throws IOException {
    node.stop();
  }

  private static Shell shell() {
    return new Shell(folder)
        .export("MOOT_URL", "https://127.0.0.1:" + node.httpPort())
        .export("MOOT_CA", files.authority())
        .export("MOOT_TOKEN_FILE", files.adminToken());
  }

  @Test
  void aValueOfManyRecordsComesBack() {
    String value = "\"" + "0123456789".repeat(20_000) + "\"";
    Shell shell = shell();
    assertThat(shell.run("put", "large", value)).as(shell.err()).isZero();
    assertThat(shell.run("get", "large")).isZero();
    assertThat(shell.out().strip()).isEqualTo(value);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status",
        "node list",
        "keyspace create pinned --members node-1",
        "load -",
        "lock door -- true"
      })
  void commandsNeedNoLocalCluster(String line) {
    Shell shell = shell().input("{\"key\":\"a\",\"value\":1}\n");
    assertThat(shell.run(line.split(" "))).as(shell.err()).isZero();
  }

  @Test
  void eachMistakeOfAClientIsNamed() throws IOException {
    refused(shell().export("MOOT_CA", ""), 5, "set MOOT_CA");
    refused(shell().export("MOOT_CA", files.adminToken()), 2, "certificates in PEM");
    refused(shell().export("MOOT_TOKEN_FILE", ""), 4, "token");
    refused(shell().export("MOOT_TOKEN_FILE", files.accessFile()), 2, "one token and nothing else");
    refused(shell().export("MOOT_TOKEN_FILE", folder.resolve("none")), 2, "no such file");
    refused(
        shell().export("MOOT_URL", "https://localhost:" + node.httpPort()),
        5,
        "matching localhost");
    Shell plain = shell().export("MOOT_URL", "http://127.0.0.1:" + node.httpPort());
    refused(plain, 2, "MOOT_CA has no effect");
    refused(plain.export("MOOT_CA", ""), 2, "use https://");
    refused(shell().export("MOOT_URL", "127.0.0.1"), 2, "MOOT_URL 127.0.0.1:");

    Path wide =
        Files.writeString(
            folder.resolve("wide"),
            Files.readString(files.adminToken()) + "\r\n",
            StandardCharsets.UTF_16);
    assertThat(shell().export("MOOT_TOKEN_FILE", wide).run("get", "first")).isZero();
  }

  private static void refused(Shell shell, int code, String reason) {
    assertThat(shell.run("get", "first")).as(shell.err()).isEqualTo(code);
    assertThat(shell.err()).contains(reason).doesNotContain("fmt_");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void aConnectionCarriesSeveralRequestsAndEnds(String protocol) throws Exception {
    try (SSLSocket socket = TlsSockets.open(node.httpPort(), files.authority(), Optional.empty())) {
      socket.setEnabledProtocols(new String[] {protocol});
      socket.getOutputStream().write((LIVE + "\r\n").getBytes(UTF_8));
      if (protocol.equals("TLSv1.3")) socket.startHandshake(); // updates the keys
      socket.getOutputStream().write((LIVE + "Connection: close\r\n\r\n").getBytes(UTF_8));
      assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8).split("HTTP/1.1 200"))
          .hasSize(3);
    }
  }

  @Test
  void aWeakCipherIsRefusedWithAnAlert() throws Exception {
    try (SSLSocket socket = TlsSockets.open(node.httpPort(), files.authority(), Optional.empty())) {
      socket.setEnabledCipherSuites(new String[] {"TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA"});
      assertThatThrownBy(socket::startHandshake).hasMessageContaining("handshake_failure");
    }
  }

  @Test
  void aRenegotiationEndsTheConnection() {
    Poll.until("an end before Netty gives up by itself", this::endsAtARenegotiation);
  }

  private boolean endsAtARenegotiation() throws Exception {
    try (SSLSocket socket = TlsSockets.open(node.httpPort(), files.authority(), Optional.empty())) {
      socket.setEnabledProtocols(new String[] {"TLSv1.2"});
      socket.startHandshake();
      // Netty by itself gives up after 3 s.
      socket.setSoTimeout(2500);
      Throwable end =
          catchThrowable(() -> {
            socket.startHandshake();
            socket.getOutputStream().write((LIVE + "\r\n").getBytes(UTF_8));
            new DataInputStream(socket.getInputStream()).readByte();
          });
      assertThat(end).isInstanceOf(IOException.class);
      return !(end instanceof SocketTimeoutException);
    }
  }

  @Test
  void theLogOfAClientWithoutTheCaNamesTheCertificate() {
    Logger log = Logger.getLogger("folkmoot.client");
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    Handler handler = new StreamHandler(text, new SimpleFormatter());
    log.addHandler(handler);
    String url = "https://127.0.0.1:" + node.httpPort();
    try (FolkmootClient client = FolkmootClient.builder(url).timeout(Poll.PATIENCE).build()) {
      CompletableFuture<?> put = client.keyspace("default").put("untrusted", 1);
      Poll.until(
          "a warning",
          () -> {
            handler.flush();
            return text.toString(UTF_8).contains(url);
          });
      assertThat(text.toString(UTF_8)).contains("its certificate is not from a public CA");
      put.cancel(false);
    } finally {
      log.removeHandler(handler);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "moot_1, true",
    "MOOT_1., true",
    "a.my_net.test, true",
    "moot_2, false",
    "my_net.test, false",
    "a.b.my_net.test, false"
  })
  void aNameWithAnUnderscoreMustBeInTheCertificate(String host, boolean isThere) throws Exception {
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("ca", PemFile.read(files.authority()).certificates().get(0));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.httpPort())) {
      int millis = (int) Poll.PATIENCE.toMillis();
      Throwable failure =
          catchThrowable(() -> TlsHandshake.over(socket, tls.getSocketFactory(), host, millis));
      if (isThere) assertThat(failure).isNull();
      else assertThat(failure).hasMessageContaining("matching " + host);
    }
  }
}
