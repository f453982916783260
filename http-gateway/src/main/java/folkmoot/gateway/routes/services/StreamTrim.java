package folkmoot.gateway.routes.services;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.Format;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.once.LateCallRule;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.StreamRule;
import folkmoot.protocol.stream.TrimMarks;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Deletes the oldest events of a stream page by page, until all are gone or the time is over. */
final class StreamTrim {
  private final ServiceRequest request;
  private final String stream;
  private final long before;
  private long after;
  private long deleted;

  StreamTrim(ServiceRequest request, String stream) throws BadRequest {
    request.query().allow("before");
    this.request = request;
    this.stream = stream;
    this.before = request.query().number("before", 1, ServiceQuery.MAX_NUMBER);
  }

  CompletionStage<HttpResponse> serve() throws BadRequest {
    return deletePage(
        Idempotency.stamp(request.info()).isPresent()
            ? Idempotency.of(request.info(), "trim", stream, Counters.encode(before))
            : Optional.empty());
  }

  /** Only the first write of a request has its key. */
  private CompletionStage<HttpResponse> deletePage(Optional<IdempotencyKey> key) throws BadRequest {
    int maxBytes = request.shared().settings().limits().scans().maxBytes();
    return scan(
        StreamKeys.after(StreamKeys.events(stream), after, Append.MAX_EVENTS, maxBytes),
        page -> {
          List<ScanRange.Item> old =
              page.items().stream().filter(item -> versionOf(item) < before).toList();
          if (old.isEmpty() && !LateCallRule.STANDARD.writesEmptyPage(key.isPresent()))
            return answer(false);
          long last = old.isEmpty() ? after : versionOf(old.getLast());
          // The callback must not keep the page, which no share of the heap counts.
          Deleted done = new Deleted(old.size(), last, page.more() && last + 1 < before);
          return deletion(old, write -> request.write(write, key, ran -> goOn(done, ran)));
        });
  }

  private record Deleted(int events, long lastVersion, boolean hasMore) {}

  private static long versionOf(ScanRange.Item event) {
    return StreamKeys.numberOf(event.key());
  }

  private CompletionStage<HttpResponse> scan(
      ScanRange range, Continuation<ServiceRequest.Page> then) throws BadRequest {
    return request.read(
        new Operation.Scan(range, ReadLevel.STRONG),
        ClientReply.Page.class,
        found ->
            then.apply(
                found
                    .map(ServiceRequest.Page::of)
                    .orElse(new ServiceRequest.Page(List.of(), false))));
  }

  private CompletionStage<HttpResponse> deletion(
      List<ScanRange.Item> old, Continuation<Transaction> then) throws BadRequest {
    if (old.isEmpty() || !request.shared().behind().keyspaces().has(Format.SAFE_DEFAULTS))
      return then.apply(StreamRule.STANDARD.delete(old.stream().map(StreamEvent::of).toList()));
    return scan(
        TrimMarks.of(stream),
        marks -> then.apply(TrimMarks.trim(old, marks.items(), StreamFilter::tagsOf)));
  }

  private CompletionStage<HttpResponse> goOn(Deleted page, ClientReply.Ran ran) throws BadRequest {
    // A repetition has not deleted this page.
    if (ran.firstLeader().isPresent()) return answer(page.events() > 0);
    if (ran.succeeded()) {
      deleted += page.events();
      after = page.lastVersion();
      if (page.events() == 0 || !page.hasMore()) return answer(false);
    }
    if (request.isOverdue()) return answer(true);
    // The error of a later page would say that nothing was applied.
    return deletePage(Optional.empty())
        .thenCompose(rest ->
            rest.status().isSuccess() ? CompletableFuture.completedFuture(rest) : answer(true));
  }

  private CompletionStage<HttpResponse> answer(boolean hasMore) {
    return request.answer(200, new JsonWriter(40).field("deleted", deleted).field("more", hasMore));
  }
}
