package folkmoot.gateway.server;

import static folkmoot.gateway.TestSettings.PATIENCE;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.routes.HttpInput;
import folkmoot.gateway.routes.UnsentResponses;
import folkmoot.protocol.metrics.Meters;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The listener takes one connection at a time, on two loops in turn. */
class HttpListenerTest {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final ActorTestKit kit =
      ActorTestKit.create(ConfigFactory.parseString("folkmoot.gateway.server.event-loops = 2"));
  private final InetSocketAddress address =
      new HttpListener(
              kit.system(),
              new HttpConnection.Limits(LIMIT, LIMIT),
              new ConnectionPlaces(1, 0, Meters.NONE),
              ServerSettings.create(kit.system().classicSystem()),
              Optional.empty(),
              new HttpListener.Routes(
                  HttpListenerTest::route,
                  HttpListenerTest::route,
                  new UnsentResponses(CountedHeap.smallest()),
                  new HttpInput(CountedHeap.smallest())))
          .bind("127.0.0.1", 0, 10)
          .toCompletableFuture()
          .join();

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void aRouteThatFailsEndsItsConnectionAndMakesRoomForTheNext() throws IOException {
    assertThat(get("/fails")).doesNotStartWith("HTTP/1.1 2");
    assertThat(get("/works")).startsWith("HTTP/1.1 200");
  }

  private static CompletionStage<HttpResponse> route(HttpRequest request) {
    return request.getUri().path().equals("/fails")
        ? CompletableFuture.failedFuture(new IllegalStateException("the test lets it fail"))
        : CompletableFuture.completedFuture(HttpResponse.create());
  }

  /** Returns all that the server sends until it ends the connection. */
  private String get(String path) throws IOException {
    try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
      socket.setSoTimeout((int) PATIENCE.toMillis());
      String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      try {
        return new String(socket.getInputStream().readAllBytes(), US_ASCII);
      } catch (SocketException reset) {
        return "";
      }
    }
  }
}
