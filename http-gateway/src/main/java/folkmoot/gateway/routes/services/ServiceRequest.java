package folkmoot.gateway.routes.services;

import folkmoot.gateway.Answer;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.RouteRequest;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.once.LateCallRule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Reads and writes the keyspace {@code _services}, or a partition of a keyspace of streams, for one
 * HTTP request, one operation after the other. An operation that fails ends the request with the
 * usual error. The response has the headers of the last operation.
 */
final class ServiceRequest extends RouteRequest {
  private static final WriteConcern MAJORITY = new WriteConcern.Majority();

  private final Optional<Keyspace> ofStreams;
  private final long beganNanos = System.nanoTime();
  private List<HttpHeader> served;

  /**
   * Creates a request.
   *
   * @param ofStreams has {@linkplain Keyspace#only only} the partition that the request is about,
   *     if that is one; empty for the services
   */
  ServiceRequest(RouteDependencies shared, RequestInfo info, Optional<Keyspace> ofStreams)
      throws BadRequest {
    super(shared, info, new ServiceQuery(info.target().parameters()));
    this.ofStreams = ofStreams;
    this.served = List.of(Responses.header("X-Served-By", shared.responses().self()));
  }

  long doubtMillis() {
    return shared.behind().doubtMillis().getAsLong();
  }

  long wallMillis() {
    return shared.wallMillis();
  }

  Optional<Keyspace.Group> streamsGroup() {
    return ofStreams.map(keyspace -> keyspace.groups().get(0));
  }

  boolean isOlderThan(Duration age) {
    return System.nanoTime() - beganNanos >= age.toNanos();
  }

  /** Adds to its deadline the time for which the client has asked to wait. */
  void allowWait(Duration wait) {
    info.deadline().allow(timeout.plus(wait));
  }

  /** Tells whether half of its time is over. The deadline might cut off a further round. */
  boolean isOverdue() {
    return left().compareTo(timeout.dividedBy(2)) < 0;
  }

  CompletionStage<HttpResponse> read(
      String key, ReadLevel level, Continuation<Optional<ClientReply.Found>> then)
      throws BadRequest {
    return read(new Operation.Read(key, level, 0), ClientReply.Found.class, then);
  }

  /** Goes on with nothing if the key is absent, or if the services were never used. */
  <T extends ClientReply> CompletionStage<HttpResponse> read(
      Operation.Query read, Class<T> expected, Continuation<Optional<T>> then) throws BadRequest {
    Continuation<KeyspaceCache> ask =
        known -> {
          Optional<Keyspace> services = ofStreams.or(() -> known.find(Keyspace.SERVICES));
          if (services.isEmpty()) return then.apply(Optional.empty());
          return replied(
              shared.submitter().read(info.in(services.get()), read, Optional.empty(), timeout),
              reply ->
                  then.apply(Optional.of(reply).filter(expected::isInstance).map(expected::cast)));
        };
    return ofStreams.isPresent() || shared.behind().keyspaces().find(Keyspace.SERVICES).isPresent()
        ? ask.apply(shared.behind().keyspaces())
        : withLatestKeyspaces(ask);
  }

  /** Holds a page of a scan of all partitions. */
  record Page(List<ScanRange.Item> items, boolean more) {
    static Page of(ClientReply.Page page) {
      return new Page(page.items(), page.more());
    }
  }

  CompletionStage<HttpResponse> scanAll(ScanRange range, Continuation<Page> then)
      throws BadRequest {
    Operation.Scan scan = new Operation.Scan(range, ReadLevel.STRONG);
    CompletionStage<Answer> asked =
        shared.submitter().read(info.in(ofStreams.orElseThrow()), scan, Optional.empty(), timeout);
    return after(
        asked,
        answer -> {
          if (!(answer instanceof Answer.Merged merged))
            return replied(asked, reply -> then.apply(Page.of((ClientReply.Page) reply)));
          served = shared.answers().headersOf(merged, ReadLevel.STRONG);
          return then.apply(new Page(merged.items(), merged.more()));
        });
  }

  /** Goes on when this node knows all keyspaces that were created before. */
  CompletionStage<HttpResponse> withLatestKeyspaces(Continuation<KeyspaceCache> then) {
    Duration left = left();
    return after(
        shared.catalog().consult(left, to -> new CatalogRequest.Show(Optional.empty(), left, to)),
        reply ->
            reply instanceof CatalogReply.Shown
                ? then.apply(shared.behind().keyspaces())
                : CompletableFuture.completedFuture(shared.catalog().failure(info, reply)));
  }

  /** Creates the keyspace of the services, unless it is there. */
  CompletionStage<HttpResponse> withServices(Continuation<Keyspace> then) throws BadRequest {
    return ofStreams.isPresent()
        ? then.apply(ofStreams.get())
        : shared.catalog().withServices(info, left(), then);
  }

  /**
   * Keeps late attempts from running a transaction that needs no idempotency key, because its own
   * effect keeps other attempts out for so long.
   */
  Transaction once(Transaction transaction, Duration kept) throws BadRequest {
    return LateCallRule.STANDARD.once(transaction, Idempotency.stamp(info), kept);
  }

  /** Runs a transaction, and goes on whatever becomes of it, as when the disks are full. */
  CompletionStage<HttpResponse> tryWrite(Transaction transaction, Continuation<Answer> then)
      throws BadRequest {
    Operation.Write write = new Operation.Transact(transaction, MAJORITY);
    return withServices(services ->
        shared
            .submitter()
            .write(
                info.in(services), write, Parameters.awaiting(MAJORITY, timeout), Optional.empty())
            .thenCompose(answer -> then.respond(answer, info, shared.responses())));
  }

  /** Runs a transaction, and awaits a majority. */
  CompletionStage<HttpResponse> write(
      Transaction transaction, Optional<IdempotencyKey> key, Continuation<ClientReply.Ran> then)
      throws BadRequest {
    return withServices(services ->
        replied(
            shared
                .submitter()
                .write(
                    info.in(services),
                    new Operation.Transact(transaction, MAJORITY),
                    Parameters.awaiting(MAJORITY, timeout),
                    key),
            reply -> then.apply((ClientReply.Ran) reply)));
  }

  CompletionStage<HttpResponse> replied(
      CompletionStage<Answer> asked, Continuation<ClientReply> then) {
    return after(
        asked,
        answer -> {
          Optional<List<HttpHeader>> headers = shared.answers().headersOfSuccess(info, answer);
          if (headers.isEmpty()) return failure(answer);
          served = headers.get();
          return then.apply(((Answer.Replied) answer).reply());
        });
  }

  /** Adds the headers of the last operation, and the outcome of a write that is refused. */
  @Override
  public CompletionStage<HttpResponse> answer(int status, JsonWriter body, HttpHeader... more) {
    if (status >= 400 && info.writes()) body.field("outcome", Responses.NOT_APPLIED);
    return CompletableFuture.completedFuture(
        shared.responses().json(info, status, body, served, more));
  }

  /** Answers a request whose {@code Idempotency-Key} an earlier one has had. */
  CompletionStage<HttpResponse> replay(boolean isSameRequest, int status, JsonWriter body) {
    return isSameRequest
        ? answer(status, body, Responses.header("Idempotent-Replay", "true"))
        : answer(
            409,
            Responses.error(
                "This Idempotency-Key was used for another request", "idempotency_key_reused"));
  }
}
