package folkmoot.client;

import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/** Plays one node that answers only when the test says so. */
final class HeldNode implements Transport {
  record Asked(Request request, CompletableFuture<Response> answer) {}

  record Bundled(
      Bundle.Attempt attempt,
      Consumer<Bundle.Results> onResults,
      CompletableFuture<Response> end) {}

  final BlockingQueue<Asked> requests = new LinkedBlockingQueue<>();
  final BlockingQueue<Bundled> bundles = new LinkedBlockingQueue<>();
  private final Bundling bundling;

  HeldNode(Bundling bundling) {
    this.bundling = bundling;
  }

  static Response ok(String body) {
    return new Response(200, Map.of("X-Served-By", "n1"), body);
  }

  @Override
  public int nodes() {
    return 1;
  }

  @Override
  public Bundling bundling() {
    return bundling;
  }

  @Override
  public CompletableFuture<Response> send(int node, Request request) {
    Asked asked = new Asked(request, new CompletableFuture<>());
    requests.add(asked);
    return asked.answer();
  }

  @Override
  public CompletableFuture<Response> send(
      int node, Bundle.Attempt attempt, Consumer<Bundle.Results> onResults) {
    Bundled bundled = new Bundled(attempt, onResults, new CompletableFuture<>());
    bundles.add(bundled);
    return bundled.end();
  }

  @Override
  public CompletableFuture<Feed> open(int node, Request request) {
    return new CompletableFuture<>();
  }

  @Override
  public void close() {}
}
