package folkmoot.gateway.routes.data;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.RangeQuery;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.ScanQuery;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.gateway.routes.common.Target;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.ScanQuorum;
import folkmoot.protocol.metrics.Counter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Reads or deletes a range of keys, a page at a time. */
public record ScanRoute(
    GatewaySettings settings, StoreCalls gateway, DataAnswers answers, Counter deletedKeys) {
  private static final List<String> OF_DELETION = List.of("prefix", "from", "to", "w", "timeout");

  /**
   * Serves a scan, or the deletion of a range.
   *
   * @param defaultLevel of a scan that names none
   */
  public CompletionStage<HttpResponse> serve(RequestInfo request, ReadLevel defaultLevel)
      throws BadRequest {
    if (request.method().equals("DELETE")) return delete(request);
    Target target = request.reading().target();
    Idempotency.requireNone(request);
    request.conditions().requireNone();
    Optional<ScanQuorum> quorum = quorumOf(request);
    if (quorum.isPresent()) return scanReplicas(request, quorum.get());
    ScanQuery asked = ScanQuery.of(target, settings, defaultLevel);
    if (asked.range().bounds().isPresent()) requireRanges(request);
    return gateway
        .read(request, asked.operation(), asked.region(), asked.timeout())
        .thenApply(answer -> answers.scan(request, asked, asked.level().label(), answer))
        .thenApply(response -> gateway.regions().told(asked.region(), response));
  }

  private Optional<ScanQuorum> quorumOf(RequestInfo request) throws BadRequest {
    Optional<EngineType> type = request.keyspace().flatMap(gateway.store().keyspaces().types()::of);
    if (type.isEmpty()) return Optional.empty();
    Optional<String> named = Optional.ofNullable(request.target().parameters().get("consistency"));
    try {
      return type.get().scanQuorum(request.keyspace().orElseThrow().settings(), named);
    } catch (IllegalArgumentException unknown) {
      throw BadRequest.notOfferedBy(
          "Consistency level \"" + BadRequest.brief(named.orElseThrow()) + "\"",
          type.get().strategy(),
          type.get().levelNames());
    }
  }

  private CompletionStage<HttpResponse> scanReplicas(RequestInfo request, ScanQuorum quorum)
      throws BadRequest {
    ScanQuery asked = ScanQuery.at(ReadLevel.EVENTUAL, request.target(), settings);
    return gateway
        .scanReplicas(request, asked, quorum)
        .thenApply(answer -> answers.scan(request, asked, quorum.shown(), answer))
        .thenApply(response -> gateway.regions().told(asked.region(), response));
  }

  private void requireRanges(RequestInfo request) throws BadRequest {
    Keyspace keyspace =
        request
            .keyspace()
            .orElseThrow(
                () -> new BadRequest(503, "The catalog is not known here yet", "unavailable"));
    if (gateway.store().keyspaces().types().of(keyspace).filter(EngineType::scansRanges).isEmpty())
      throw BadRequest.notOfferedBy("A range of keys", keyspace.settings().strategy(), List.of());
  }

  private CompletionStage<HttpResponse> delete(RequestInfo request) throws BadRequest {
    requireRanges(request);
    Parameters asked = Parameters.of(request.target(), OF_DELETION, settings.waits());
    request.conditions().requireNone();
    String prefix = RangeQuery.prefix(request.target());
    ScanRange.Bounds bounds = RangeQuery.bounds(request.target(), ExportKind.SNAPSHOT);
    if (prefix.isEmpty() && bounds.equals(ScanRange.Bounds.NONE))
      throw BadRequest.bad(
          "A deletion of keys needs prefix, from or to; to delete all, drop the keyspace",
          "invalid_range");
    if (bounds.to().isEmpty() && request.target().parameters().containsKey("to"))
      throw BadRequest.bad(
          "to is empty: name a key, or leave it out to delete up to the last key", "invalid_range");
    byte[] range = new ByteWriter().text(bounds.from()).text(bounds.to().orElse("")).toBytes();
    Optional<IdempotencyKey> key = Idempotency.of(request, "range", prefix, range);
    WriteConcern concern = asked.concern(request.keyspace(), settings.quorums());
    return gateway
        .deleteRange(request, prefix, bounds, concern, asked, key)
        .thenApply(result -> {
          deletedKeys.add(result.deleted());
          return answers.deleteRange(request, result);
        });
  }
}
