package folkmoot.gateway.routes.services;

import folkmoot.gateway.Answer;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.JsonFields;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.gateway.services.LockWaiter;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.access.AccessRole;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.QueueRule;
import folkmoot.protocol.lock.TokenBase;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Distribution;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.MeterFamily;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Takes, renews and releases locks.
 *
 * <p>The {@code Idempotency-Key} of a request that takes a lock is kept in the lock itself. The
 * keyspace would remember the first answer to a key, and would repeat "held" when the lock is long
 * free.
 */
public final class LockRoute {
  public static final int MAX_BODY_BYTES = 8 << 10;

  private static final int MAX_DATA_BYTES = 2 << 10;
  private static final long MAX_MILLIS = Duration.ofDays(1).toMillis();
  private static final String INVALID = "invalid_lock";
  private static final String TOKEN = "fencingToken";

  /** Says for how long a lock is promised, and for how much longer nobody else gets it. */
  record Lease(long ttlMillis, long graceMillis) {
    static Lease of(JsonFields fields) throws BadRequest {
      return new Lease(
          fields.number("ttlMs", 1, MAX_MILLIS), fields.number("graceMs", 0, MAX_MILLIS, 0));
    }

    long storedMillis() {
      return ttlMillis + graceMillis;
    }

    JsonWriter granted(long token) {
      return new JsonWriter(60).field(TOKEN, token).field("ttlMs", ttlMillis);
    }
  }

  private final RouteDependencies shared;
  private final KeyPoller poller;

  private final Gauge waiters;
  private final Distribution waits;
  private final Counter forced;
  private int waiterCount;

  LockRoute(RouteDependencies shared, KeyPoller poller) {
    MeterFamily meters = MeterFamily.of(shared.behind().meters(), "folkmoot_locks_");
    this.waiters = meters.gauge("waiters", "Requests at this node that wait for a lock.");
    this.waits = meters.seconds("wait", "Time that a request has spent in the queue of a lock.");
    this.forced =
        meters.counter("forced", "Held locks that an administrator has freed at this node.");
    this.shared = shared;
    this.poller = poller;
  }

  CompletionStage<HttpResponse> serve(ServiceRequest request, String name, Body body)
      throws BadRequest {
    return switch (request.info().method()) {
      case "PUT" -> acquire(request, name, body);
      case "DELETE" -> release(request, name);
      default -> LockList.show(request, name);
    };
  }

  private CompletionStage<HttpResponse> acquire(ServiceRequest request, String name, Body body)
      throws BadRequest {
    request.query().allow();
    JsonFields fields =
        request.fields(
            body.bytes(MAX_BODY_BYTES, "Lock"),
            INVALID,
            "owner",
            "data",
            "ttlMs",
            "graceMs",
            "waitMs");
    String owner = fields.line("owner", Names.MAX_BYTES);
    byte[] data = fields.raw("data", "null");
    if (data.length > MAX_DATA_BYTES) throw BadRequest.tooLarge("Data", MAX_DATA_BYTES);
    Lease lease = Lease.of(fields);
    Duration wait = Duration.ofMillis(fields.number("waitMs", 0, KeyPoller.MAX_WAIT_MILLIS, 0));
    request.allowWait(wait);
    // A repetition may have less time to wait, so waitMs is left out.
    byte[] asked =
        new ByteWriter()
            .text(owner)
            .block(data)
            .number(lease.ttlMillis())
            .number(lease.graceMillis())
            .toBytes();
    LockHolder wanted =
        new LockHolder(owner, data, Idempotency.of(request.info(), "lock", name, asked));
    return new LockRequest(request, name, wanted, lease, wait).start(poller, this::queue);
  }

  private CompletionStage<Optional<Answer>> queue(LockWaiter.Request waiting, long index) {
    CompletableFuture<Optional<Answer>> last = new CompletableFuture<>();
    long began = System.nanoTime();
    countWaiters(1);
    ServiceClient client =
        new ServiceClient(shared.behind().store(), shared.behind().watches()::tell);
    QueueRule rule = QueueRule.withLease(shared.settings().waits().lockQueueLease());
    shared
        .system()
        .systemActorOf(
            LockWaiter.create(client, rule, waiting, index, last::complete),
            "lock-waiter-" + UUID.randomUUID(),
            Props.empty());
    return last.whenComplete((answer, failure) -> {
      countWaiters(-1);
      waits.record(System.nanoTime() - began);
    });
  }

  private synchronized void countWaiters(int change) {
    waiterCount += change;
    waiters.set(waiterCount);
  }

  CompletionStage<HttpResponse> renew(ServiceRequest request, String name, Body body)
      throws BadRequest {
    request.query().allow();
    byte[] text = body.bytes(MAX_BODY_BYTES, "Renewal");
    JsonFields fields = request.fields(text, INVALID, TOKEN, "ttlMs", "graceMs");
    long token = fields.number(TOKEN, 1, ServiceQuery.MAX_NUMBER);
    Lease lease = Lease.of(fields);
    Optional<IdempotencyKey> key = Idempotency.of(request.info(), "renew", name, text);
    return withBase(
        request,
        token,
        base ->
            request.write(
                LockRule.STANDARD.renew(name, base, token, lease.storedMillis()),
                key,
                ran ->
                    ran.succeeded() ? request.answer(200, lease.granted(token)) : lost(request)));
  }

  /** Reads the base of the tokens, unless this token says that it has none. */
  private static CompletionStage<HttpResponse> withBase(
      ServiceRequest request, long token, Continuation<TokenBase> then) throws BadRequest {
    if (token < TokenBase.LEAST_OFFSET) return then.apply(TokenBase.NONE);
    return request.read(
        LockRule.GENERATION,
        ReadLevel.STRONG,
        stored ->
            then.apply(
                stored
                    .map(found -> new TokenBase(Counters.decode(found.value()), found.version()))
                    .orElse(TokenBase.NONE)));
  }

  private CompletionStage<HttpResponse> release(ServiceRequest request, String name)
      throws BadRequest {
    request.query().allow(TOKEN, "force");
    if (request.query().flag("force", false)) return force(request, name);
    long token = request.query().number(TOKEN, 1, ServiceQuery.MAX_NUMBER);
    Optional<IdempotencyKey> key =
        Idempotency.of(request.info(), "lock", name, Counters.encode(token));
    return withBase(
        request,
        token,
        base ->
            request.write(
                LockRule.STANDARD.release(name, base, token),
                key,
                ran ->
                    ran.succeeded()
                        ? request.answer(200, new JsonWriter(20).field("success", true))
                        : lost(request)));
  }

  private CompletionStage<HttpResponse> force(ServiceRequest request, String name)
      throws BadRequest {
    request.query().allow("force");
    request.info().clearance().require(AccessRole.ADMIN, Keyspace.SERVICES);
    return request.write(
        QueueRule.STANDARD.force(name),
        Idempotency.of(request.info(), "force", name, new byte[0]),
        ran -> {
          boolean wasHeld = ran.results().get(0).found();
          if (wasHeld) forced.add(1);
          return request.answer(
              200, new JsonWriter(40).field("success", true).field("wasHeld", wasHeld));
        });
  }

  private static CompletionStage<HttpResponse> lost(ServiceRequest request) {
    return request.answer(
        409,
        Responses.error(
            "This token does not hold the lock: stop the work, and take the lock again",
            "lock_lost"));
  }
}
