package folkmoot.gateway.routes.entities;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.FormatGate;
import folkmoot.gateway.routes.common.JsonFields;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.Format;
import folkmoot.protocol.catalog.Keyspace;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Holds a request about a feed, a pause or a pin, and turns the callback that ends it into its
 * response. Each is safe to repeat, so an idempotency key is not stored.
 */
final class ControlRequest {
  private static final int BODY_BYTES = 4096;

  final RouteDependencies shared;
  final FormatGate gate;
  final RequestInfo info;
  final Keyspace keyspace;
  final ServiceQuery query;
  final RequestOptions options;
  private final CompletableFuture<Supplier<HttpResponse>> response = new CompletableFuture<>();

  ControlRequest(RouteDependencies shared, FormatGate gate, RequestInfo info) throws BadRequest {

    this.shared = shared;
    this.gate = gate;
    this.info = info;
    this.keyspace = info.keyspace().orElseThrow();
    this.query = new ServiceQuery(info.target().parameters());
    this.options = shared.submitter().options(info, query.timeout(shared.settings().waits()));
  }

  JsonFields fields(Body body, String code, String... known) throws BadRequest {
    byte[] sent = body.bytes(BODY_BYTES, "Body");
    int depth = shared.settings().limits().maxJsonDepth();
    return JsonFields.of(sent.length == 0 ? new byte[] {'{', '}'} : sent, code, depth, known);
  }

  /** Begins work that ends with one of the methods below. The gateway's thread writes no JSON. */
  CompletionStage<HttpResponse> run(Runnable work) {
    work.run();
    return response.thenApplyAsync(Supplier::get, shared.system().executionContext());
  }

  /** Does the same for work that stores what older releases do not know. */
  CompletionStage<HttpResponse> runInNewFormat(Runnable work) throws BadRequest {
    return gate.require(Format.ENTITY_CONTROLS, info, options.timeout(), any -> run(work));
  }

  void answer(Supplier<JsonWriter> body) {
    response.complete(() -> shared.responses().json(info, 200, body.get()));
  }

  void succeed() {
    answer(() -> new JsonWriter(20).field("success", true));
  }

  Consumer<Boolean> succeedOr(BadRequest refusal) {
    return isDone -> {
      if (isDone) succeed();
      else response.complete(() -> shared.responses().refusal(info, refusal));
    };
  }

  void fail(Answer answer) {
    response.complete(() -> shared.answers().failure(info, answer));
  }
}
