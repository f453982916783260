package folkmoot.embedded;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Keeps the first attempt of each write, breaks its connection, and delivers it later. */
final class DelayingProxy implements AutoCloseable {
  private static final List<String> HEADERS =
      List.of("Idempotency-Key", "X-Attempt-Age", "X-Call-Stamp", "Content-Type", "Prefer");

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final List<HttpRequest> kept = new CopyOnWriteArrayList<>();
  private final Set<String> keptPaths = ConcurrentHashMap.newKeySet();
  private final int nodePort;

  DelayingProxy(int nodePort) throws IOException {
    this.nodePort = nodePort;
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  String url() {
    return Nodes.url(server.getAddress().getPort());
  }

  /** Returns the paths of the requests that wait. */
  Set<String> keptPaths() {
    return keptPaths;
  }

  /** Delivers all requests that wait, and returns their answers. */
  List<String> deliver() {
    List<String> answers =
        kept.stream()
            .map(request ->
                http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join().body())
            .toList();
    kept.clear();
    return answers;
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      HttpRequest.Builder copy =
          HttpRequest.newBuilder(URI.create(Nodes.url(nodePort) + exchange.getRequestURI()))
              .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body));
      for (String name : HEADERS)
        if (exchange.getRequestHeaders().containsKey(name))
          copy.header(name, exchange.getRequestHeaders().getFirst(name));
      // An empty bundle only asks whether the node takes bundles.
      if (body.length != 1
          && exchange.getRequestHeaders().containsKey("X-Call-Stamp")
          && keptPaths.add(exchange.getRequestURI().getPath())) {
        kept.add(copy.build());
        return;
      }
      HttpResponse<byte[]> answer =
          http.sendAsync(copy.build(), HttpResponse.BodyHandlers.ofByteArray()).join();
      answer.headers().map().forEach(exchange.getResponseHeaders()::put);
      exchange.getResponseHeaders().remove("Transfer-Encoding");
      exchange.sendResponseHeaders(
          answer.statusCode(), answer.body().length == 0 ? -1 : answer.body().length);
      exchange.getResponseBody().write(answer.body());
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
