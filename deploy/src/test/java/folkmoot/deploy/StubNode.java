package folkmoot.deploy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import folkmoot.deploy.cluster.ClusterNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** An HTTP server in this process that answers as a test says and remembers what it was asked. */
public final class StubNode implements AutoCloseable {
  /** What it was asked. */
  public record Asked(String method, String path, String body, Map<String, String> conditions) {
    public Asked(String method, String path, String body) {
      this(method, path, body, Map.of());
    }
  }

  /** What it is to answer; status 0 cuts the connection. */
  public record Answer(int status, String body) {}

  /** How it answers. */
  public interface Script {
    Answer answer(Asked asked) throws InterruptedException;
  }

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Asked> asked = new CopyOnWriteArrayList<>();
  private final List<String> keys = new CopyOnWriteArrayList<>();
  private final List<Long> stamps = new CopyOnWriteArrayList<>();
  private final StringBuffer attempts = new StringBuffer();
  private volatile Script script;

  public StubNode(Script script) throws IOException {
    this.script = script;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  /**
   * Returns a node that gives these answers in turn, and then repeats the last one: {@code ok},
   * {@code lost}, or an error as {@code status:code:outcome}. A {@code not_offered} is about the
   * idempotency key.
   */
  public static StubNode answering(String steps) throws IOException {
    List<Answer> answers = Stream.of(steps.split(" +", -1)).map(StubNode::answer).toList();
    AtomicInteger given = new AtomicInteger();
    return new StubNode(
        asked -> answers.get(Math.min(given.getAndIncrement(), answers.size() - 1)));
  }

  private static Answer answer(String step) {
    if (step.equals("ok")) return new Answer(200, "{}");
    if (step.equals("lost")) return new Answer(0, "");
    String[] words = step.split(":", -1);
    String header = words[1].equals("not_offered") ? "Idempotency-Key" : "";
    String outcome = words[2].isEmpty() ? "" : "\"outcome\":\"" + words[2] + "\",";
    return new Answer(
        Integer.parseInt(words[0]),
        "{\"code\":\"%s\",%s\"header\":\"%s\",\"logTime\":9000}"
            .formatted(words[1], outcome, header));
  }

  public void play(Script next) {
    script = next;
  }

  public int port() {
    return server.getAddress().getPort();
  }

  public List<Asked> asked() {
    return List.copyOf(asked);
  }

  /** The idempotency keys that it has seen, in their order. */
  public List<String> keys() {
    return List.copyOf(keys);
  }

  /** Returns the stamps that it has seen, in their order. */
  public List<Long> stamps() {
    return List.copyOf(stamps);
  }

  /** Returns a letter for each request: k for a key, a for a key with an age, and - for neither. */
  public String attempts() {
    return attempts.toString();
  }

  /** It as a node of a cluster. */
  public ClusterNode as(String id, Path home) {
    return new ClusterNode(id, port(), port(), home.resolve(id), "region", "dc1");
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      String match = exchange.getRequestHeaders().getFirst("If-Match");
      Asked request =
          new Asked(
              exchange.getRequestMethod(),
              exchange.getRequestURI().toString(),
              body,
              match == null ? Map.of() : Map.of("If-Match", match));
      asked.add(request);
      String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
      if (key != null) keys.add(key);
      String stamp = exchange.getRequestHeaders().getFirst("X-Call-Stamp");
      if (stamp != null && key != null) stamps.add(Long.parseLong(stamp));
      boolean hasAge = exchange.getRequestHeaders().containsKey("X-Attempt-Age");
      attempts.append(hasAge ? 'a' : key != null ? 'k' : '-');
      Answer answer = script.answer(request);
      if (answer.status() == 0) return;
      byte[] bytes = answer.body().getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().add("X-Served-By", "stub");
      exchange.sendResponseHeaders(answer.status(), bytes.length == 0 ? -1 : bytes.length);
      exchange.getResponseBody().write(bytes);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
