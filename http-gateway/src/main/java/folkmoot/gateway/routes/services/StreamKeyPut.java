package folkmoot.gateway.routes.services;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.Answer;
import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.Keys;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.PercentDecoding;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.data.KeyRoute;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Comparison.Relation;
import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.stream.ErasureRule;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.StreamRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Answers one PUT of a key at a stream as that of any key. It is a transaction, so that it can
 * compare the mark of an erasure, and replace the change of the stream.
 */
final class StreamKeyPut {
  private static final String CHANGE = "change";
  private static final int MAX_CHANGE_BYTES = 2048;
  private static final WriteConcern MAJORITY = new WriteConcern.Majority();
  private static final List<String> PARAMETERS =
      Stream.concat(Parameters.KEY.stream(), Stream.of(CHANGE)).toList();

  private final RouteDependencies shared;
  private final RequestInfo request;
  private final String stream;
  private final String key;
  private final String stored;
  private final Parameters asked;
  private final byte[] value;
  private final Precondition condition;
  private final Optional<String> change;

  /**
   * Checks a request.
   *
   * @param rawKey the path segment, still percent-encoded
   */
  StreamKeyPut(
      RouteDependencies shared, RequestInfo request, String stream, String rawKey, Body body)
      throws BadRequest {
    this.shared = shared;
    this.request = request;
    this.stream = stream;
    this.key = PercentDecoding.decode(rawKey);
    this.stored = Keys.requireBehind(StreamKeys.keysAt(stream), key);
    this.asked = Parameters.of(request.target(), PARAMETERS, shared.settings().waits());
    this.value = KeyRoute.value(body, shared.settings().limits());
    this.condition = request.conditions().parsed();
    this.change = Optional.ofNullable(request.target().parameters().get(CHANGE));
    if (change.isPresent()) requireChange(change.get().getBytes(UTF_8));
  }

  private void requireChange(byte[] json) throws BadRequest {
    if (json.length > MAX_CHANGE_BYTES)
      throw BadRequest.bad(
          "The parameter change has "
              + json.length
              + " bytes, and at most "
              + MAX_CHANGE_BYTES
              + " are allowed",
          "invalid_parameter");
    try {
      JsonReader.requireValue(json, shared.settings().limits().maxJsonDepth());
    } catch (InvalidJson invalid) {
      throw BadRequest.bad(
          "The parameter change must be JSON: " + invalid.getMessage(), "invalid_parameter");
    }
  }

  CompletionStage<HttpResponse> serve() throws BadRequest {
    SortedSet<Long> wanted =
        condition.ifMatch().map(Precondition.Tags::versions).orElseGet(TreeSet::new);
    // A transaction cannot ask for one of several versions.
    return wanted.size() > 1
        ? withVersion(present -> write(wanted.contains(present) ? present : wanted.first()))
        : write(wanted.isEmpty() ? 0 : wanted.first());
  }

  /** Writes with the one version for which {@code If-Match} stands. */
  private CompletionStage<HttpResponse> write(long matched) throws BadRequest {
    List<Step> steps = new ArrayList<>();
    steps.add(
        asked
            .ttlMillis()
            .<Step>map(ttl -> new Step.PutFor(stored, value, ttl))
            .orElse(new Step.Put(stored, value)));
    change.ifPresent(json ->
        steps.add(
            new Step.Append(
                StreamKeys.changesOf(stream),
                List.of(StreamEvent.proposed(CHANGE, json.getBytes(UTF_8))))));
    Transaction put =
        new Transaction(
            comparisons(matched),
            steps,
            List.of(new Step.Get(StreamKeys.version(stream))),
            StreamRule.RESULT_BYTES);
    String route = KeyRoute.routeOfPut(asked) + change.map("?change="::concat).orElse("");
    Continuation<Answer> then = this::respond;
    return shared
        .submitter()
        .write(
            request,
            new Operation.Transact(put, MAJORITY),
            asked,
            Idempotency.of(request, route, stored, value))
        .thenCompose(answer -> then.respond(answer, request, shared.responses()));
  }

  private List<Comparison> comparisons(long matched) {
    List<Comparison> all = new ArrayList<>();
    if (condition.ifMatch().isPresent()) {
      all.add(Comparison.of(stored, Relation.EXISTS));
      if (!condition.ifMatch().get().any())
        all.add(Comparison.ofVersion(stored, Relation.EQ, matched));
    }
    if (condition.ifNoneMatch().isPresent()) {
      if (condition.ifNoneMatch().get().any()) all.add(Comparison.of(stored, Relation.ABSENT));
      for (long version : condition.ifNoneMatch().get().versions())
        if (version > 0) all.add(Comparison.ofVersion(stored, Relation.NE, version));
    }
    // Reports of conflicts name the key of the first comparison.
    all.addAll(ErasureRule.STANDARD.guard(stream));
    return all;
  }

  private CompletionStage<HttpResponse> respond(Answer answer) throws BadRequest {
    if (!(answer instanceof Answer.Replied replied
        && replied.reply() instanceof ClientReply.Ran ran)) return response(answer);
    if (ran.succeeded())
      return response(
          new Answer.Replied(
              new ClientReply.Written(
                  ran.requestId(),
                  ran.version(),
                  ran.copies(),
                  1,
                  ran.at(),
                  ran.served(),
                  ran.firstLeader()),
              replied.seen()));
    if (ErasureRule.isMark(ran.results().get(0).value()))
      return CompletableFuture.completedFuture(
          shared
              .responses()
              .json(
                  request,
                  409,
                  ErasureRoute.refusal().field("outcome", Responses.NOT_APPLIED),
                  shared.answers().headersOfSuccess(request, answer).orElseThrow()));
    // A step that reads the version would store the whole value with the idempotency key.
    return withVersion(present ->
        response(
            new Answer.Replied(
                new ClientReply.Undone(
                    ran.requestId(),
                    ClientReply.Undone.Why.NOT_MATCHED,
                    present,
                    ran.at(),
                    ran.served(),
                    ran.firstLeader().isPresent()),
                replied.seen())));
  }

  private CompletionStage<HttpResponse> response(Answer answer) {
    return CompletableFuture.completedFuture(
        asked.withWarning("PUT", shared.answers().put(request, key, value, answer)));
  }

  /** Goes on with the present version of the key, which is 0 if it is absent. */
  private CompletionStage<HttpResponse> withVersion(Continuation<Long> then) throws BadRequest {
    return shared
        .submitter()
        .read(
            request,
            new Operation.Read(stored, ReadLevel.STRONG, 0),
            Optional.empty(),
            asked.timeout())
        .thenCompose(answer -> {
          ClientReply reply = answer.clientReply().orElse(null);
          if (reply instanceof ClientReply.Absent)
            return then.respond(0L, request, shared.responses());
          return reply instanceof ClientReply.Found found
              ? then.respond(found.version(), request, shared.responses())
              : response(answer);
        });
  }
}
