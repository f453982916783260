package orders;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A payment provider that books each idempotency key once. It declines some orders, and books
 * others without ever saying so. It is down for the orders of a canary until it is told otherwise.
 */
final class Provider implements AutoCloseable {
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final Map<String, String> ordersByKey = new HashMap<>();
  private final Set<String> voided = new HashSet<>();

  private final Map<String, List<String>> keysByOrder = new HashMap<>();
  private boolean servesCanaries;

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
      String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
      boolean isVoid = exchange.getRequestURI().getPath().equals("/voids");
      if (!isVoid) keysByOrder.computeIfAbsent(order, first -> new ArrayList<>()).add(key);
      if (order.startsWith("canary") && !servesCanaries) status = 503;
      else if (isVoid) voided.add(order);
      else if (order.endsWith("7") || voided.contains(order)) status = 402;
      else {
        ordersByKey.put(key, order);
        if (order.equals("silent")) status = 500;
      }
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(("{\"id\":\"payment-" + order + "\"}").getBytes(UTF_8));
    }
  }

  synchronized void serveCanaries() {
    servesCanaries = true;
  }

  /** Returns the key of each request to charge an order. */
  synchronized List<String> keys(String order) {
    return List.copyOf(keysByOrder.getOrDefault(order, List.of()));
  }

  synchronized List<String> ordersWithSeveralKeys() {
    return keysByOrder.keySet().stream()
        .filter(order -> Set.copyOf(keys(order)).size() > 1)
        .toList();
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
