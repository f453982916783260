package folkmoot.client;

import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import folkmoot.client.transport.Urls;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;

/** Sends each request as an HTTP request of its own, with the client of the JDK. */
@SuppressWarnings({
  "FutureReturnValueIgnored",
  "CollectionUndefinedEquality"
}) // Futures count by identity.
final class HttpNodes implements Transport {
  private final List<URI> urls;
  private final Supplier<String> token;
  private final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();

  private final HttpClient http;
  private volatile boolean isClosed;

  HttpNodes(
      List<URI> urls,
      Supplier<String> token,
      Optional<SSLContext> ca,
      Duration connectTimeout,
      Threads threads) {
    this.urls = urls;
    this.token = token;
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .executor(threads.pool())
            .connectTimeout(connectTimeout);
    ca.ifPresent(builder::sslContext);
    this.http = builder.build();
  }

  /** Drops the user and the password, which no request has and no message may show. */
  static URI parseUrl(String url) {
    URI parsed;
    try {
      parsed = new URI(url.strip().replaceFirst("/+$", ""));
    } catch (URISyntaxException quotesTheUrl) {
      throw notAllowed(url);
    }
    boolean isHttp = "http".equals(parsed.getScheme()) || "https".equals(parsed.getScheme());
    if (!isHttp
        || Urls.host(parsed) == null
        || parsed.getRawAuthority().contains("@")
        || Urls.port(parsed) > 65_535
        || parsed.getRawQuery() != null
        || parsed.getRawFragment() != null) throw notAllowed(url);
    return URI.create(parsed.toASCIIString());
  }

  private static IllegalArgumentException notAllowed(String url) {
    return new IllegalArgumentException(
        Urls.withoutSecret(url)
            + " is not allowed: a node is http://HOST:PORT or https://HOST:PORT, but "
            + Urls.fault(url.strip(), true));
  }

  @Override
  public int nodes() {
    return urls.size();
  }

  @Override
  public List<URI> urls() {
    return urls;
  }

  @Override
  public CompletableFuture<Response> send(int node, Request request) {
    CompletableFuture<Response> answer = new CompletableFuture<>();
    // The future of the exchange completes on the common pool, which the application may keep busy.
    exchange(
        node,
        request,
        head ->
            HttpResponse.BodySubscribers.mapping(
                HttpResponse.BodySubscribers.ofString(StandardCharsets.UTF_8),
                body -> answer.complete(new Response(head.statusCode(), headers(head), body))),
        answer);
    return answer;
  }

  @Override
  public CompletableFuture<Feed> open(int node, Request request) {
    CompletableFuture<Feed> opened = new CompletableFuture<>();
    exchange(node, request, head -> new HttpFeed(head.statusCode(), headers(head), opened), opened);
    return opened;
  }

  private static Map<String, String> headers(HttpResponse.ResponseInfo head) {
    Map<String, String> headers = new HashMap<>();
    head.headers().map().forEach((name, values) -> headers.put(name, values.get(0)));
    return headers;
  }

  /** Starts an exchange. If it fails, so does {@code result}, and the other way round. */
  private <T> void exchange(
      int node, Request request, HttpResponse.BodyHandler<T> body, CompletableFuture<?> result) {
    CompletableFuture<HttpResponse<T>> exchange = start(node, request, body);
    open.add(exchange);
    exchange.whenComplete((response, failure) -> {
      open.remove(exchange);
      if (failure != null) result.completeExceptionally(classified(node, Calls.cause(failure)));
    });
    result.whenComplete((value, failure) -> {
      if (failure != null) exchange.cancel(true);
    });
  }

  private <T> CompletableFuture<HttpResponse<T>> start(
      int node, Request request, HttpResponse.BodyHandler<T> body) {
    if (isClosed) return CompletableFuture.failedFuture(new NotSent("the client is closed", null));
    try {
      HttpRequest.Builder builder =
          HttpRequest.newBuilder(URI.create(urls.get(node) + request.path()))
              .method(
                  request.method(),
                  request.body().isEmpty()
                      ? HttpRequest.BodyPublishers.noBody()
                      : HttpRequest.BodyPublishers.ofByteArray(request.bytes()));
      request.headers().forEach(builder::header);
      String bearer = token.get();
      if (!bearer.isEmpty()) builder.header("Authorization", "Bearer " + bearer);
      return http.sendAsync(builder.build(), body);
    } catch (RuntimeException refused) {
      return CompletableFuture.failedFuture(new NotSent(refused.toString(), refused));
    }
  }

  private Throwable classified(int node, Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause())
      if (cause instanceof ConnectException
          || cause instanceof HttpConnectTimeoutException
          || cause instanceof SSLHandshakeException)
        return new NotSent("cannot connect to " + urls.get(node) + ": " + cause, failure);
    return failure;
  }

  @Override
  public void close() {
    isClosed = true;
    open.forEach(exchange -> exchange.cancel(true));
    // Its method close would wait for open watches.
    http.shutdownNow();
  }
}
