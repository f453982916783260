package folkmoot.gateway.routes.data;

import folkmoot.gateway.Answer;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.client.LostLeader;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.Keys;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.PercentDecoding;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Precondition;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Answers GET, HEAD, PUT and DELETE of one key. */
public final class KeyRoute {
  private static final String ROUTE = "keys";
  private static final String CUT_OFF =
      "This node reaches no leader, so its value may be old: ask another node, or pass consistency=eventual";

  private final GatewaySettings settings;
  private final StoreCalls gateway;
  private final DataAnswers answers;

  public KeyRoute(GatewaySettings settings, StoreCalls gateway, DataAnswers answers) {
    this.settings = settings;
    this.gateway = gateway;
    this.answers = answers;
  }

  /**
   * Serves one key.
   *
   * @param rawKey the path segment, still percent-encoded
   * @param defaultLevel of a read that names none. As a default, {@code eventual} allows only a
   *     recent value
   */
  public CompletionStage<HttpResponse> serve(
      RequestInfo request, Body body, String rawKey, ReadLevel defaultLevel) throws BadRequest {
    return serve(request, body, "", rawKey, defaultLevel);
  }

  /** Serves a key that is stored behind a prefix, which no answer shows. */
  public CompletionStage<HttpResponse> serve(
      RequestInfo request, Body body, String prefix, String rawKey, ReadLevel defaultLevel)
      throws BadRequest {
    return switch (request.method()) {
      case "GET" -> read(request, prefix, rawKey, defaultLevel);
      case "PUT" -> put(request, prefix, rawKey, body);
      case "DELETE" -> delete(request, prefix, rawKey);
      default -> throw BadRequest.method(Route.KEY.methods());
    };
  }

  private CompletionStage<HttpResponse> read(
      RequestInfo request, String prefix, String rawKey, ReadLevel defaultLevel) throws BadRequest {
    String key = PercentDecoding.decode(rawKey);
    String stored = Keys.requireBehind(prefix, key);
    Parameters asked = parameters(request);
    Idempotency.requireNone(request);
    ReadLevel level = asked.level().orElse(defaultLevel);
    Precondition condition = request.conditions().parsed();
    CompletionStage<Answer> read =
        gateway.read(
            request,
            new Operation.Read(stored, level, 0, asked.bound(level)),
            asked.region(),
            asked.timeout());
    if (asked.level().isEmpty() && level == ReadLevel.EVENTUAL) {
      RequestOptions options = gateway.options(request, asked.timeout());
      read = read.thenCompose(local -> recent(request, stored, options, local));
    }
    return read.thenApply(answer ->
            asked.withWarning("GET", answers.read(request, key, level, condition, answer)))
        .thenApply(response -> gateway.regions().told(asked.region(), response));
  }

  /** Replaces the answer of a replica that may be far behind with that of a strong read. */
  private CompletionStage<Answer> recent(
      RequestInfo request, String key, RequestOptions options, Answer local) {
    ClientReply.Served served;
    switch (local.clientReply().orElse(null)) {
      case ClientReply.Found found when LostLeader.mayBeOld(found.given()) ->
          served = found.served();
      case ClientReply.Absent absent when LostLeader.mayBeOld(absent.given()) ->
          served = absent.served();
      case null, default -> {
        return CompletableFuture.completedFuture(local);
      }
    }
    return gateway
        .execute(request, new Operation.Read(key, ReadLevel.STRONG, 0), options)
        .thenApply(strong ->
            strong instanceof Answer.NoLeader || strong instanceof Answer.Timeout
                ? new Answer.CannotServe(CUT_OFF, served)
                : strong);
  }

  private CompletionStage<HttpResponse> put(
      RequestInfo request, String prefix, String rawKey, Body body) throws BadRequest {
    String key = PercentDecoding.decode(rawKey);
    String stored = Keys.requireBehind(prefix, key);
    Parameters asked = parameters(request);
    byte[] value = value(body, settings.limits());
    Operation.Single put =
        asked.ttlMillis().isEmpty()
            ? new Operation.Put(stored, value, concern(request, asked))
            : new Operation.PutFor(stored, value, asked.ttlMillis().get(), concern(request, asked));
    return gateway
        .write(
            request,
            conditional(request, put),
            asked,
            Idempotency.of(request, routeOfPut(asked), stored, value))
        .thenApply(answer -> asked.withWarning("PUT", answers.put(request, key, value, answer)));
  }

  /** Names a put for its idempotency key. Another lifetime makes it another request. */
  public static String routeOfPut(Parameters asked) {
    return asked.ttlMillis().map(ttl -> ROUTE + "?ttl=" + ttl).orElse(ROUTE);
  }

  private CompletionStage<HttpResponse> delete(RequestInfo request, String prefix, String rawKey)
      throws BadRequest {
    String key = PercentDecoding.decode(rawKey);
    String stored = Keys.requireBehind(prefix, key);
    Parameters asked = parameters(request);
    Operation.Delete delete = new Operation.Delete(stored, concern(request, asked));
    return gateway
        .write(
            request,
            conditional(request, delete),
            asked,
            Idempotency.of(request, ROUTE, stored, new byte[0]))
        .thenApply(answer -> asked.withWarning("DELETE", answers.delete(request, key, answer)));
  }

  private static Operation.Write conditional(RequestInfo request, Operation.Single write)
      throws BadRequest {
    return request.conditions().areNone()
        ? write
        : new Operation.Conditional(request.conditions().parsed(), write);
  }

  private Parameters parameters(RequestInfo request) throws BadRequest {
    return Parameters.of(request.target(), Parameters.KEY, settings.waits());
  }

  private WriteConcern concern(RequestInfo request, Parameters asked) {
    return asked.concern(request.keyspace(), settings.quorums());
  }

  /** Returns the value of a put, or refuses it. */
  public static byte[] value(Body body, GatewaySettings.Limits limits) throws BadRequest {
    byte[] value = body.bytes(limits.maxValueBytes(), "Value");
    try {
      JsonReader.requireValue(value, limits.maxJsonDepth());
    } catch (InvalidJson invalid) {
      throw BadRequest.invalidJson(invalid);
    }
    return value;
  }
}
