package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import folkmoot.node.Poll;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A request as a recording keeps it. Names of headers are in lower case, and a body has one
 * character for each byte, since bundles are binary.
 *
 * @param until is null for a request that is sent once; else the request is repeated until its
 *     answer has this text
 */
record RecordedRequest(
    String method, String target, Map<String, String> headers, String body, String until) {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static final Set<String> OF_THE_CONNECTION =
      Set.of(
          "connection",
          "content-length",
          "date",
          "host",
          "http2-settings",
          "server",
          "transfer-encoding",
          "upgrade");

  record Answer(int status, Map<String, String> headers, String body) {
    boolean hasType(String mediaType) {
      return headers.getOrDefault("content-type", "").startsWith(mediaType);
    }
  }

  /** Returns the headers that a proxy passes on. */
  static Map<String, String> passed(Map<String, List<String>> headers) {
    Map<String, String> passed = new TreeMap<>();
    headers.forEach(
        (name, values) -> passed.put(name.toLowerCase(Locale.ROOT), String.join(",", values)));
    passed.keySet().removeAll(OF_THE_CONNECTION);
    return passed;
  }

  /** Sends the request once, or until its answer has this status and the awaited text. */
  Answer await(int port, int status) throws IOException, InterruptedException {
    if (until == null) return send(port);
    AtomicReference<Answer> last = new AtomicReference<>();
    Poll.until(
        () -> "%s with %d and '%s', but it is %s".formatted(target, status, until, last.get()),
        () -> {
          last.set(send(port));
          return last.get().status() == status && last.get().body().contains(until);
        });
    return last.get();
  }

  Answer send(int port) throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(GrowingData.url(port) + target))
            .method(method, BodyPublishers.ofByteArray(body.getBytes(ISO_8859_1)))
            .timeout(PATIENCE);
    headers.forEach(request::header);
    HttpResponse<InputStream> response = HTTP.send(request.build(), BodyHandlers.ofInputStream());
    Answer head = new Answer(response.statusCode(), passed(response.headers().map()), "");
    try (InputStream bytes = response.body()) {
      String text =
          head.hasType("text/event-stream")
              ? eventsOf(new BufferedReader(new InputStreamReader(bytes, ISO_8859_1)))
              : new String(bytes.readAllBytes(), ISO_8859_1);
      return new Answer(head.status(), head.headers(), text);
    }
  }

  /** A stream does not end, so it is read up to the event with the awaited text. */
  private String eventsOf(BufferedReader stream) {
    StringBuilder events = new StringBuilder();
    Poll.until(
        () -> "an event with '%s' after %s".formatted(until, events),
        () -> {
          for (String line; (line = stream.readLine()) != null; ) {
            events.append(line).append('\n');
            if (line.isEmpty()) return events.indexOf(until) >= 0;
          }
          return true;
        });
    return events.toString();
  }
}
