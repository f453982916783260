package folkmoot.gateway.routes.admin;

import folkmoot.gateway.Exposure;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.PekkoStages;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.PercentDecoding;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.Route;
import folkmoot.protocol.client.FaultReply;
import folkmoot.protocol.client.FaultRequest;
import folkmoot.protocol.faults.Fault;
import folkmoot.protocol.faults.FaultOrder;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The fault lab: POST, GET, DELETE. */
public final class FaultRoute {
  /** The lab answers within two seconds by itself. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** Of the order of a fault. */
  private static final int MOST_BYTES = 16 * 1024;

  private final ActorSystem<?> system;
  private final GatewaySettings settings;
  private final Optional<ActorRef<FaultRequest>> lab;
  private final Responses responses;

  public FaultRoute(
      ActorSystem<?> system,
      GatewaySettings settings,
      Optional<ActorRef<FaultRequest>> lab,
      Responses responses) {
    this.system = system;
    this.settings = settings;
    this.lab = lab;
    this.responses = responses;
  }

  /**
   * Serves all faults, or one.
   *
   * @param rawId the path segment, still percent-encoded
   */
  public CompletionStage<HttpResponse> serve(
      RequestInfo exchange, Body body, Optional<String> rawId) throws BadRequest {
    Optional<String> id = decoded(rawId);
    Parameters.requireNone(exchange.target());
    return switch (exchange.method()) {
      case "GET" -> ask(exchange, id, replyTo -> new FaultRequest.Show(id, replyTo));
      case "DELETE" -> ask(exchange, id, replyTo -> new FaultRequest.Heal(id, replyTo));
      case "POST" -> {
        if (id.isPresent()) throw BadRequest.method(Route.FAULT.methods());
        requireLab(exchange);
        FaultOrder order =
            FaultBody.parse(body.bytes(MOST_BYTES, "Fault"), settings.limits().maxJsonDepth());
        yield ask(exchange, id, replyTo -> new FaultRequest.Inject(order, replyTo));
      }
      default -> {
        Route route = id.isPresent() ? Route.FAULT : Route.FAULTS;
        throw BadRequest.method(route.methods());
      }
    };
  }

  private static Optional<String> decoded(Optional<String> rawId) throws BadRequest {
    if (rawId.isEmpty()) return rawId;
    if (rawId.get().isEmpty() || rawId.get().indexOf('/') >= 0) throw BadRequest.notFound();
    return Optional.of(PercentDecoding.decode(rawId.get()));
  }

  private ActorRef<FaultRequest> requireLab(RequestInfo request) throws BadRequest {
    if (lab.isEmpty()) {
      throw new BadRequest(
          403, "Fault injection is disabled: FAULTS_ENABLED=true enables it", "faults_disabled");
    }
    boolean isOnNetwork = settings.self().exposure() == Exposure.ALLOWED_NETWORK;
    if (!isOnNetwork || request.local()) return lab.get();
    throw new BadRequest(
        403,
        "This node is on a network without authentication (INSECURE=true): it takes faults only from"
            + " its own machine, by 127.0.0.1",
        "faults_local_only");
  }

  private CompletionStage<HttpResponse> ask(
      RequestInfo exchange,
      Optional<String> id,
      Function<ActorRef<FaultReply>, FaultRequest> request)
      throws BadRequest {
    ActorRef<FaultRequest> asked = requireLab(exchange);
    return PekkoStages.<FaultRequest, FaultReply>ask(asked, request::apply, PATIENCE, system)
        .thenApply(reply -> answer(exchange, id, reply));
  }

  private HttpResponse answer(RequestInfo exchange, Optional<String> id, FaultReply reply) {
    return switch (reply) {
      case FaultReply.Injected injected -> {
        JsonWriter body =
            new JsonWriter(200)
                .field("id", injected.fault().id())
                .list("appliedOn", injected.appliedOn())
                .list("missing", injected.missing());
        yield responses.json(exchange, 201, body);
      }
      case FaultReply.Healed healed -> {
        JsonWriter body =
            new JsonWriter(200)
                .list("healed", healed.ids())
                .list("healedOn", healed.healedOn())
                .list("missing", healed.missing());
        yield responses.json(exchange, 200, body);
      }
      case FaultReply.Shown shown -> shown(exchange, id, shown);
      case FaultReply.NoFault unknown -> {
        JsonWriter body =
            Responses.error("Fault not found", "fault_not_found").field("id", unknown.id());
        yield responses.json(exchange, 404, body);
      }
      case FaultReply.TooMany tooMany -> {
        String error =
            String.format(Locale.ROOT, "Too many faults: at most %d at once", tooMany.limit());
        JsonWriter body =
            Responses.error(error, "too_many_faults").field("outcome", Responses.NOT_APPLIED);
        yield responses.json(exchange, 429, body, Responses.header("Retry-After", "1"));
      }
      case FaultReply.Refused refused ->
          responses.refusal(exchange, FaultBody.wrong(refused.field(), refused.reason()));
    };
  }

  private HttpResponse shown(RequestInfo exchange, Optional<String> id, FaultReply.Shown shown) {
    if (id.isPresent()) return responses.json(exchange, 200, one(shown.faults().get(0)));
    List<JsonWriter> faults = shown.faults().stream().map(FaultRoute::one).toList();
    JsonWriter body =
        new JsonWriter(300).field("nodeId", responses.self()).objects("faults", faults);
    return responses.json(exchange, 200, body);
  }

  private static JsonWriter one(FaultReply.Active active) {
    Fault fault = active.fault();
    JsonWriter body =
        new JsonWriter(250)
            .field("id", fault.id())
            .field("kind", fault.kind().label())
            .lists("groups", fault.groups())
            .field("oneWay", fault.oneWay())
            .field("durationSeconds", fault.durationMillis() / 1000.0)
            .field("remainingSeconds", active.remainingMillis() / 1000.0);
    if (fault.probability() > 0) body.field("probability", fault.probability());
    if (fault.delayMillis() > 0) {
      body.field("delayMs", fault.delayMillis()).field("jitterMs", fault.jitterMillis());
    }
    fault.bitsPerSecond().ifPresent(bits -> body.field("bitsPerSecond", bits.longValue()));
    fault.mode().ifPresent(mode -> body.field("mode", mode));
    return body;
  }
}
