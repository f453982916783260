package folkmoot.gateway.routes.services;

import folkmoot.gateway.Answer;
import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Counters;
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
record FollowedStream(
    ServiceRequest request, String consumer, long position, Optional<String> stream) {
  /** Begins the subscription, unless its consumer follows something else. */
  CompletionStage<HttpResponse> check(Continuation<Long> begin) throws BadRequest {
    return request.read(
        StreamKeys.followed(consumer),
        ReadLevel.STRONG,
        found -> found.isPresent() ? compare(found.get().value(), begin) : remember(begin));
  }

  /**
   * Goes on unless the position is beyond the end of what the consumer follows. It would then skip
   * the next events. Only a refusal needs the leader.
   */
  static CompletionStage<HttpResponse> requireReached(
      ServiceRequest request,
      String consumer,
      long position,
      ReadLevel level,
      Continuation<Long> then)
      throws BadRequest {
    return request.read(
        StreamKeys.followed(consumer),
        level,
        followed -> {
          if (followed.isEmpty()) return then.apply(position);
          Optional<String> stream = streamIn(followed.get().value());
          return request.read(
              stream.map(StreamKeys::version).orElse(StreamKeys.LAST_POSITION),
              level,
              counter -> {
                long last = counter.map(found -> Counters.decode(found.value())).orElse(0L);
                if (position <= last) return then.apply(position);
                if (level != ReadLevel.STRONG)
                  return requireReached(request, consumer, position, ReadLevel.STRONG, then);
                String error =
                    "The consumer "
                        + consumer
                        + " follows "
                        + named(stream)
                        + ", and the last event there is "
                        + last
                        + ": commit the id of an event that the subscription has delivered";
                return request.answer(
                    409, Responses.error(error, "ahead_of_stream").field("last", last));
              });
        });
  }

  private static Optional<String> streamIn(byte[] stored) {
    byte[] name = JsonParts.fields(stored).get("stream");
    return name[0] == '"' ? Optional.of(JsonParts.string(name)) : Optional.empty();
  }

  private static String named(Optional<String> stream) {
    return stream.map(name -> "the stream " + name).orElse("all streams");
  }

  private byte[] value() {
    return new JsonWriter(80).field("stream", stream.orElse(null)).toBytes();
  }

  private CompletionStage<HttpResponse> compare(byte[] stored, Continuation<Long> begin)
      throws BadRequest {
    if (Arrays.equals(stored, value())) return begin.apply(position);
    throw new BadRequest(
        409,
        "The position of the consumer "
            + consumer
            + " counts the events of "
            + named(streamIn(stored))
            + ": give each subscription a name of its own, or reset this consumer",
        "other_stream");
  }

  /**
   * A token that only reads commits no position either, nor does anyone while the disks are full.
   */
  private CompletionStage<HttpResponse> remember(Continuation<Long> begin) throws BadRequest {
    if (!request.info().clearance().mayWrite(Keyspace.SERVICES)) return begin.apply(position);
    String key = StreamKeys.followed(consumer);
    Transaction put =
        new Transaction(
            List.of(Comparison.of(key, Comparison.Relation.ABSENT)),
            List.of(new Step.Put(key, value())),
            List.of(),
            0);
    return request.tryWrite(
        put,
        answer ->
            switch (answer) {
              case Answer.Replied(ClientReply.Ran ran, var _) ->
                  ran.succeeded() ? begin.apply(position) : check(begin);
              case Answer.CannotServe no when no.reason().equals(ClientReply.DiskFull.REASON) ->
                  begin.apply(position);
              default -> request.failure(answer);
            });
  }
}
