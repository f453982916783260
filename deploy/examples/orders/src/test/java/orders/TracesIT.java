package orders;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.context.Context;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the packaged jar under the OpenTelemetry agent, which writes its spans into files. */
class TracesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int WEB = 14_620;
  private static final int NODES = 14_630;
  private static final String HELD = "held";
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Those that pass contexts on or make spans here. Looking for all others is slow. */
  private static final List<String> INSTRUMENTATIONS =
      List.of(
          "opentelemetry-api",
          "executors",
          "pekko-actor",
          "pekko-remote",
          "pekko-http",
          "netty",
          "tomcat",
          "servlet",
          "spring-webmvc",
          "java-http-client");

  private record Span(
      int instance, String trace, String id, String parent, String name, JsonNode attributes) {
    String attribute(String key) {
      for (JsonNode attribute : attributes)
        if (attribute.get("key").asText().equals(key))
          return attribute.at("/value/stringValue").asText();
      return "";
    }

    /** Returns the order that it is about, or empty text. */
    String order() {
      if (attribute("folkmoot.entity.type").equals("order")) return attribute("folkmoot.entity.id");
      return name.equals("PUT /orders/{id}") ? attribute("url.path").replace("/orders/", "") : "";
    }

    /** A payment that has missed its deadline on a busy machine is voided. */
    boolean endsOrder() {
      return name.equals("order Paid") || name.equals("order Voided");
    }
  }

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<Process> processes = new ArrayList<>();
  private final List<Span> spans = new ArrayList<>();
  private final Map<Integer, Long> linesRead = new HashMap<>();

  /** The traces of the requests that the payment provider has got, by their orders. */
  private final Map<String, Set<String>> payments = new ConcurrentHashMap<>();

  private volatile boolean isHolding = true;
  private HttpServer provider;

  @TempDir private Path folder;

  @AfterEach
  void stop() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
    if (provider != null) provider.stop(0);
  }

  @Test
  void eachOrderIsOneTraceAlsoAcrossAFailover() throws Exception {
    startCluster();
    List<String> orders = IntStream.range(0, 200).mapToObj(number -> "o" + number).toList();
    IntStream.range(0, orders.size())
        .mapToObj(
            number ->
                CompletableFuture.runAsync(
                    () -> place(number % 3, orders.get(number)), task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
    awaitSpans("all traces are whole", () -> orders.stream().allMatch(this::isWhole));

    place(0, HELD);
    awaitSpans("the payment fails", () -> isWholeUpToItsPayment(HELD));
    int host = attempts(HELD).findFirst().orElseThrow().instance();
    processes.get(host).destroyForcibly().waitFor();
    isHolding = false;
    awaitSpans("another host pays", () -> hasEnded(HELD));
    awaitSpans("its attempt", () -> attempts(HELD).anyMatch(by -> by.instance() != host));

    Stream.concat(orders.stream(), Stream.of(HELD)).forEach(this::checkTrace);
  }

  private void checkTrace(String order) {
    assertEquals(Set.of(traceOf(order)), payments.get(order), order);
    for (Span span : spans)
      if (span.order().equals(order)) assertEquals(traceOf(order), span.trace(), span.toString());
    List<Span> trace = trace(order).toList();
    for (Span span : trace)
      assertTrue(span.order().isEmpty() || span.order().equals(order), span.toString());
    // The stock serves many orders in one turn, and its spans name no order.
    assertTrue(
        trace.stream()
                .filter(span -> span.name().equals("stock Reserve"))
                .filter(span -> span.attribute("folkmoot.turn").equals("committed"))
                .count()
            <= 1,
        trace.toString());
  }

  private boolean isWhole(String order) {
    return isWholeUpToItsPayment(order) && hasEnded(order);
  }

  private boolean hasEnded(String order) {
    return trace(order).anyMatch(Span::endsOrder);
  }

  /** Tells whether a chain of parents leads from an attempt back to the controller. */
  private boolean isWholeUpToItsPayment(String order) {
    Map<String, Span> byId = trace(order).collect(Collectors.toMap(Span::id, span -> span));
    List<String> chain = new ArrayList<>();
    for (Span span = attempts(order).findFirst().orElse(null);
        span != null;
        span = byId.get(span.parent())) chain.add(span.name());
    return chain.containsAll(
        List.of(
            "order Reserved",
            "stock Reserve",
            "order Place",
            "POST /v1/keyspaces/{keyspace}/entities/{type}/{id}/{command}",
            "folkmoot POST entities",
            "PUT /orders/{id}"));
  }

  private Stream<Span> attempts(String order) {
    return trace(order).filter(span -> span.name().startsWith("activity "));
  }

  private Stream<Span> trace(String order) {
    String id = traceOf(order);
    return spans.stream().filter(span -> span.trace().equals(id));
  }

  private static String traceOf(String order) {
    return UUID.nameUUIDFromBytes(order.getBytes(UTF_8)).toString().replace("-", "");
  }

  private void awaitSpans(String what, BooleanSupplier condition) {
    await(
        what,
        () -> {
          readNewSpans();
          return condition.getAsBoolean();
        });
  }

  private void readNewSpans() {
    for (int instance = 0; instance < processes.size(); instance++) {
      try {
        String log = new String(Files.readAllBytes(spansOf(log(instance))), UTF_8);
        List<String> lines =
            log.substring(0, log.lastIndexOf('\n') + 1)
                .lines()
                .skip(linesRead.getOrDefault(instance, 0L))
                .toList();
        linesRead.merge(instance, (long) lines.size(), Long::sum);
        for (String line : lines)
          if (line.contains("\"scopeSpans\""))
            add(instance, JSON.readTree(line.substring(line.indexOf('{'))));
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }
  }

  private void add(int instance, JsonNode exported) {
    for (JsonNode ofScope : exported.findValues("spans"))
      for (JsonNode span : ofScope)
        spans.add(
            new Span(
                instance,
                span.get("traceId").asText(),
                span.get("spanId").asText(),
                span.path("parentSpanId").asText(),
                span.get("name").asText(),
                span.path("attributes")));
  }

  private void startCluster() throws IOException {
    provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 256);
    provider.createContext("/", this::pay);
    provider.start();
    String peers = "127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d".formatted(NODES, NODES + 1, NODES + 2);
    for (int instance = 0; instance < 3; instance++)
      startWithAgent(
          log(instance),
          "-jar",
          "target/orders.jar",
          "--spring.config.import=file:src/test/resources/shared-cores.properties",
          "--server.port=" + (WEB + instance),
          "--folkmoot.node-id=node-" + (instance + 1),
          "--folkmoot.http-port=" + (NODES + instance),
          "--folkmoot.data-dir=" + folder.resolve("data" + instance),
          "--folkmoot.peers=" + peers,
          "--orders.provider=http://127.0.0.1:" + provider.getAddress().getPort());
    for (int instance = 0; instance < 3; instance++)
      send(instance, "POST", "/stock/tea", "{\"count\":100,\"cents\":500}", "stock");
  }

  private void pay(HttpExchange exchange) throws IOException {
    try (exchange) {
      String order = JSON.readTree(exchange.getRequestBody()).get("order").asText();
      String parent = exchange.getRequestHeaders().getFirst("traceparent");
      payments
          .computeIfAbsent(order, first -> ConcurrentHashMap.newKeySet())
          .add(parent == null ? "none" : parent.substring(3, 35));
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(order.equals(HELD) && isHolding ? 500 : 201, 0);
      exchange.getResponseBody().write("{\"id\":\"payment\"}".getBytes(UTF_8));
    }
  }

  private void place(int instance, String order) {
    send(instance, "PUT", "/orders/" + order, "{\"sku\":\"tea\",\"count\":1}", order);
  }

  /** Repeats a request until it succeeds, in the trace of this order. */
  private void send(int instance, String method, String path, String body, String order) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + (WEB + instance) + path))
            .header("Content-Type", "application/json")
            .header("traceparent", "00-" + traceOf(order) + "-0000000000000001-01")
            .timeout(PATIENCE)
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    await(
        path,
        () -> {
          assertTrue(processes.get(instance).isAlive(), "see " + log(instance));
          return http.sendAsync(request, HttpResponse.BodyHandlers.discarding())
              .handle((answer, failure) -> failure == null && answer.statusCode() == 200)
              .join();
        });
  }

  @Test
  void withTheAgentAloneNoWorkRunsInTheTraceOfAnother() throws Exception {
    Path log = Path.of("target", "agent-alone.log");
    String withoutModule =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> !entry.contains("folkmoot-opentelemetry"))
            .collect(Collectors.joining(File.pathSeparator));

    startWithAgent(log, "-cp", withoutModule, AgentAlone.class.getName(), folder.toString());

    processes.get(0).waitFor();
    assertTrue(
        Files.readString(log).contains("handlers: 0, callbacks: 0, calls: 40"), "see " + log);
  }

  /**
   * Makes concurrent calls, each in a trace of its own, and counts the work that has a wrong one.
   */
  public static final class AgentAlone {
    public record Look() {}

    private static final EntityType<Look, Long, String> TYPE =
        EntityType.of(
            "seer",
            Look.class,
            Long.class,
            String.class,
            0L,
            (context, state, look) -> Effect.reply(currentTrace()));

    private AgentAlone() {}

    private static String currentTrace() {
      var span = io.opentelemetry.api.trace.Span.current().getSpanContext();
      return span.isValid() ? span.getTraceId() : "";
    }

    private record Seen(String own, String inHandler, String inCallback) {
      boolean isForeign(String trace) {
        return !trace.isEmpty() && !trace.equals(own);
      }
    }

    private static CompletableFuture<Seen> look(EmbeddedNode node, String id) {
      String own = currentTrace();
      return node.client()
          .keyspace("seers")
          .entity(TYPE, id)
          .ask(new Look())
          .thenApply(inHandler -> new Seen(own, inHandler, currentTrace()));
    }

    public static void main(String[] arguments) {
      try (EmbeddedNode node =
          EmbeddedNode.builder(Path.of(arguments[0])).entities(TYPE).timeout(PATIENCE).start()) {
        node.ready().join();
        node.client().ensureKeyspace("seers", Map.of("content", "entities")).join();
        List<CompletableFuture<Seen>> calls = new ArrayList<>();
        for (int number = 0; number < 40; number++) {
          String id = "e" + number % 4;
          Context own =
              Context.root()
                  .with(GlobalOpenTelemetry.getTracer("test").spanBuilder(id).startSpan());
          calls.add(own.wrapSupplier(() -> look(node, id)).get());
        }
        List<Seen> all = calls.stream().map(CompletableFuture::join).toList();
        System.out.println(
            "handlers: "
                + all.stream().filter(seen -> seen.isForeign(seen.inHandler())).count()
                + ", callbacks: "
                + all.stream().filter(seen -> seen.isForeign(seen.inCallback())).count()
                + ", calls: "
                + all.stream().map(Seen::own).distinct().count());
      }
    }
  }

  private void startWithAgent(Path log, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx320m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "-javaagent:target/opentelemetry-javaagent.jar",
                // Nothing is sent anywhere, and no cloud is asked where the process runs.
                "-Dotel.traces.exporter=logging-otlp",
                "-Dotel.metrics.exporter=none",
                "-Dotel.logs.exporter=none",
                "-Dotel.resource.providers.aws.enabled=false",
                "-Dotel.resource.providers.azure.enabled=false",
                "-Dotel.resource.providers.gcp.enabled=false",
                "-Dotel.bsp.schedule.delay=200",
                "-Dotel.bsp.max.queue.size=65536",
                "-Dotel.instrumentation.common.default-enabled=false"));
    for (String name : INSTRUMENTATIONS)
      command.add("-Dotel.instrumentation." + name + ".enabled=true");
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectOutput(log.toFile())
            .redirectError(spansOf(log).toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("OTEL_"));
    processes.add(builder.start());
  }

  /** The agent writes its spans to standard error. */
  private static Path spansOf(Path log) {
    return Path.of(log + ".spans");
  }

  private static Path log(int instance) {
    return Path.of("target", "traced-" + instance + ".log");
  }

  private static void await(String what, BooleanSupplier condition) {
    for (long began = System.nanoTime();
        !condition.getAsBoolean();
        LockSupport.parkNanos(300_000_000))
      assertTrue(System.nanoTime() - began < PATIENCE.toNanos(), what);
  }
}
