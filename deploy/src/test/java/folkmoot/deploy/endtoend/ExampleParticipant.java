package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.HttpConnection;
import folkmoot.deploy.cluster.Installation;
import folkmoot.node.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Runs the shipped example participant behind a relay that can withhold or replace its answers. */
final class ExampleParticipant implements AutoCloseable {

  private final Process process;
  private final int port;
  private final HttpServer relay;
  private final Set<String> withheld = ConcurrentHashMap.newKeySet();
  private final Set<String> unanswered = ConcurrentHashMap.newKeySet();
  private volatile boolean rejectsRefunds;

  ExampleParticipant(LocalClusterExtension cluster, int balance) throws IOException {
    Path source = Path.of(System.getProperty("moot.distribution"), "share", "Participant.java");
    ProcessBuilder builder =
        new ProcessBuilder(
            Installation.java().toString(),
            "-XX:TieredStopAtLevel=1",
            source.toString(),
            "0",
            "" + balance);
    // The extension ends the processes that have its home.
    builder.environment().put("MOOT_HOME", cluster.home().toString());
    process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String line = process.inputReader().readLine();
    assertThat(line).startsWith("listening on ");
    port = Integer.parseInt(line.substring(line.lastIndexOf(':') + 1));
    relay = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    relay.createContext("/", this::relay);
    relay.start();
  }

  String url() {
    return "http://127.0.0.1:" + relay.getAddress().getPort();
  }

  int balance() {
    return Http.get(port, "/balance").json().path("balance").asInt();
  }

  /** Calls to this path have their effect, but get no answer. */
  void withhold(String path) {
    withheld.add(path);
  }

  /** Runs something while a withheld call is open. Later calls are answered. */
  void during(String path, Runnable something) {
    Poll.until("a call to " + path, () -> unanswered.remove(path));
    withheld.remove(path);
    something.run();
  }

  void rejectRefunds(boolean rejects) {
    rejectsRefunds = rejects;
  }

  HttpAnswer call(String path, String key, String step, byte[] body) throws IOException {
    try (HttpConnection connection = HttpConnection.open(port, PATIENCE)) {
      return connection.exchange(
          "POST", path, body, PATIENCE, Map.of("Idempotency-Key", key, "Saga-Step", step));
    }
  }

  private void relay(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    int status =
        rejectsRefunds && path.equals("/refunds")
            ? 409
            : call(
                    path,
                    exchange.getRequestHeaders().getFirst("Idempotency-Key"),
                    exchange.getRequestHeaders().getFirst("Saga-Step"),
                    exchange.getRequestBody().readAllBytes())
                .status();
    if (withheld.contains(path)) {
      unanswered.add(path);
      return;
    }
    exchange.sendResponseHeaders(status, -1);
    exchange.close();
  }

  @Override
  public void close() {
    relay.stop(0);
    process.destroy();
  }
}
