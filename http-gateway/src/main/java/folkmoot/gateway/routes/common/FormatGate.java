package folkmoot.gateway.routes.common;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.protocol.Format;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.data.ScanRange;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * The gate raises the format of the cluster before a request uses a feature that older nodes cannot
 * read. A route <em>requires</em> a format if its request must be refused without it, and
 * <em>prefers</em> one if the request can do without. Any thread may call it.
 */
public final class FormatGate {
  private static final Duration BRIEF_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration BRIEF_INTERVAL = Duration.ofSeconds(2);
  private static final Duration BACKGROUND_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration BACKGROUND_INTERVAL = Duration.ofMinutes(1);
  private static final long WORTHWHILE_BYTES = 4 << 20;

  private final KeyspaceCache keyspaces;
  private final CatalogAsker catalog;
  private final Responses responses;
  private final LongSupplier clockNanos;
  private final Map<Format, SharedRaise> sharedRaises = new EnumMap<>(Format.class);

  public FormatGate(
      KeyspaceCache keyspaces, CatalogAsker catalog, Responses responses, LongSupplier clockNanos) {
    this.keyspaces = keyspaces;
    this.catalog = catalog;
    this.responses = responses;
    this.clockNanos = clockNanos;
    for (Format format : Format.values()) sharedRaises.put(format, new SharedRaise(format));
  }

  public KeyspaceCache keyspaces() {
    return keyspaces;
  }

  public CatalogAsker catalog() {
    return catalog;
  }

  /** Tells whether this node knows that the cluster has the format. */
  public boolean isInUse(Format format) {
    return keyspaces.level() >= format.level();
  }

  /** Goes on once the cluster has the format, and refuses the request if it cannot rise. */
  public CompletionStage<HttpResponse> require(
      Format format, RequestInfo request, Duration timeout, Continuation<RequestInfo> then)
      throws BadRequest {
    return require(format.level(), request, timeout, then);
  }

  /** Requires a format that an engine or a stored record names only by its number. */
  public CompletionStage<HttpResponse> require(
      int level, RequestInfo request, Duration timeout, Continuation<RequestInfo> then)
      throws BadRequest {
    if (keyspaces.level() >= level) return then.apply(request);
    return raise(level, left(request, timeout))
        .thenCompose(reply -> goOnOrRefuse(request, reply, raised -> then.apply(request)));
  }

  /** Sends a scan once all nodes can obey its bounds. */
  public CompletionStage<HttpResponse> require(
      ScanRange range, RequestInfo request, Duration timeout, Continuation<RequestInfo> then)
      throws BadRequest {
    return range.bounds().isEmpty()
        ? then.apply(request)
        : require(Format.RANGES, request, timeout, then);
  }

  /**
   * Requires the newer format if all nodes allow it, and else the older one. It tells {@code then}
   * whether the cluster has the newer one.
   */
  public CompletionStage<HttpResponse> requireEither(
      Format newer,
      Format older,
      RequestInfo request,
      Duration timeout,
      Continuation<Boolean> then) {
    return raise(newer, request, timeout)
        .thenCompose(reply ->
            reply instanceof CatalogReply.NotAllUpdated
                ? raise(older, request, timeout)
                    .thenCompose(
                        second -> goOnOrRefuse(request, second, raised -> then.apply(false)))
                : goOnOrRefuse(request, reply, raised -> then.apply(true)));
  }

  /**
   * Requires {@link Format#SERVICES}, which keeps the newer steps of transactions out of all logs
   * until every node can apply them.
   *
   * @param withServices true also creates the keyspace of the services, unless it is there
   */
  public CompletionStage<HttpResponse> requireSteps(
      RequestInfo request, boolean withServices, Duration timeout, Continuation<Catalog> then)
      throws BadRequest {
    Optional<Catalog> ready =
        keyspaces
            .catalog()
            .filter(known -> known.level() >= Format.SERVICES.level())
            .filter(known -> !withServices || known.find(Keyspace.SERVICES).isPresent());
    if (ready.isPresent()) return then.apply(ready.get());
    // Whatever becomes of the catalog, the request itself is not sent before its answer.
    Duration left = left(request, timeout);
    return catalog
        .consult(left, to -> new CatalogRequest.EnableSteps(withServices, left, to))
        .thenCompose(reply ->
            goOnOrRefuse(request, reply, raised -> then.apply(keyspaces.catalog().orElseThrow())));
  }

  /** Tries to raise the format, and tells {@code then} whether the cluster has it. */
  public CompletionStage<HttpResponse> prefer(
      Format format, RequestInfo request, Duration timeout, Continuation<Boolean> then)
      throws BadRequest {
    if (isInUse(format)) return then.apply(true);
    return raise(format, request, timeout)
        .thenCompose(
            reply -> then.respond(reply instanceof CatalogReply.Shown, request, responses));
  }

  /**
   * Prefers a format for frequent requests, such as writes with stamps. They share one request to
   * the catalog, and go on without the format if its answer is late.
   */
  public CompletionStage<HttpResponse> preferBriefly(
      Format format, RequestInfo request, Continuation<RequestInfo> then) throws BadRequest {
    // A cluster that is not founded yet has no format to raise.
    if (isInUse(format) || keyspaces.find(Keyspace.DEFAULT).isEmpty()) return then.apply(request);
    SharedRaise shared = sharedRaises.get(format);
    shared.askIfDue(BRIEF_TIMEOUT, BRIEF_INTERVAL);
    CompletableFuture<Void> answer = shared.answer;
    if (answer.isDone() || shared.isCatalogSilent) return then.apply(request);
    Duration wait = left(request, catalog.patience(request).dividedBy(2));
    return answer
        .copy()
        .completeOnTimeout(null, wait.toNanos(), TimeUnit.NANOSECONDS)
        .thenCompose(any -> then.respond(request, request, responses));
  }

  /** Prefers a format that only saves space. No request waits for it or fails without it. */
  public void preferInBackground(Format format) {
    if (!isInUse(format))
      sharedRaises.get(format).askIfDue(BACKGROUND_TIMEOUT, BACKGROUND_INTERVAL);
  }

  /**
   * Counts bytes that a format would have saved, and prefers it in the background once they are
   * enough. A raise ends the way back to an older release, which a few bytes are not worth.
   */
  public void preferToSave(Format format, long bytes) {
    if (!isInUse(format) && sharedRaises.get(format).lostBytes.addAndGet(bytes) >= WORTHWHILE_BYTES)
      preferInBackground(format);
  }

  /**
   * Asks the catalog for a format, for a route that words its own refusal. The reply is {@code
   * Shown} if the cluster has the format, and else {@code NotAllUpdated} or {@code Unavailable}.
   */
  public CompletionStage<CatalogReply> raise(Format format, RequestInfo request, Duration timeout) {
    return raise(format.level(), left(request, timeout));
  }

  /** The time of a raise is part of the time of its request. */
  private Duration left(RequestInfo request, Duration timeout) {
    return request.deadline().left(timeout, clockNanos.getAsLong());
  }

  private CompletionStage<CatalogReply> raise(int level, Duration timeout) {
    return catalog.consult(timeout, to -> new CatalogRequest.RaiseLevel(level, timeout, to));
  }

  private CompletionStage<HttpResponse> goOnOrRefuse(
      RequestInfo request, CatalogReply reply, Continuation<CatalogReply> then) {
    return reply instanceof CatalogReply.Shown
        ? then.respond(reply, request, responses)
        : CompletableFuture.completedFuture(refusal(request, reply));
  }

  /** Answers a request for which the catalog could not be changed. */
  public HttpResponse refusal(RequestInfo request, CatalogReply reply) {
    return reply instanceof CatalogReply.NotAllUpdated behind
        ? refusal(request, behind, "This request")
        : catalog.failure(request, reply);
  }

  /**
   * Answers a request whose format some nodes do not allow.
   *
   * @param subject names what needs the format, and begins the sentence
   */
  public HttpResponse refusal(
      RequestInfo request, CatalogReply.NotAllUpdated behind, String subject) {
    return responses.json(
        request,
        409,
        Responses.error(behind.explain(subject), "not_all_updated")
            .list("nodes", behind.nodes())
            .field("outcome", Responses.NOT_APPLIED));
  }

  /**
   * All requests that prefer one format share its raise. The catalog refuses it for as long as a
   * node has an older release, so it is asked only once in an interval.
   */
  private final class SharedRaise {
    final AtomicLong lostBytes = new AtomicLong();
    volatile CompletableFuture<Void> answer = CompletableFuture.completedFuture(null);

    /** The last request has had no answer, so waiting for the next would only delay the writes. */
    volatile boolean isCatalogSilent;

    private final Format format;
    private volatile long dueNanos = clockNanos.getAsLong();

    SharedRaise(Format format) {
      this.format = format;
    }

    void askIfDue(Duration timeout, Duration interval) {
      long now = clockNanos.getAsLong();
      if (now - dueNanos < 0) return;
      synchronized (this) {
        if (now - dueNanos < 0) return;
        answer = raise(format.level(), timeout).thenAccept(this::onReply).toCompletableFuture();
        // This comes last, so that a thread that does not take the lock sees the new answer.
        dueNanos = now + interval.toNanos();
      }
    }

    private void onReply(CatalogReply reply) {
      isCatalogSilent =
          !(reply instanceof CatalogReply.Shown || reply instanceof CatalogReply.NotAllUpdated);
    }
  }
}
