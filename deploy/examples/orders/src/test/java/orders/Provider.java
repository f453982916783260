package orders;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A payment provider that books each idempotency key once. It declines some orders, and books
 * others without ever saying so.
 */
final class Provider implements AutoCloseable {
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final Map<String, String> ordersByKey = new HashMap<>();
  private final Set<String> voided = new HashSet<>();

  Provider() throws IOException {
    server.createContext("/", this::serve);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private synchronized void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String order = new ObjectMapper().readTree(exchange.getRequestBody()).get("order").asText();
      int status = 201;
      if (exchange.getRequestURI().getPath().equals("/voids")) voided.add(order);
      else if (order.endsWith("7") || voided.contains(order)) status = 402;
      else {
        ordersByKey.put(exchange.getRequestHeaders().getFirst("Idempotency-Key"), order);
        if (order.equals("silent")) status = 500;
      }
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(("{\"id\":\"payment-" + order + "\"}").getBytes(UTF_8));
    }
  }

  /** Returns an order once for each time that it has cost money. */
  synchronized List<String> charged() {
    return ordersByKey.values().stream().filter(order -> !voided.contains(order)).sorted().toList();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
