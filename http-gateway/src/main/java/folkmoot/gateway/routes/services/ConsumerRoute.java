package folkmoot.gateway.routes.services;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.JsonFields;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.StreamRule;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Stores, shows and forgets up to which event a consumer has processed. */
final class ConsumerRoute {
  private static final int MAX_BODY_BYTES = 1024;

  private ConsumerRoute() {}

  static CompletionStage<HttpResponse> serve(ServiceRequest request, String name, Body body)
      throws BadRequest {
    request.query().allow();
    String key = StreamKeys.consumer(name);
    return switch (request.info().method()) {
      case "PUT" -> store(request, name, body.bytes(MAX_BODY_BYTES, "Position"));
      case "DELETE" ->
          request.write(
              always(new Step.Delete(key), new Step.Delete(StreamKeys.followed(name))),
              Idempotency.of(request.info(), "consumer", name, new byte[0]),
              ran ->
                  ran.results().get(0).found()
                      ? request.answer(200, new JsonWriter(20).field("success", true))
                      : notFound(request));
      default ->
          request.read(
              key,
              ReadLevel.STRONG,
              found ->
                  found.isPresent()
                      ? shown(request, name, found.get().value())
                      : notFound(request));
    };
  }

  private static CompletionStage<HttpResponse> store(
      ServiceRequest request, String name, byte[] text) throws BadRequest {
    JsonFields fields = request.fields(text, "invalid_consumer", "position", "reset");
    long position = fields.number("position", 0, ServiceQuery.MAX_NUMBER);
    String key = StreamKeys.consumer(name);
    boolean resets = fields.flag("reset");
    Transaction store =
        resets
            ? always(
                new Step.Put(key, Counters.encode(position)),
                new Step.Delete(StreamKeys.followed(name)),
                new Step.Get(key))
            : StreamRule.STANDARD.advance(name, position);
    Continuation<Long> write =
        _ ->
            request.write(
                store,
                Idempotency.of(request.info(), "consumer", name, text),
                ran -> shown(request, name, ran.results().getLast().value()));
    return resets
        ? write.apply(position)
        : FollowedStream.requireReached(request, name, position, ReadLevel.EVENTUAL, write);
  }

  private static Transaction always(Step... steps) {
    return new Transaction(List.of(), List.of(steps), List.of(), StreamRule.RESULT_BYTES);
  }

  private static CompletionStage<HttpResponse> shown(
      ServiceRequest request, String name, byte[] position) {
    return request.answer(
        200, new JsonWriter(80).field("name", name).field("position", Counters.decode(position)));
  }

  private static CompletionStage<HttpResponse> notFound(ServiceRequest request) {
    return request.answer(404, Responses.error("Consumer not found", "consumer_not_found"));
  }
}
