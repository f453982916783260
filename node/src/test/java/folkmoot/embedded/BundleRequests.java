package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Sends bundles to a node as bytes. */
final class BundleRequests {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private BundleRequests() {}

  static HttpResponse<byte[]> post(
      EmbeddedNode to, String route, String key, byte[] body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(Nodes.url(to.httpPort()) + "/v1/keyspaces/" + route))
            .POST(HttpRequest.BodyPublishers.ofByteArray(body));
    if (!key.isEmpty()) request.header("Idempotency-Key", key);
    if (headers.length > 0) request.headers(headers);
    return within(HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray()));
  }

  /** Returns the results in the order of their calls. */
  static List<Bundle.Result> results(HttpResponse<byte[]> response) {
    assertThat(response.statusCode()).as(new String(response.body(), UTF_8)).isEqualTo(200);
    ByteBuffer frames = ByteBuffer.wrap(response.body());
    List<Bundle.Result> results = new ArrayList<>();
    while (frames.hasRemaining())
      results.addAll(BundleCodec.readFrame(frames).orElseThrow().results());
    results.sort(Comparator.comparingInt(Bundle.Result::position));
    return results;
  }

  static String text(Bundle.Result result) {
    return new String(result.body(), UTF_8);
  }
}
