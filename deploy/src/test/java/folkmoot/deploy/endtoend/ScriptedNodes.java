package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** Plays three nodes. Whichever of them is asked gives the next answer of one script. */
final class ScriptedNodes implements AutoCloseable {
  /** Closes the connection without an answer. */
  static final HttpHandler HANG_UP = HttpExchange::close;

  /** Sends the head of an answer, and never its body. */
  static final HttpHandler STALL =
      exchange -> {
        exchange.sendResponseHeaders(200, 10);
        exchange.getResponseBody().flush();
      };

  record Request(int node, String query, Headers headers, long nanos, String body) {}

  final List<Request> requests = new CopyOnWriteArrayList<>();
  private final Queue<HttpHandler> script = new ConcurrentLinkedQueue<>();
  private final List<HttpServer> servers = new ArrayList<>();

  private volatile Optional<HttpHandler> insteadOfFirst = Optional.empty();

  private volatile Optional<HttpHandler> illnessOfFirst = Optional.empty();
  private volatile boolean isFirstReady = true;

  ScriptedNodes() throws IOException {
    for (int node : List.of(1, 2, 3)) {
      HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
      HttpHandler live = page(200, "{}", "X-Served-By", "node-" + node);
      server.createContext(
          "/health/live",
          exchange -> (node == 1 ? insteadOfFirst.orElse(live) : live).handle(exchange));
      HttpHandler notReady = refusal(503, "not_ready");
      server.createContext(
          "/health/ready",
          exchange -> (node == 1 && !isFirstReady ? notReady : live).handle(exchange));
      server.createContext(
          "/v1",
          exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            // The typed client asks for the partitions beside its first call.
            if (exchange.getRequestURI().getPath().equals("/v1/keyspaces/default")) {
              refusal(403, "forbidden").handle(exchange);
              return;
            }
            if (node == 1 && insteadOfFirst.isPresent()) {
              insteadOfFirst.get().handle(exchange);
              return;
            }
            requests.add(
                new Request(
                    node,
                    exchange.getRequestURI().getQuery(),
                    exchange.getRequestHeaders(),
                    System.nanoTime(),
                    new String(body, StandardCharsets.UTF_8)));
            if (node == 1 && illnessOfFirst.isPresent()) illnessOfFirst.get().handle(exchange);
            else
              (script.isEmpty() ? refusal(400, "end_of_script") : script.remove()).handle(exchange);
          });
      server.start();
      servers.add(server);
    }
  }

  static HttpHandler answer(int status, String body, String... headers) {
    return exchange -> {
      exchange.getResponseHeaders().add("X-Served-By", "node");
      page(status, body, headers).handle(exchange);
    };
  }

  /** Answers as a proxy does, without the headers of a node. */
  static HttpHandler page(int status, String body, String... headers) {
    return exchange -> {
      for (int i = 0; i < headers.length; i += 2)
        exchange.getResponseHeaders().add(headers[i], headers[i + 1]);
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
      exchange.close();
    };
  }

  static HttpHandler refusal(int status, String code, String... headers) {
    return answer(status, "{\"code\":\"" + code + "\",\"outcome\":\"not_applied\"}", headers);
  }

  void play(HttpHandler... answers) {
    script.addAll(List.of(answers));
  }

  /** Lets a proxy answer all requests to the first URL. */
  void replaceFirst(HttpHandler proxy) {
    insteadOfFirst = Optional.of(proxy);
  }

  /** Lets the first node answer all requests about data like this. It stays live. */
  void sickenFirst(HttpHandler illness, boolean isReady) {
    illnessOfFirst = Optional.of(illness);
    isFirstReady = isReady;
  }

  void reset() {
    illnessOfFirst = Optional.empty();
    isFirstReady = true;
    script.clear();
    requests.clear();
    insteadOfFirst = Optional.empty();
  }

  List<Integer> ports() {
    return servers.stream().map(server -> server.getAddress().getPort()).toList();
  }

  String urls() {
    return String.join(
        ",",
        servers.stream()
            .map(server -> "http://127.0.0.1:" + server.getAddress().getPort())
            .toList());
  }

  List<String> headers(String name) {
    return requests.stream().map(request -> request.headers().getFirst(name)).toList();
  }

  @Override
  public void close() {
    servers.forEach(server -> server.stop(0));
  }
}
