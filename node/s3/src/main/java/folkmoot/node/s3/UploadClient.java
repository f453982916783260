package folkmoot.node.s3;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/**
 * Sends requests with a body through the HTTP client of {@code java.net.http}, and all others
 * through {@code HttpURLConnection}. The latter has timeouts for reads, but nothing ends its
 * blocked write to a TLS socket. Both use the trust store and the proxies of the JVM.
 */
final class UploadClient implements SdkHttpClient {
  /** The client sets these itself, and refuses them from others. */
  private static final Set<String> OWN_HEADERS =
      Set.of("connection", "content-length", "expect", "host", "upgrade");

  private static final int MAX_ANSWER_BYTES = 1 << 20;

  private final ProxyConfiguration proxy = ProxyConfiguration.builder().build();
  private final SdkHttpClient others;
  private final HttpClient uploads;
  private final Duration silence;
  private final LongSupplier nanoClock;

  /**
   * @param silence a request without progress for so long fails, and its socket is closed
   * @param trusted replace the trust store of the JVM
   */
  UploadClient(Duration silence, LongSupplier nanoClock, Optional<TrustManager[]> trusted)
      throws GeneralSecurityException {
    this.silence = silence;
    this.nanoClock = nanoClock;
    var usual =
        UrlConnectionHttpClient.builder()
            .connectionTimeout(silence)
            .socketTimeout(silence)
            .proxyConfiguration(proxy);
    var own =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(silence)
            .proxy(new Proxies());
    if (trusted.isPresent()) {
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, trusted.get(), null);
      own.sslContext(tls);
      usual.tlsTrustManagersProvider(trusted::get);
    }
    others = usual.build();
    uploads = own.build();
  }

  /** Chooses as the client of the SDK does: its own proxy, or else that of the JVM. */
  private final class Proxies extends ProxySelector {
    @Override
    public List<Proxy> select(URI uri) {
      String host = uri.getHost().toLowerCase(Locale.ROOT);
      if (proxy.host() != null && proxy.nonProxyHosts().stream().noneMatch(host::matches))
        return List.of(
            new Proxy(
                Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.host(), proxy.port())));
      ProxySelector usual = ProxySelector.getDefault();
      return usual == null ? List.of(Proxy.NO_PROXY) : usual.select(uri);
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {}
  }

  @Override
  public String clientName() {
    return others.clientName();
  }

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    SdkHttpRequest head = request.httpRequest();
    boolean answersXml =
        head.method() == SdkHttpMethod.POST || head.rawQueryParameters().containsKey("list-type");
    return answersXml ? new WholeAnswer(prepare(request)) : prepare(request);
  }

  private ExecutableHttpRequest prepare(HttpExecuteRequest request) {
    SdkHttpRequest head = request.httpRequest();
    long bytes = head.firstMatchingHeader("Content-Length").map(Long::parseLong).orElse(0L);
    if (bytes == 0 || request.contentStreamProvider().isEmpty())
      return others.prepareRequest(request);
    Progress progress = new Progress(silence, nanoClock);
    ContentStreamProvider content = progress.watched(request.contentStreamProvider().get());
    if (!needsOlderClient(head.getUri())) return new Upload(head, content, bytes, progress);
    var watched = HttpExecuteRequest.builder().request(head).contentStreamProvider(content);
    return new OlderUpload(others.prepareRequest(watched.build()), progress);
  }

  /**
   * {@code java.net.http} knows no SOCKS and no host with an underscore, and does not ask the JVM
   * for the password of a proxy.
   */
  private boolean needsOlderClient(URI uri) {
    if (uri.getRawAuthority().contains("_")) return true;
    Proxy.Type type = new Proxies().select(uri).get(0).type();
    return type == Proxy.Type.SOCKS
        || (type == Proxy.Type.HTTP
            && (proxy.username() != null || Authenticator.getDefault() != null));
  }

  private final class Upload implements ExecutableHttpRequest {
    private final HttpRequest request;
    private final Progress progress;
    private volatile Future<?> exchange = CompletableFuture.completedFuture(null);
    private volatile boolean isAborted;

    Upload(SdkHttpRequest head, ContentStreamProvider content, long bytes, Progress progress) {
      this.progress = progress;
      var body = HttpRequest.BodyPublishers.ofInputStream(content::newStream);
      var built =
          HttpRequest.newBuilder(head.getUri())
              .method(head.method().name(), HttpRequest.BodyPublishers.fromPublisher(body, bytes));
      head.forEachHeader((name, values) -> {
        if (!OWN_HEADERS.contains(name.toLowerCase(Locale.ROOT)))
          values.forEach(value -> built.header(name, value));
      });
      request = built.build();
    }

    /** Amazon sends spaces while it joins the parts of a file, which may take minutes. */
    private HttpResponse.BodySubscriber<Void> readInto(ByteArrayOutputStream body) {
      progress.note();
      return HttpResponse.BodySubscribers.limiting(
          HttpResponse.BodySubscribers.ofByteArrayConsumer(piece -> {
            progress.note();
            piece.ifPresent(body::writeBytes);
          }),
          MAX_ANSWER_BYTES);
    }

    @Override
    public HttpExecuteResponse call() throws IOException {
      progress.note();
      var body = new ByteArrayOutputStream();
      var sent = uploads.sendAsync(request, head -> readInto(body));
      exchange = sent;
      if (isAborted) sent.cancel(true);
      try {
        HttpResponse<Void> answer = await(sent);
        return HttpExecuteResponse.builder()
            .response(
                SdkHttpResponse.builder()
                    .statusCode(answer.statusCode())
                    .headers(answer.headers().map())
                    .build())
            .responseBody(AbortableInputStream.create(new ByteArrayInputStream(body.toByteArray())))
            .build();
      } finally {
        // This closes the connection of a request that has not ended.
        sent.cancel(true);
      }
    }

    private HttpResponse<Void> await(CompletableFuture<HttpResponse<Void>> sent)
        throws IOException {
      while (true) {
        long left = progress.left().toNanos();
        if (left <= 0)
          throw new SocketTimeoutException(
              "the upload has stalled for " + silence.toSeconds() + " s");
        try {
          return sent.get(left, TimeUnit.NANOSECONDS);
        } catch (TimeoutException early) {
          // The upload may have advanced meanwhile.
        } catch (ExecutionException | CancellationException failed) {
          throw failed.getCause() instanceof IOException cause
              ? cause
              : new IOException("the upload has failed", failed);
        } catch (InterruptedException interrupted) {
          Thread.currentThread().interrupt();
          throw new InterruptedIOException("the upload was interrupted");
        }
      }
    }

    @Override
    public void abort() {
      isAborted = true;
      exchange.cancel(true);
    }
  }

  @Override
  public void close() {
    others.close();
  }
}
