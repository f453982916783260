package folkmoot.gateway.routes.services;

import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.Warning;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.stream.StreamKeys;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Remembers what a consumer follows, until it is reset. Its position is one number, which counts
 * the versions of one stream or the positions of all. So a consumer that has committed 5 in one
 * stream would skip five events of another.
 *
 * @param stream that this subscription follows; empty for all
 */
record FollowedStream(ServiceRequest request, String consumer, Optional<String> stream) {
  /**
   * Begins the subscription of a consumer with this position, and warns if that is of another
   * stream.
   */
  CompletionStage<HttpResponse> check(long position, Continuation<Long> begin) throws BadRequest {
    return request.read(
        StreamKeys.followed(consumer),
        ReadLevel.STRONG,
        found -> {
          Optional<byte[]> stored = found.map(ClientReply.Found::value);
          if (stored.filter(value -> Arrays.equals(value, value())).isPresent())
            return begin.apply(position);
          if (stored.isEmpty() || position == 0) return remember(position, begin);
          return begin
              .apply(position)
              .thenApply(response -> Warning.add(response, warning(stored.get())));
        });
  }

  private byte[] value() {
    return new JsonWriter(80).field("stream", stream.orElse(null)).toBytes();
  }

  private String warning(byte[] stored) {
    byte[] name = JsonParts.fields(stored).get("stream");
    return "The position of the consumer "
        + consumer
        + " counts the events of "
        + (name[0] == '"' ? "the stream " + JsonParts.string(name) : "all streams")
        + ", so this subscription skips events: give it a consumer of its own, or reset this one";
  }

  /** A token that only reads commits no position either. */
  private CompletionStage<HttpResponse> remember(long position, Continuation<Long> begin)
      throws BadRequest {
    if (!request.info().clearance().mayWrite(Keyspace.SERVICES)) return begin.apply(position);
    Transaction put =
        new Transaction(
            List.of(), List.of(new Step.Put(StreamKeys.followed(consumer), value())), List.of(), 0);
    return request.tryWrite(put, any -> begin.apply(position));
  }
}
