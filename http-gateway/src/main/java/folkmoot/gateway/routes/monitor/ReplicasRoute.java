package folkmoot.gateway.routes.monitor;

import static folkmoot.gateway.routes.common.Responses.header;

import folkmoot.gateway.Answer;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.CrdtBody;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.Keys;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.PercentDecoding;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.once.Digest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * What each replica has of one key: GET. Each is asked for its own state, at the same time, so that
 * they may be asked at different places of the log.
 */
public final class ReplicasRoute {
  private static final List<String> KNOWN = List.of("timeout");

  private final GatewaySettings settings;
  private final StoreCalls gateway;
  private final Responses responses;
  private final DataAnswers answers;

  public ReplicasRoute(
      GatewaySettings settings, StoreCalls gateway, Responses responses, DataAnswers answers) {
    this.settings = settings;
    this.gateway = gateway;
    this.responses = responses;
    this.answers = answers;
  }

  /**
   * Serves one key.
   *
   * @param rawKey the path segment, still percent-encoded
   */
  public CompletionStage<HttpResponse> serve(RequestInfo request, String rawKey) throws BadRequest {
    String key = Keys.require(PercentDecoding.decode(rawKey));
    Duration timeout = timeout(request);
    request.mayForward();
    request.conditions().requireNone();
    Idempotency.requireNone(request);
    Operation read = new Operation.Read(key, ReadLevel.EVENTUAL, 0);
    return gateway
        .describe(request, group(request, key), true, 0, gateway.left(request, timeout))
        .thenCompose(answer ->
            answer instanceof Answer.Replied replied && replied.reply() instanceof NodeStatus status
                ? ask(request, key, status.replicas(), read, gateway.left(request, timeout))
                : CompletableFuture.completedFuture(answers.failure(request, answer)));
  }

  /**
   * Serves one key of values that merge, which every node of the keyspace keeps.
   *
   * @param rawKey the path segment, still percent-encoded
   */
  public CompletionStage<HttpResponse> serveCrdt(RequestInfo request, String rawKey)
      throws BadRequest {
    String key = Keys.require(PercentDecoding.decode(rawKey));
    Duration timeout = timeout(request);
    request.mayForward();
    List<String> nodes = List.copyOf(request.keyspace().orElseThrow().groups().get(0).nodes());
    return ask(request, key, nodes, new Operation.Inspect(key), timeout);
  }

  /** Without one it waits no longer than a probe does: a node that is down is silent. */
  private Duration timeout(RequestInfo request) throws BadRequest {
    Duration timeout = settings.waits().readyTimeout();
    for (Map.Entry<String, String> parameter : request.target().parameters().entrySet()) {
      Parameters.requireKnown(parameter.getKey(), KNOWN);
      timeout = Parameters.timeout(parameter.getValue(), settings.waits().maxTimeout());
    }
    return timeout;
  }

  private CompletionStage<HttpResponse> ask(
      RequestInfo request, String key, List<String> nodes, Operation read, Duration timeout) {
    String group = group(request, key);
    CompletionStage<List<JsonWriter>> all = CompletableFuture.completedFuture(new ArrayList<>());
    for (String node : nodes) {
      CompletionStage<Answer> told = gateway.readAt(group, node, read, timeout);
      all =
          all.thenCombine(
              told,
              (replicas, answer) -> {
                replicas.add(
                    read instanceof Operation.Inspect
                        ? CrdtBody.replica(node, answer)
                        : replica(node, answer));
                return replicas;
              });
    }
    return all.thenApply(replicas ->
        responses.json(
            request,
            200,
            new JsonWriter(512).field("key", key).objects("replicas", replicas),
            List.of(header("X-Served-By", responses.self()))));
  }

  private static String group(RequestInfo request, String key) {
    return request.keyspace().map(keyspace -> keyspace.groupOf(key).id()).orElse(Keyspace.DEFAULT);
  }

  private static JsonWriter replica(String node, Answer answer) {
    ClientReply reply = answer instanceof Answer.Replied replied ? replied.reply() : null;
    JsonWriter writer = new JsonWriter(160).field("node", node);
    if (reply instanceof ClientReply.Found found && CrdtBody.isOf(node, found.served()))
      return writer
          .field("reachable", true)
          .field("found", true)
          .raw("value", found.value())
          .field("version", found.version())
          .field("hash", hash(found.version(), found.value()));
    boolean tells =
        reply instanceof ClientReply.Absent absent && CrdtBody.isOf(node, absent.served());
    writer.field("reachable", tells).field("found", false).field("value", null);
    return tells
        ? writer.field("version", 0).field("hash", hash(0, new byte[0]))
        : writer.field("version", null).field("hash", null);
  }

  private static String hash(long version, byte[] value) {
    return CrdtBody.hash(
        Digest.of(ByteBuffer.allocate(Long.BYTES).putLong(version).array(), value));
  }
}
