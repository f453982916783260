package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import folkmoot.client.FolkmootException;
import folkmoot.node.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Starts embedded nodes for tests, and waits for them. */
final class Nodes {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private Nodes() {}

  static EmbeddedNode.Builder builder(Path folder, String settings) {
    return EmbeddedNode.builder(folder)
        .timeout(PATIENCE)
        .settings(ConfigFactory.parseString("folkmoot.gateway.default-timeout = 30s\n" + settings));
  }

  static EmbeddedNode ready(Path folder, String settings) {
    EmbeddedNode node = builder(folder, settings).start();
    within(node.ready());
    return node;
  }

  static String url(int port) {
    return "http://127.0.0.1:" + port;
  }

  static <T> T within(CompletableFuture<T> future) {
    return future.orTimeout(2 * PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  static FolkmootException failure(CompletableFuture<?> call) {
    Throwable thrown = catchThrowable(() -> within(call));
    assertThat(thrown).hasCauseInstanceOf(FolkmootException.class);
    return (FolkmootException) thrown.getCause();
  }

  static HttpResponse<String> send(
      EmbeddedNode node, String method, String path, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url(node.httpPort()) + path))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .timeout(PATIENCE);
    try {
      return HTTP.send(
          (headers.length > 0 ? request.headers(headers) : request).build(),
          HttpResponse.BodyHandlers.ofString());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  /** Returns the text of an alert, or an empty one unless it fires. */
  static String alert(EmbeddedNode node, String name) {
    for (JsonNode alert : within(node.client().call("GET", "/v1/alerts", "")).get("alerts"))
      if (alert.get("name").asText().equals(name) && alert.get("state").asText().equals("firing"))
        return alert.get("text").asText();
    return "";
  }

  /** Waits until an alert fires with all these texts. */
  static void awaitAlert(EmbeddedNode node, String name, String... texts) {
    Poll.untilAsserted(() -> assertThat(alert(node, name)).contains(texts));
  }

  static String warning(HttpResponse<?> response) {
    return response.headers().firstValue("Warning").orElse("");
  }

  /** Repeats an action until the client has logged this text, since it logs only ten a minute. */
  static void awaitLogOfClient(String text, Runnable action) {
    Logger log = Logger.getLogger("folkmoot.client");
    AtomicBoolean isLogged = new AtomicBoolean();
    log.setFilter(line -> !line.getMessage().contains(text) || isLogged.getAndSet(true));
    try {
      Poll.until(
          "the client logs: " + text,
          () -> {
            action.run();
            return isLogged.get();
          });
    } finally {
      log.setFilter(null);
    }
  }

  /** Adds up the samples whose line has this text. */
  static double metric(EmbeddedNode node, String name, String labels, String... headers) {
    return send(node, "GET", "/metrics", "", headers)
        .body()
        .lines()
        .filter(line -> line.startsWith(name) && line.contains(labels))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  /** Returns when the answer has begun. */
  static Stream<String> lines(EmbeddedNode node, String path) {
    return open(node, path).body();
  }

  static HttpResponse<Stream<String>> open(EmbeddedNode node, String path) {
    HttpRequest request = HttpRequest.newBuilder(URI.create(url(node.httpPort()) + path)).build();
    return within(HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofLines()));
  }
}
