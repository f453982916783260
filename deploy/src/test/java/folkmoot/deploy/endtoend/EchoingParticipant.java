package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.TextNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;

/**
 * Answers a call with its idempotency key and its body. Calls that come before {@link #answer} get
 * no answer, and so stay open.
 */
final class EchoingParticipant implements AutoCloseable {
  private final HttpServer server;
  private volatile boolean answers;
  private volatile boolean isCalled;

  EchoingParticipant() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::onCall);
    server.start();
  }

  /** Returns the settings with which a node knows it as {@code echo}. */
  Map<String, String> settings() {
    return Map.of("folkmoot.participants.echo.url", GrowingData.url(server.getAddress().getPort()));
  }

  void answer() {
    answers = true;
  }

  boolean isCalled() {
    return isCalled;
  }

  private void onCall(HttpExchange call) throws IOException {
    isCalled = true;
    if (!answers) return;
    try (call) {
      String key = call.getRequestHeaders().getFirst("Idempotency-Key");
      String body = new String(call.getRequestBody().readAllBytes(), UTF_8);
      byte[] echo = new TextNode("echo of " + key + " " + body).toString().getBytes(UTF_8);
      call.getResponseHeaders().add("Content-Type", "application/json");
      call.sendResponseHeaders(200, echo.length);
      call.getResponseBody().write(echo);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
