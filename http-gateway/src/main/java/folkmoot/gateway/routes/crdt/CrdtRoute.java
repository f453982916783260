package folkmoot.gateway.routes.crdt;

import static folkmoot.gateway.routes.common.Responses.header;

import folkmoot.gateway.Answer;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.CrdtBody;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.Keys;
import folkmoot.gateway.routes.common.PercentDecoding;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.gateway.routes.data.WatchRoute;
import folkmoot.gateway.routes.monitor.ReplicasRoute;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.engine.crdt.CrdtStrategy;
import folkmoot.protocol.merge.Breadth;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** CRDT keyspaces: POST of an operation on a key, GET of keys, and watches. */
public final class CrdtRoute {
  private final GatewaySettings settings;
  private final StoreCalls gateway;
  private final Responses responses;
  private final DataAnswers answers;
  private final CrdtScanRoute scans;
  private final ReplicasRoute replicas;
  private final WatchRoute watches;

  public CrdtRoute(
      GatewaySettings settings,
      StoreCalls gateway,
      Responses responses,
      DataAnswers answers,
      ReplicasRoute replicas,
      WatchRoute watches) {
    this.settings = settings;
    this.gateway = gateway;
    this.responses = responses;
    this.answers = answers;
    this.scans = new CrdtScanRoute(settings, gateway, responses, answers);
    this.replicas = replicas;
    this.watches = watches;
  }

  /**
   * Serves a request that a CRDT keyspace offers.
   *
   * @param rest of the path, behind {@code /keys/}
   */
  public CompletionStage<HttpResponse> serve(RequestInfo request, Body body, String rest)
      throws BadRequest {
    return switch (request.route()) {
      case OPS -> update(request, body, rest.substring(0, rest.indexOf('/')));
      case KEYSPACE_KEY -> request.writes() ? delete(request, rest) : read(request, rest);
      case KEYS -> {
        requireNoHeaders(request);
        yield scans.serve(request);
      }
      case WATCH -> {
        requireNoHeaders(request);
        yield watches.serveCrdt(request);
      }
      case REPLICAS -> {
        requireNoHeaders(request);
        yield replicas.serveCrdt(request, rest.substring(0, rest.indexOf('/')));
      }
      default ->
          throw new IllegalStateException("a CRDT keyspace does not offer " + request.route());
    };
  }

  private CompletionStage<HttpResponse> update(RequestInfo request, Body body, String rawKey)
      throws BadRequest {
    String key = Keys.require(PercentDecoding.decode(rawKey));
    CrdtQuery asked = CrdtQuery.ofUpdate(request.target(), members(request), settings.waits());
    requireNoHeaders(request);
    byte[] text = body.bytes(settings.limits().maxValueBytes(), "Operation");
    OpsBody.Wanted wanted = OpsBody.parse(text, settings.limits().maxJsonDepth());
    Operation.Merge merge =
        new Operation.Merge(key, wanted.type().name(), wanted.update(), asked.breadth());
    return gateway
        .toEngine(request, merge, asked.timeout())
        .thenApply(answer -> answer(request, key, asked.breadth(), answer));
  }

  private CompletionStage<HttpResponse> read(RequestInfo request, String rawKey) throws BadRequest {
    String key = Keys.require(PercentDecoding.decode(rawKey));
    CrdtQuery asked = CrdtQuery.ofRead(request.target(), members(request), settings.waits());
    requireNoHeaders(request);
    return gateway
        .toEngine(request, new Operation.ReadMerged(key, asked.breadth()), asked.timeout())
        .thenApply(answer -> answer(request, key, asked.breadth(), answer));
  }

  private CompletionStage<HttpResponse> delete(RequestInfo request, String rawKey)
      throws BadRequest {
    String key = Keys.require(PercentDecoding.decode(rawKey));
    CrdtQuery asked = CrdtQuery.ofUpdate(request.target(), members(request), settings.waits());
    requireNoHeaders(request);
    Operation delete = new Operation.DeleteMerged(key, asked.breadth());
    return gateway
        .toEngine(request, delete, asked.timeout())
        .thenApply(answer -> answer(request, key, asked.breadth(), answer));
  }

  private static int members(RequestInfo request) {
    return request.keyspace().orElseThrow().groups().get(0).members().size();
  }

  /** No version is the latest, and a repetition is not known as one. */
  private static void requireNoHeaders(RequestInfo request) throws BadRequest {
    request.conditions().requireNone();
    if (request.idempotencyKey().isPresent())
      throw BadRequest.notOfferedBy(
              "Header Idempotency-Key", CrdtStrategy.CRDT.strategy(), List.of())
          .ofIdempotencyKey();
  }

  private HttpResponse answer(RequestInfo request, String key, Breadth breadth, Answer answer) {
    if (!(answer instanceof Answer.Replied replied)) return answers.failure(request, answer);
    if (replied.reply() instanceof ClientReply.Merged merged)
      return responses.json(
          request,
          200,
          request.writes() && request.prefersMinimal()
              ? CrdtBody.confirmed(key, merged)
              : CrdtBody.written(key, merged),
          served(merged.served(), breadth));
    if (replied.reply() instanceof ClientReply.Written deleted)
      return responses.json(
          request,
          200,
          new JsonWriter(key.length() + 60)
              .field("success", true)
              .field("key", key)
              .field("nodes", deleted.copies()),
          served(deleted.served(), breadth));
    if (replied.reply() instanceof ClientReply.Absent absent)
      return answers.absent(request, key, served(absent.served(), breadth));
    return answers.failure(request, answer);
  }

  private static List<HttpHeader> served(ClientReply.Served by, Breadth breadth) {
    return List.of(
        header("X-Served-By", by.nodeId()), header("X-Effective-Consistency", breadth.label()));
  }
}
