package folkmoot.gateway.routes.crdt;

import static folkmoot.gateway.routes.common.Responses.header;

import folkmoot.gateway.Answer;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.CrdtBody;
import folkmoot.gateway.routes.common.Cursors;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.RangeQuery;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.ScanQuery;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.gateway.routes.common.Target;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.MergedKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.engine.crdt.CrdtStrategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Values that merge in the order of their keys, as this node has them, a page at a time: GET. */
final class CrdtScanRoute {
  private static final List<String> KNOWN =
      List.of(
          "prefix", "from", "to", "reverse", "values", "limit", "cursor", "consistency", "timeout");
  private static final List<String> LEVELS = List.of("local", "eventual (local)");

  private final GatewaySettings settings;
  private final StoreCalls gateway;
  private final Responses responses;
  private final DataAnswers answers;

  CrdtScanRoute(
      GatewaySettings settings, StoreCalls gateway, Responses responses, DataAnswers answers) {
    this.settings = settings;
    this.gateway = gateway;
    this.responses = responses;
    this.answers = answers;
  }

  private record Query(ScanRange range, Duration timeout) {}

  CompletionStage<HttpResponse> serve(RequestInfo request) throws BadRequest {
    Query asked = query(request.target());
    return gateway
        .toEngine(request, new Operation.ScanMerged(asked.range()), asked.timeout())
        .thenApply(answer ->
            answer instanceof Answer.Replied replied
                    && replied.reply() instanceof ClientReply.MergedPage page
                ? responses.json(
                    request,
                    200,
                    written(page, asked.range().content()),
                    List.of(
                        header("X-Served-By", page.served().nodeId()),
                        header("X-Effective-Consistency", "local")))
                : answers.failure(request, answer));
  }

  private Query query(Target target) throws BadRequest {
    GatewaySettings.Scans limits = settings.limits().scans();
    String prefix = RangeQuery.prefix(target);
    int limit = limits.defaultKeys();
    Optional<String> after = Optional.empty();
    Duration timeout = settings.waits().defaultTimeout();
    for (Map.Entry<String, String> parameter : target.parameters().entrySet()) {
      String name = parameter.getKey();
      if (!KNOWN.contains(name))
        throw BadRequest.unknown("parameter \"" + name + "\"", "unknown_parameter", KNOWN);
      String value = parameter.getValue();
      switch (name) {
        case "prefix", "from", "to", "reverse", "values" -> {}
        case "limit" -> limit = ScanQuery.limit(value, limits.maxKeys());
        case "cursor" -> after = Optional.of(Cursors.read(value));
        case "consistency" -> requireLocal(value);
        default -> timeout = Parameters.timeout(value, settings.waits().maxTimeout());
      }
    }
    if (after.isPresent() && !after.get().startsWith(prefix)) throw Cursors.ofAnotherPrefix();
    return new Query(
        new ScanRange(prefix, after, limit, limits.maxBytes())
            .within(RangeQuery.bounds(target, ExportKind.CRDT)),
        timeout);
  }

  private static void requireLocal(String level) throws BadRequest {
    if (level.equals("local") || level.equals("eventual")) return;
    throw BadRequest.notOfferedBy(
        "Consistency level \"" + level + "\" of a scan", CrdtStrategy.CRDT.strategy(), LEVELS);
  }

  private static JsonWriter written(ClientReply.MergedPage page, ScanRange.Content content) {
    List<JsonWriter> items = new ArrayList<>(page.items().size());
    int bytes = 0;
    for (MergedKey key : page.items()) {
      bytes += key.size();
      items.add(
          content == ScanRange.Content.KEYS
              ? new JsonWriter(80).field("key", key.key()).field("type", key.type())
              : CrdtBody.written(key));
    }
    String last = page.more() ? Cursors.written(page.items().get(items.size() - 1).key()) : null;
    return new JsonWriter(bytes + 200)
        .objects("items", items)
        .field("cursor", last)
        .field("index", null)
        .field("consistency", "local")
        .field("servedBy", page.served().nodeId());
  }
}
