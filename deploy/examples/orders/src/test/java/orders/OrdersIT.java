package orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the packaged jar. */
class OrdersIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int WEB = 14_600;
  private static final int NODES = 14_610;
  private static final int PIECES = 10_000;

  /** Three are members, and the others spares. */
  private static final int INSTANCES = 5;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Map<Integer, Process> instances = new TreeMap<>();
  private final Set<String> placed = new ConcurrentSkipListSet<>();
  private volatile boolean isOver;
  private volatile int mostOrders = 200;

  @TempDir private Path folder;

  @AfterEach
  void stop() {
    isOver = true;
    instances.values().forEach(process -> process.destroyForcibly().onExit().join());
  }

  @Test
  void oneInstanceShowsAnOrderLiveAndTakesItsPayment() throws Exception {
    start(0);
    send(0, "POST", "/stock/tea", "{\"count\":3,\"cents\":500}");
    try (Stream<String> events =
        http.send(request(0, "GET", "/open-orders", ""), HttpResponse.BodyHandlers.ofLines())
            .body()) {
      send(0, "PUT", "/orders/1", "{\"sku\":\"tea\",\"count\":2}");
      assertTrue(
          CompletableFuture.supplyAsync(() -> events.anyMatch(line -> line.contains("\"PAYING\"")))
              .get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }
    assertEquals("payment-1", send(0, "GET", "/orders/1/result", "").get("note").asText());
    send(0, "PUT", "/orders/2", "{\"sku\":\"tea\",\"count\":2}");
    assertEquals("out_of_stock", send(0, "GET", "/orders/2/result", "").get("note").asText());
    assertTrue(
        http.send(request(0, "GET", "/", ""), HttpResponse.BodyHandlers.ofString())
            .body()
            .contains("Open orders"));
    assertEquals(
        "UP", send(0, "GET", "/actuator/health", "").at("/components/folkmoot/status").asText());
    assertEquals("UP", send(0, "GET", "/actuator/health/readiness", "").get("status").asText());
    assertTrue(send(0, "GET", "/actuator/metrics", "").toString().contains("folkmoot_activity_"));
  }

  @Test
  void noOrderIsLostOrChargedTwiceWhileInstancesComeAndGo() throws Exception {
    try (Provider provider = new Provider()) {
      String peers =
          "127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d".formatted(NODES, NODES + 1, NODES + 2);
      for (int instance = 0; instance < 3; instance++)
        start(instance, "--folkmoot.peers=" + peers, "--orders.provider=" + provider.url());
      for (int instance = 0; instance < 3; instance++)
        send(instance, "GET", "/actuator/health/readiness", "");
      for (int instance = 0; instance < 3; instance++)
        send(instance, "POST", "/stock/other", "{\"count\":1,\"cents\":1}");
      int before =
          send(0, "POST", "/stock/tea", "{\"count\":" + PIECES + ",\"cents\":500}")
              .get("available")
              .asInt();
      place(0, "silent");
      List<CompletableFuture<Void>> customers =
          IntStream.range(0, 6)
              .mapToObj(
                  customer ->
                      CompletableFuture.runAsync(
                          () -> buy(customer), task -> new Thread(task).start()))
              .toList();
      for (int spare = 3; spare < INSTANCES; spare++)
        start(
            spare,
            "--folkmoot.join=" + peers,
            "--folkmoot.repair.spare-after=10m",
            "--orders.provider=" + provider.url());
      for (int spare = 3; spare < INSTANCES; spare++) {
        send(spare, "GET", "/actuator/health/readiness", "");
        send(spare, "PUT", "/orders/spare-" + spare, "{\"sku\":\"tea\",\"count\":1}");
        placed.add("spare-" + spare);
        send(spare, "GET", "/orders/spare-" + spare + "/result", "");
      }
      awaitMoreOrders();
      instances.get(3).destroyForcibly().waitFor();
      awaitMoreOrders();
      instances.get(4).destroy();
      instances.get(2).destroyForcibly().waitFor();
      awaitMoreOrders();
      isOver = true;
      customers.forEach(CompletableFuture::join);

      List<String> paid =
          placed.stream()
              .filter(
                  id ->
                      send(0, "GET", "/orders/" + id + "/result", "")
                          .get("status")
                          .asText()
                          .equals("PAID"))
              .toList();
      assertEquals(paid, provider.charged());
      assertTrue(
          paid.size() > 0
              && !paid.contains("silent")
              && paid.stream().noneMatch(id -> id.endsWith("7")));
      await(
          "the stock adds up",
          () -> send(1, "GET", "/stock/tea", "").get("available").asInt() == before - paid.size());
    }
  }

  private void buy(int customer) {
    for (int number = 0; !isOver; number++) {
      // An instance that starts needs its share of the cores.
      await("room for an order", () -> isOver || placed.size() < mostOrders);
      place(customer + number, customer + "-" + number);
    }
  }

  /** Repeats the order at the next instance until one has taken it. */
  private void place(int firstInstance, String id) {
    AtomicInteger next = new AtomicInteger(firstInstance);
    await(
        id,
        () ->
            attempt(
                    next.getAndIncrement() % INSTANCES,
                    "PUT",
                    "/orders/" + id,
                    "{\"sku\":\"tea\",\"count\":1}")
                .isPresent());
    placed.add(id);
  }

  private void awaitMoreOrders() {
    int before = placed.size();
    mostOrders = before + 200;
    await("more orders", () -> placed.size() >= before + 60);
  }

  private void start(int instance, String... more) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-jar",
                "target/orders.jar",
                "--spring.config.import=file:src/test/resources/shared-cores.properties",
                "--server.port=" + (WEB + instance),
                "--folkmoot.node-id=node-" + (instance + 1),
                "--folkmoot.http-port=" + (NODES + instance),
                "--folkmoot.data-dir=" + folder.resolve("data" + instance)));
    command.addAll(List.of(more));
    instances.put(
        instance,
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(Path.of("target", "instance-" + instance + ".log").toFile())
            .start());
  }

  private static HttpRequest request(int instance, String method, String path, String body) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + (WEB + instance) + path))
        .header("Content-Type", "application/json")
        .timeout(PATIENCE)
        .method(method, HttpRequest.BodyPublishers.ofString(body))
        .build();
  }

  private Optional<JsonNode> attempt(int instance, String method, String path, String body) {
    try {
      HttpResponse<String> answer =
          http.send(request(instance, method, path, body), HttpResponse.BodyHandlers.ofString());
      return answer.statusCode() == 200
          ? Optional.of(new ObjectMapper().readTree(answer.body()))
          : Optional.empty();
    } catch (IOException down) {
      return Optional.empty();
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  private JsonNode send(int instance, String method, String path, String body) {
    List<JsonNode> answers = new ArrayList<>();
    await(
        path,
        () -> {
          assertTrue(instances.get(instance).isAlive(), "see target/instance-" + instance + ".log");
          return answers.addAll(attempt(instance, method, path, body).stream().toList());
        });
    return answers.get(0);
  }

  private static void await(String what, BooleanSupplier condition) {
    for (long began = System.nanoTime();
        !condition.getAsBoolean();
        LockSupport.parkNanos(100_000_000))
      assertTrue(System.nanoTime() - began < PATIENCE.toNanos(), what);
  }
}
