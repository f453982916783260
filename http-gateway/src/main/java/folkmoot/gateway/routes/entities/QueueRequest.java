package folkmoot.gateway.routes.entities;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.RouteRequest;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Reads and changes stored calls, timers and parked commands for one request. An operation that a
 * partition does not serve fails its stage, and {@link #respond} turns that into the usual error.
 */
final class QueueRequest extends RouteRequest {
  private static final int PAGE_BYTES = 1 << 20;
  private static final int PAGE_EVENTS = 4096;

  /** A search that has read so much ends with a cursor. */
  private static final int SEARCH_BYTES = 16 << 20;

  private final RequestOptions options;

  /** Ends the request with the answer of a partition that has not served. */
  private static final class Unserved extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Answer answer;

    Unserved(Answer answer) {
      super(null, null, false, false);
      this.answer = answer;
    }
  }

  /** Says where a search goes on. An empty key stands for the beginning of the partition. */
  record Place(int partition, String afterKey) {}

  record Event(int partition, ScanRange.Item item) {}

  record Page(List<Event> events, Optional<Place> next) {}

  /** Describes a search for events with a prefix, up to a partition. */
  record Search(String prefix, int lastPartition, int limit, Predicate<ScanRange.Item> isWanted) {}

  QueueRequest(RouteDependencies shared, RequestInfo info, ServiceQuery query) throws BadRequest {
    super(shared, info, query);
    this.options = super.options();
  }

  /**
   * Returns a request to retry or remove an item, which takes no parameter but {@code timeout}.
   *
   * @param whyNoKey says why it needs no idempotency key
   */
  static QueueRequest toChange(RouteDependencies shared, RequestInfo info, String whyNoKey)
      throws BadRequest {
    ServiceQuery query = new ServiceQuery(info.target().parameters());
    query.allow();
    if (info.idempotencyKey().isPresent())
      throw BadRequest.bad("Idempotency-Key is not offered here: " + whyNoKey, "not_offered")
          .ofIdempotencyKey();
    return new QueueRequest(shared, info, query);
  }

  /** Refuses nothing, since the constructor has checked the headers. */
  @Override
  public RequestOptions options() {
    return options;
  }

  List<Keyspace.Group> groups() {
    return info.keyspace().orElseThrow().groups();
  }

  /** Returns the reply of a partition, which must be of the given kind. */
  <T> CompletionStage<T> submit(int partition, Operation operation, Class<T> kind) {
    return shared
        .submitter()
        .submit(groups().get(partition).id(), operation, options)
        .thenApply(answer -> reply(answer, kind));
  }

  static <T> T reply(Answer answer, Class<T> kind) {
    return answer
        .clientReply()
        .filter(kind::isInstance)
        .map(kind::cast)
        .orElseThrow(() -> new Unserved(answer));
  }

  CompletionStage<Optional<ScanRange.Item>> read(int partition, String key) {
    return shared
        .submitter()
        .submit(groups().get(partition).id(), new Operation.Read(key, ReadLevel.STRONG, 0), options)
        .thenApply(answer ->
            answer.clientReply().orElse(null) instanceof ClientReply.Absent
                ? Optional.empty()
                : Optional.of(reply(answer, ClientReply.Found.class))
                    .map(found -> new ScanRange.Item(key, found.version(), found.value())));
  }

  CompletionStage<Page> search(Search search, Place from) {
    return search(search, from, new ArrayList<>(), 0);
  }

  /** The pages are filtered in a thread of the pool, not in that of the gateway actor. */
  private CompletionStage<Page> search(Search search, Place from, List<Event> found, long read) {
    Optional<String> after = Optional.of(from.afterKey()).filter(key -> !key.isEmpty());
    ScanRange range = new ScanRange(search.prefix(), after, PAGE_EVENTS, PAGE_BYTES);
    return submit(
            from.partition(), new Operation.Scan(range, ReadLevel.STRONG), ClientReply.Page.class)
        .thenComposeAsync(
            page -> {
              long bytes = read;
              Place reached = from;
              for (ScanRange.Item item : page.items()) {
                if (found.size() == search.limit()) return done(found, Optional.of(reached));
                if (search.isWanted().test(item)) found.add(new Event(from.partition(), item));
                bytes += item.value().length;
                reached = new Place(from.partition(), item.key());
              }
              Place next = page.more() ? reached : new Place(from.partition() + 1, "");
              if (next.partition() > search.lastPartition()) return done(found, Optional.empty());
              long kept = found.stream().mapToLong(event -> event.item().value().length).sum();
              return bytes < SEARCH_BYTES && kept < PAGE_BYTES
                  ? search(search, next, found, bytes)
                  : done(found, Optional.of(next));
            },
            shared.system().executionContext());
  }

  private static CompletionStage<Page> done(List<Event> found, Optional<Place> next) {
    return CompletableFuture.completedFuture(new Page(found, next));
  }

  static <T> CompletionStage<List<T>> all(List<CompletionStage<T>> stages) {
    CompletableFuture<?>[] futures =
        stages.stream().map(CompletionStage::toCompletableFuture).toArray(CompletableFuture[]::new);
    return CompletableFuture.allOf(futures)
        .thenApply(done -> stages.stream().map(each -> each.toCompletableFuture().join()).toList());
  }

  /** Returns the response, or the usual error if a partition has not served. */
  CompletionStage<HttpResponse> respond(CompletionStage<HttpResponse> response) {
    return response.exceptionallyCompose(thrown ->
        thrown.getCause() instanceof Unserved unserved
            ? failure(unserved.answer)
            : CompletableFuture.failedFuture(thrown));
  }
}
