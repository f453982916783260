package folkmoot.gateway.routes.backup;

import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.hold.Cut;
import folkmoot.gateway.hold.CutId;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.JsonFields;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.engine.EngineType;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Takes, renews and closes the cuts of a keyspace. */
record CutRoute(RouteDependencies shared) {
  private static final int MAX_BODY_BYTES = 8 << 10;

  CompletionStage<HttpResponse> serve(
      RequestInfo request, Keyspace keyspace, byte[] body, Duration timeout) throws BadRequest {
    if (shared.behind().keyspaces().types().of(keyspace).filter(EngineType::hasHolds).isEmpty())
      throw BadRequest.bad("A cut needs a keyspace of Raft groups", "not_offered");
    if (request.route() == Route.CUTS) return take(request, keyspace, timeout);
    CutId cut = parse(JsonFields.of(body, "invalid_parameter", 1, "cut").string("cut"), keyspace);
    CompletableFuture<CutId.Renewal> done = new CompletableFuture<>();
    StoreClient store = shared.submitter().store();
    if (request.route() == Route.CUT_END)
      cut.close(
          store, keyspace, timeout, () -> done.complete(new CutId.Renewal(true, Optional.empty())));
    else cut.renew(store, keyspace, timeout, done::complete);
    return done.thenApply(renewal -> answer(request, renewal));
  }

  private HttpResponse answer(RequestInfo request, CutId.Renewal renewal) {
    if (renewal.isOpen())
      return shared.responses().json(request, 200, new JsonWriter(20).field("success", true));
    return renewal
        .refusal()
        .map(why -> shared.answers().failure(request, why))
        .orElseGet(() -> shared.responses().refusal(request, lost()));
  }

  static byte[] read(Body body) throws BadRequest {
    return body.bytes(MAX_BODY_BYTES, "Body");
  }

  private CompletionStage<HttpResponse> take(
      RequestInfo request, Keyspace keyspace, Duration timeout) {
    CompletableFuture<Cut.Result> result = new CompletableFuture<>();
    new Cut(
            shared.submitter().store(),
            keyspace,
            shared.submitter().left(request, timeout),
            result::complete)
        .start();
    return result.thenApply(ended -> {
      if (!(ended instanceof Cut.Taken taken))
        return shared.answers().failure(request, ((Cut.Failed) ended).why());
      JsonWriter body =
          new JsonWriter(200)
              .field("cut", taken.id().text())
              .field("partitions", keyspace.groups().size())
              .field("pausedMs", taken.pausedMillis());
      return shared.responses().json(request, 201, body);
    });
  }

  static CutId parse(String text, Keyspace keyspace) throws BadRequest {
    CutId cut =
        CutId.parse(text)
            .orElseThrow(() ->
                BadRequest.bad(
                    "The cut must be one that POST /cuts has answered", "invalid_parameter"));
    if (!cut.isOf(keyspace)) throw lost();
    return cut;
  }

  static BadRequest lost() {
    return new BadRequest(
        410, "No copy of a partition has this cut any more: take a new one", "export_lost");
  }
}
