package folkmoot.gateway.server;

import static folkmoot.gateway.TestSettings.PATIENCE;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.routes.HttpInput;
import folkmoot.gateway.routes.UnsentResponses;
import folkmoot.protocol.metrics.Meters;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A TLS listener has only spare places. */
@Tag("slow")
@Tag("long")
class ExcessTlsTest {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final String PASSWORD = "password";
  private static final int SPARE = 4;

  private final ActorTestKit kit = ActorTestKit.create();
  private final List<Socket> sockets = new ArrayList<>();

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) socket.close();
    kit.shutdownTestKit();
  }

  @Test
  void stalledHandshakesGiveWayAndAnIdleClientIsRefused(@TempDir Path folder) throws Exception {
    SSLContext tls = selfSigned(folder.resolve("keys.p12"));
    InetSocketAddress address = listen(tls);
    for (int i = 0; i < 3 * SPARE; i++) {
      Socket stalled = new Socket(address.getAddress(), address.getPort());
      sockets.add(stalled);
      if (i % 2 == 0) stalled.getOutputStream().write(new byte[] {22, 3});
    }
    String request = "GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    // A client that is slow itself loses its place, and tries again.
    kit.createTestProbe()
        .awaitAssert(() -> assertThat(ask(tls, address, request)).startsWith("HTTP/1.1 202"));
    kit.createTestProbe()
        .awaitAssert(() -> assertThat(ask(tls, address, "")).contains("too_many_connections"));
  }

  private InetSocketAddress listen(SSLContext tls) {
    return new HttpListener(
            kit.system(),
            new HttpConnection.Limits(LIMIT, LIMIT),
            new ConnectionPlaces(0, SPARE, Meters.NONE),
            ServerSettings.create(kit.system().classicSystem()),
            Optional.of(() -> serverEngine(tls)),
            new HttpListener.Routes(
                request -> CompletableFuture.completedFuture(HttpResponse.create()),
                request -> CompletableFuture.completedFuture(HttpResponse.create().withStatus(202)),
                new UnsentResponses(CountedHeap.smallest()),
                new HttpInput(CountedHeap.smallest())))
        .bind("127.0.0.1", 0, 100)
        .toCompletableFuture()
        .join();
  }

  private static SSLEngine serverEngine(SSLContext tls) {
    SSLEngine engine = tls.createSSLEngine();
    engine.setUseClientMode(false);
    return engine;
  }

  private static String ask(SSLContext tls, InetSocketAddress address, String request) {
    try (SSLSocket socket =
        (SSLSocket) tls.getSocketFactory().createSocket(address.getAddress(), address.getPort())) {
      socket.setSoTimeout((int) PATIENCE.toMillis());
      socket.startHandshake();
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    } catch (IOException dismissed) {
      return dismissed.toString();
    }
  }

  private static SSLContext selfSigned(Path file)
      throws IOException, InterruptedException, GeneralSecurityException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=test"));
    command.addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD.toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }
}
