package folkmoot.gateway.routes.services;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.stream.ErasureRule;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Erases a stream with its keys, as {@link ErasureRule} has it. It deletes one page after the
 * other, until all are gone or the time is over.
 */
record ErasureRoute(GatewaySettings.Scans scans, Counter erasures) {
  private static final int PAGE_RECORDS = 1000;

  /** Returns the answer to a write that has met the mark. */
  static JsonWriter refusal() {
    return Responses.error(
        "The stream was erased, and takes no write until "
            + ErasureRule.QUARANTINE.toMinutes()
            + " minutes after the end of its erasure",
        "stream_erased");
  }

  CompletionStage<HttpResponse> serve(ServiceRequest request, String stream) throws BadRequest {
    request.query().allow();
    return request.write(
        request.once(ErasureRule.STANDARD.begin(stream), ErasureRule.QUARANTINE),
        Optional.empty(),
        marked -> new Run(request, stream).deletePage(Optional.empty()));
  }

  /** One request that has set the mark. */
  private final class Run {
    private final ServiceRequest request;
    private final String stream;
    private final Deque<String> prefixes;
    private long deleted;

    Run(ServiceRequest request, String stream) {
      this.request = request;
      this.stream = stream;
      this.prefixes =
          new ArrayDeque<>(
              List.of(
                  StreamKeys.keysAt(stream),
                  StreamKeys.events(StreamKeys.changesOf(stream)),
                  StreamKeys.events(stream),
                  // While the stream has events, a trim may leave further marks.
                  StreamKeys.marks(stream)));
    }

    /** An error would hide what has been deleted, so the next request gets it. */
    CompletionStage<HttpResponse> deletePage(Optional<String> after) throws BadRequest {
      return (prefixes.isEmpty() ? end() : scan(after))
          .thenCompose(rest ->
              rest.status().isSuccess() || deleted == 0
                  ? CompletableFuture.completedFuture(rest)
                  : answer(true));
    }

    private CompletionStage<HttpResponse> scan(Optional<String> after) throws BadRequest {
      boolean isOfKeys = prefixes.element().equals(StreamKeys.keysAt(stream));
      ScanRange range =
          new ScanRange(prefixes.element(), after, PAGE_RECORDS, scans.maxBytes())
              .within(
                  ScanRange.Bounds.NONE.with(
                      isOfKeys ? ScanRange.Content.KEYS : ScanRange.Content.VALUES));
      return request.read(
          new Operation.Scan(range, ReadLevel.STRONG),
          ClientReply.Page.class,
          found -> {
            List<ScanRange.Item> items = found.orElseThrow().items();
            if (!found.get().more()) prefixes.remove();
            if (items.isEmpty()) return deletePage(Optional.empty());
            List<Step> steps = new ArrayList<>();
            for (ScanRange.Item item : items) {
              steps.add(new Step.Delete(item.key()));
              if (!isOfKeys)
                steps.add(
                    new Step.Delete(StreamKeys.position(StreamEvent.positionOf(item.value()))));
            }
            Optional<String> last =
                Optional.of(items.getLast().key()).filter(key -> found.get().more());
            // The callback must not keep the page, which no share of the heap counts.
            int count = items.getFirst().key().startsWith(StreamKeys.MARKS) ? 0 : items.size();
            return request.write(
                ErasureRule.STANDARD.underMark(stream, steps),
                Optional.empty(),
                ran -> {
                  if (!ran.succeeded()) return answer(true);
                  deleted += count;
                  return request.isOverdue() ? answer(true) : deletePage(last);
                });
          });
    }

    private CompletionStage<HttpResponse> end() throws BadRequest {
      return request.write(
          ErasureRule.STANDARD.end(stream),
          Optional.empty(),
          ran -> {
            erasures.add(1);
            return answer(false);
          });
    }

    private CompletionStage<HttpResponse> answer(boolean hasMore) {
      return request.answer(
          200, new JsonWriter(40).field("deleted", deleted).field("more", hasMore));
    }
  }
}
