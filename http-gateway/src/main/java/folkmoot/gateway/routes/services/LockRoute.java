package folkmoot.gateway.routes.services;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.JsonFields;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.lock.LockRule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Takes, shows, renews and releases locks.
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
  private record Lease(long ttlMillis, long graceMillis) {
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

  private final KeyPoller poller;

  LockRoute(KeyPoller poller) {
    this.poller = poller;
  }

  CompletionStage<HttpResponse> serve(ServiceRequest request, String name, Body body)
      throws BadRequest {
    return switch (request.info().method()) {
      case "PUT" -> acquire(request, name, body);
      case "DELETE" -> release(request, name);
      default -> show(request, name);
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
    // A repetition may have less time to wait, so waitMs is left out.
    byte[] asked =
        new ByteWriter()
            .text(owner)
            .block(data)
            .number(lease.ttlMillis())
            .number(lease.graceMillis())
            .toBytes();
    return attempt(
        request,
        name,
        new LockHolder(owner, data, Idempotency.of(request.info(), "lock", name, asked)),
        lease,
        wait);
  }

  private CompletionStage<HttpResponse> attempt(
      ServiceRequest request, String name, LockHolder wanted, Lease lease, Duration wait)
      throws BadRequest {
    Transaction acquire = LockRule.STANDARD.acquire(name, wanted.encode(), lease.storedMillis());
    return request.write(
        withTokenOfHolder(acquire),
        Optional.empty(),
        ran -> {
          JsonWriter granted = lease.granted(LockRule.token(ran.results()));
          if (ran.succeeded()) return request.answer(200, granted);
          LockHolder holder = LockHolder.decode(ran.results().get(0).value());
          if (wanted.sharesKeyWith(holder))
            return request.replay(wanted.key().equals(holder.key()), 200, granted);
          if (poller.isOver(request, wait))
            return request.answer(
                409, holder.writeTo(Responses.error("The lock is held", "lock_held")));
          return poller.await(
              request,
              LockRule.key(name),
              value -> wanted.sharesKeyWith(LockHolder.decode(value)),
              wait,
              woken -> attempt(woken, name, wanted, lease, wait));
        });
  }

  /** Lets the results tell the token also if the lock is held. */
  private static Transaction withTokenOfHolder(Transaction acquire) {
    return new Transaction(
        acquire.compare(),
        acquire.then(),
        List.of(acquire.otherwise().get(0), new Transaction.Step.Get(LockRule.GENERATION)),
        acquire.mostResultBytes());
  }

  CompletionStage<HttpResponse> renew(ServiceRequest request, String name, Body body)
      throws BadRequest {
    request.query().allow();
    byte[] text = body.bytes(MAX_BODY_BYTES, "Renewal");
    JsonFields fields = request.fields(text, INVALID, TOKEN, "ttlMs", "graceMs");
    long token = fields.number(TOKEN, 1, ServiceQuery.MAX_NUMBER);
    Lease lease = Lease.of(fields);
    return request.write(
        LockRule.STANDARD.renew(name, token, lease.storedMillis()),
        Idempotency.of(request.info(), "renew", name, text),
        ran -> ran.succeeded() ? request.answer(200, lease.granted(token)) : lost(request));
  }

  private static CompletionStage<HttpResponse> release(ServiceRequest request, String name)
      throws BadRequest {
    request.query().allow(TOKEN);
    long token = request.query().number(TOKEN, 1, ServiceQuery.MAX_NUMBER);
    return request.write(
        LockRule.STANDARD.release(name, token),
        Idempotency.of(request.info(), "lock", name, Counters.encode(token)),
        ran ->
            ran.succeeded()
                ? request.answer(200, new JsonWriter(20).field("success", true))
                : lost(request));
  }

  private static CompletionStage<HttpResponse> show(ServiceRequest request, String name)
      throws BadRequest {
    request.query().allow();
    return request.read(
        LockRule.key(name),
        ReadLevel.STRONG,
        found ->
            found.isEmpty()
                ? request.answer(404, Responses.error("Nobody holds this lock", "lock_not_held"))
                : request.answer(
                    200,
                    LockHolder.decode(found.get().value())
                        .writeTo(new JsonWriter(100).field("name", name))));
  }

  private static CompletionStage<HttpResponse> lost(ServiceRequest request) {
    return request.answer(
        409,
        Responses.error(
            "This token does not hold the lock: stop the work, and take the lock again",
            "lock_lost"));
  }
}
