package folkmoot.gateway.routes.backup;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.RouteRequest;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.engine.EngineType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Asks one partition for an export or an import. */
final class PartitionRequest extends RouteRequest {
  private final Keyspace keyspace;
  private final Keyspace.Group group;
  private final ExportKind kind;

  private PartitionRequest(
      RouteDependencies shared,
      RequestInfo info,
      ServiceQuery query,
      int partition,
      ExportKind kind)
      throws BadRequest {
    super(shared, info, query);
    this.keyspace = info.keyspace().orElseThrow();
    this.group = keyspace.groups().get(partition);
    this.kind = kind;
  }

  static PartitionRequest of(RouteDependencies shared, RequestInfo info, Keyspace keyspace)
      throws BadRequest {
    ServiceQuery query = new ServiceQuery(info.target().parameters());
    ExportKind kind =
        shared
            .behind()
            .keyspaces()
            .types()
            .of(keyspace)
            .flatMap(EngineType::exportKind)
            .orElseThrow(() ->
                BadRequest.notOfferedBy("A backup", keyspace.settings().strategy(), List.of()));
    int partition = (int) query.number("partition", 0, keyspace.groups().size() - 1, 0);
    return new PartitionRequest(shared, info.in(keyspace), query, partition, kind);
  }

  Keyspace keyspace() {
    return keyspace;
  }

  Keyspace.Group group() {
    return group;
  }

  ExportKind kind() {
    return kind;
  }

  boolean isFor(String purpose) {
    return query().text("purpose").orElse("").equals(purpose);
  }

  int partition() {
    return keyspace.groups().indexOf(group);
  }

  boolean hasPositions() {
    return KeyspaceContent.of(keyspace.settings()).hasPositions(keyspace.name());
  }

  EngineType type() {
    return shared.behind().keyspaces().types().of(keyspace).orElseThrow();
  }

  CompletionStage<Answer> submit(
      Operation operation, Optional<IdempotencyKey> key, Duration patience) {
    return shared
        .submitter()
        .submit(
            group.id(),
            operation,
            RequestOptions.of(patience, true, info.requestId()).withKey(key));
  }

  CompletionStage<Answer> readAt(String nodeId, Operation read, Duration patience) {
    return shared.submitter().readAt(group.id(), nodeId, read, patience);
  }

  /** Returns null if no replica has replied. */
  static ClientReply reply(Answer answer) {
    return answer instanceof Answer.Replied replied ? replied.reply() : null;
  }
}
