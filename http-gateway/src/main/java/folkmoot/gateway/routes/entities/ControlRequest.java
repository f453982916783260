package folkmoot.gateway.routes.entities;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.JsonFields;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.RouteRequest;
import folkmoot.gateway.routes.common.ServiceQuery;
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
final class ControlRequest extends RouteRequest {
  private static final int BODY_BYTES = 4096;

  final Keyspace keyspace;
  private final RequestOptions options;
  private final CompletableFuture<Supplier<CompletionStage<HttpResponse>>> response =
      new CompletableFuture<>();

  ControlRequest(RouteDependencies shared, RequestInfo info) throws BadRequest {
    super(shared, info, new ServiceQuery(info.target().parameters()));
    this.keyspace = info.keyspace().orElseThrow();
    this.options = super.options();
  }

  /** Refuses nothing, since the constructor has checked the headers. */
  @Override
  public RequestOptions options() {
    return options;
  }

  /** Reads a small body. An empty one has no fields. */
  JsonFields fields(Body body, String code, String... known) throws BadRequest {
    byte[] sent = body.bytes(BODY_BYTES, "Body");
    return fields(sent.length == 0 ? new byte[] {'{', '}'} : sent, code, known);
  }

  /** Begins work that ends with one of the methods below. The gateway's thread writes no JSON. */
  CompletionStage<HttpResponse> run(Runnable work) {
    work.run();
    return after(response, Supplier::get);
  }

  void succeedWith(Supplier<JsonWriter> body) {
    endWith(() -> answer(200, body.get()));
  }

  void endWith(Supplier<CompletionStage<HttpResponse>> last) {
    response.complete(last);
  }

  void succeed() {
    succeedWith(() -> new JsonWriter(20).field("success", true));
  }

  Consumer<Boolean> succeedOr(BadRequest refusal) {
    return isDone -> {
      if (isDone) succeed();
      else response.complete(() -> refusal(refusal));
    };
  }

  void fail(Answer answer) {
    response.complete(() -> failure(answer));
  }
}
