package folkmoot.node.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import folkmoot.deploy.S3Server;
import folkmoot.node.archive.ArchiveTarget;
import folkmoot.node.tls.PemFile;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Authenticator;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reaches stores on the loopback address over TLS, and through a proxy. */
@Tag("slow")
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class S3ConnectionsTest {
  private static final String PASSWORD = "secret";
  private static final Duration SILENCE = Duration.ofSeconds(3);
  private static final InetSocketAddress LOOPBACK =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  @TempDir static Path folder;
  private static SSLContext tls;
  private static Path bundle;

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private HttpServer server;

  @BeforeAll
  static void makeCertificate() throws Exception {
    Path file = folder.resolve("keys");
    List<String> command =
        new ArrayList<>(
            List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
    command.addAll(
        List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=store", "-ext", "san=ip:127.0.0.1"));
    command.addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD.toCharArray());
    tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    bundle =
        Files.writeString(
            folder.resolve("ca.pem"),
            PemFile.encode("CERTIFICATE", store.getCertificate("mykey").getEncoded()));
  }

  @AfterEach
  void stop() {
    threads.shutdownNow();
    if (server != null) server.stop(0);
    List.of("http.proxyHost", "http.proxyPort").forEach(System::clearProperty);
  }

  private void serve(HttpServer created, HttpHandler handler) {
    server = created;
    server.setExecutor(threads);
    server.createContext("/", handler);
    server.start();
    S3Server.directSdkTo(server.getAddress().getPort());
  }

  private void serveTls(HttpHandler handler) throws IOException {
    HttpsServer secure = HttpsServer.create(LOOPBACK, 0);
    secure.setHttpsConfigurator(new HttpsConfigurator(tls));
    serve(secure, handler);
    setEndpoint("https://127.0.0.1:" + server.getAddress().getPort());
  }

  private static void setEndpoint(String url) {
    List.of("aws.endpointUrl", "aws.endpointUrlS3").forEach(name -> System.setProperty(name, url));
  }

  private void accept(HttpExchange exchange) throws IOException {
    long bytes = exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
    requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + bytes);
    exchange.sendResponseHeaders(200, -1);
    exchange.close();
  }

  private static ArchiveTarget open(Map<String, String> variables) {
    return new S3Target("archive", "", SILENCE, System::nanoTime, new S3Variables(variables::get));
  }

  @Test
  void aStalledUploadIsClosedAndRepeated() throws IOException {
    byte[] content = new byte[32 << 20];
    CompletableFuture<HttpExchange> stalled = new CompletableFuture<>();
    serveTls(exchange -> {
      if (!stalled.complete(exchange)) accept(exchange);
    });
    try (ArchiveTarget target = open(Map.of(S3Variables.CA_BUNDLE, bundle.toString()))) {
      target.put("a/1", content);
    }
    assertThat(requests).containsExactly("PUT /archive/a/1 " + content.length);
    assertThatThrownBy(() -> stalled.join().getRequestBody().readAllBytes())
        .isInstanceOf(IOException.class);
  }

  /** A proxy that may need a password gets the older client. The server is that proxy. */
  @Test
  void aStalledUploadOfTheOlderClientIsClosedAndRepeated() throws IOException {
    byte[] content = new byte[32 << 20];
    CompletableFuture<HttpExchange> stalled = new CompletableFuture<>();
    serve(
        HttpServer.create(LOOPBACK, 0),
        exchange -> {
          if (!stalled.complete(exchange)) accept(exchange);
        });
    System.setProperty("http.proxyHost", "127.0.0.1");
    System.setProperty("http.proxyPort", Integer.toString(server.getAddress().getPort()));
    setEndpoint("http://store.localhost");
    Authenticator.setDefault(new Authenticator() {});
    try (ArchiveTarget target = open(Map.of())) {
      target.put("a/1", content);
    } finally {
      Authenticator.setDefault(null);
    }
    assertThat(requests)
        .containsExactly("PUT http://store.localhost/archive/a/1 " + content.length);
  }

  /** Amazon sends spaces while it joins the parts. Here that takes 200 s of a manual clock. */
  @ParameterizedTest
  @CsvSource({"'', <?xml version=\"1.0\"?><R/>", "<?xml version=\"1.0\"?>, <R/>"})
  void anAnswerThatAdvancesIsAwaited(String start, String end) throws IOException {
    ManualClock clock = new ManualClock();
    serve(
        HttpServer.create(LOOPBACK, 0),
        exchange -> {
          if (!exchange.getRequestMethod().equals("POST")) {
            accept(exchange);
            return;
          }
          exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
          exchange.sendResponseHeaders(200, 0);
          try (OutputStream answer = exchange.getResponseBody()) {
            if (exchange.getRequestURI().getQuery().contains("uploadId")) {
              requests.add("complete");
              answer.write(start.getBytes(UTF_8));
              clock.sendSpaces(answer, 400);
              answer.write(end.getBytes(UTF_8));
            } else answer.write("<R><UploadId>1</UploadId></R>".getBytes(UTF_8));
          }
        });
    Path large = Files.write(folder.resolve("large"), new byte[9 << 20]);
    try (var target = new S3Target("archive", "", SILENCE, clock, new S3Variables(name -> null))) {
      target.put("a/1", large, done -> {});
    }
    assertThat(requests).containsOnlyOnce("complete").last().isEqualTo("complete");
  }

  /** The thread of the call reads it to look for silence, and other threads to note progress. */
  private static final class ManualClock implements LongSupplier {
    private final Thread caller = Thread.currentThread();
    private final Semaphore looks = new Semaphore(0);
    private final Semaphore notes = new Semaphore(0);
    private final AtomicLong nanos = new AtomicLong();

    @Override
    public long getAsLong() {
      long now = nanos.get();
      (Thread.currentThread().equals(caller) ? looks : notes).release();
      return now;
    }

    /** Lets half a second pass after each space, and ends when the caller has seen that. */
    void sendSpaces(OutputStream answer, int count) throws IOException {
      for (int sent = 0; sent < count; sent++) {
        notes.drainPermits();
        answer.write(' ');
        answer.flush();
        await(notes);
        nanos.addAndGet(Duration.ofMillis(500).toNanos());
      }
      looks.drainPermits();
      await(looks);
    }

    private static void await(Semaphore reads) throws IOException {
      try {
        reads.acquire();
      } catch (InterruptedException ended) {
        throw new IOException(ended);
      }
    }
  }

  /** The SDK reads an empty body as an empty list. Zero stands for a body without a length. */
  @ParameterizedTest
  @CsvSource({"100, ''", "100, <R><Contents>", "0, ''"})
  void aListThatBreaksOffIsNoList(int announced, String sent) throws IOException {
    serve(
        HttpServer.create(LOOPBACK, 0),
        exchange -> {
          if (!exchange.getRequestMethod().equals("GET")) accept(exchange);
          else {
            exchange.sendResponseHeaders(200, announced);
            exchange.getResponseBody().write(sent.getBytes(UTF_8));
            exchange.getResponseBody().flush();
            if (announced > 0) throw new IOException("this ends the connection");
            exchange.close();
          }
        });
    try (ArchiveTarget target = open(Map.of())) {
      target.delete("a/1");
      assertThatThrownBy(() -> target.list("a/", file -> {}))
          .isInstanceOf(ArchiveTarget.Transient.class);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "400, RequestTimeout, true, RequestTimeout",
    "403, RequestTimeTooSkewed, false, the clock",
    "403, InvalidObjectState, false, storage class",
    "403, AccessDenied, false, AWS_ACCESS_KEY_ID"
  })
  void aRefusalSaysWhatHelps(int status, String code, boolean mayPass, String advice)
      throws IOException {
    byte[] body = ("<Error><Code>" + code + "</Code></Error>").getBytes(UTF_8);
    serve(
        HttpServer.create(LOOPBACK, 0),
        exchange -> {
          exchange.sendResponseHeaders(status, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    try (ArchiveTarget target = open(Map.of())) {
      assertThatThrownBy(() -> target.open("a/1"))
          .hasMessageContaining(advice)
          .matches(failed -> (failed instanceof ArchiveTarget.Transient) == mayPass);
    }
  }

  @Test
  void onlyTheBundleMakesAnOwnCertificateTrusted() throws IOException {
    serveTls(this::accept);
    try (ArchiveTarget trusting = open(Map.of(S3Variables.CA_BUNDLE, bundle.toString()));
        ArchiveTarget usual = open(Map.of())) {
      trusting.delete("a/1");
      assertThatThrownBy(() -> usual.delete("a/2")).hasMessageContaining("SSLHandshakeException");
      assertThatThrownBy(() -> usual.put("a/2", new byte[1]))
          .hasMessageContaining("SSLHandshakeException");
    }
    assertThat(requests).containsExactly("DELETE /archive/a/1 0");
  }

  /** The server is the proxy, so nobody looks up the name of the store. */
  @Test
  void theBucketCanBeInTheHostNameAndTheProxyOfTheJvmIsUsed() throws IOException {
    serve(HttpServer.create(LOOPBACK, 0), this::accept);
    setEndpoint("http://store.localhost");
    System.setProperty("http.proxyHost", "127.0.0.1");
    System.setProperty("http.proxyPort", Integer.toString(server.getAddress().getPort()));
    try (ArchiveTarget target = open(Map.of(S3Variables.ADDRESSING_STYLE, "virtual"))) {
      target.put("a/1", new byte[1]);
      target.delete("a/1");
    }
    assertThat(requests)
        .containsExactly(
            "PUT http://archive.store.localhost/a/1 1",
            "DELETE http://archive.store.localhost/a/1 0");
  }

  @ParameterizedTest
  @CsvSource({
    "AWS_CA_BUNDLE, absent.pem, in PEM",
    "AWS_CA_BUNDLE, pom.xml, in PEM",
    "AWS_S3_ADDRESSING_STYLE, host, path or virtual"
  })
  void aWrongVariableIsNamed(String name, String value, String allowed) throws IOException {
    serve(HttpServer.create(LOOPBACK, 0), this::accept);
    try (ArchiveTarget target = open(Map.of(name, value))) {
      assertThatThrownBy(() -> target.delete("a/1"))
          .hasMessageStartingWith(name)
          .hasMessageEndingWith(allowed);
    }
    assertThat(requests).isEmpty();
  }
}
