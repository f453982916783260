package folkmoot.gateway.routes.monitor;

import static folkmoot.gateway.routes.common.Responses.header;

import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.gateway.routes.admin.NodeRoutes;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.protocol.Release;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.metrics.Metric;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpCharsets;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.util.ByteString;

/** What the node counts and measures of itself, for Prometheus. */
public final class MetricsRoute {
  private static final ContentType.NonBinary TEXT =
      MediaTypes.customWithOpenCharset(
              "text", "plain", Map.of("version", PrometheusMeters.FORMAT_VERSION), false)
          .toContentType(HttpCharsets.UTF_8);

  private static final Metric BUILD =
      Metric.gauge(
          "folkmoot_build_info",
          "Always 1; the labels name the build.",
          "version",
          "commit",
          "level");
  private static final Metric FORMAT =
      Metric.gauge("folkmoot_format_in_use", "The highest format that the cluster has used.");
  private static final Metric HELD_AT =
      Metric.gauge(
          "folkmoot_format_held_at",
          "The format at which the cluster is held; 0 if it is not held.");
  private static final Metric HEAP_USED =
      Metric.gauge(
          "folkmoot_heap_share_used_bytes", "Bytes that a share of the heap holds.", "share");
  private static final Metric HEAP_LIMIT =
      Metric.gauge("folkmoot_heap_share_limit_bytes", "The limit of a share of the heap.", "share");
  private static final String READY =
      "# HELP folkmoot_ready 1 if /health/ready answers 200.\n"
          + "# TYPE folkmoot_ready gauge\nfolkmoot_ready ";

  private final PrometheusMeters meters;
  private final NodeRoutes node;
  private final Responses responses;
  private final Executor blocking;
  private final AtomicReference<CompletableFuture<byte[]>> underWay = new AtomicReference<>();

  public MetricsRoute(
      PrometheusMeters meters, Heap heap, NodeRoutes node, Responses responses, Executor blocking) {
    this.blocking = blocking;
    this.node = node;
    this.meters = meters;
    this.responses = responses;
    meters
        .gauge(BUILD, Release.CURRENT.name(), NodeRoutes.COMMIT, Integer.toString(Release.LEVEL))
        .set(1);
    meters.observe(FORMAT, () -> node.formatInUse().orElse(0));
    meters.observe(HELD_AT, () -> node.formatHolds().heldAt().orElse(0));
    for (Share share : Share.values()) {
      meters.observe(HEAP_USED, () -> heap.account(share).used(), share.label());
      meters.observe(HEAP_LIMIT, () -> heap.account(share).limit(), share.label());
    }
  }

  /** Asks for the readiness last, so that the gauges do not count this question as waiting. */
  public CompletionStage<HttpResponse> serve(RequestInfo request) {
    return scrape()
        .thenCompose(scraped ->
            node.whyNotReady(request)
                .thenApply(against -> answer(request, scraped, against.isEmpty())));
  }

  /**
   * With thousands of groups a scrape takes seconds and much heap. So it has a thread of its own,
   * and requests that come meanwhile share its result.
   */
  private CompletionStage<byte[]> scrape() {
    CompletableFuture<byte[]> next = new CompletableFuture<>();
    CompletableFuture<byte[]> running = underWay.compareAndExchange(null, next);
    if (running != null) return running;
    return next.completeAsync(
        () -> {
          try {
            return meters.scrape();
          } finally {
            underWay.set(null);
          }
        },
        blocking);
  }

  private HttpResponse answer(RequestInfo request, byte[] scraped, boolean isReady) {
    ByteString ready = ByteString.fromString(READY + (isReady ? "1.0\n" : "0.0\n"));
    byte[] text = ByteString.fromArrayUnsafe(scraped).concat(ready).toArray();
    return responses.bytes(
        request, 200, TEXT, text, List.of(header("X-Served-By", responses.self())));
  }
}
