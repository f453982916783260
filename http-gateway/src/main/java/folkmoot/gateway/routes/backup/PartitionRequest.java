package folkmoot.gateway.routes.backup;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RouteDependencies;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Asks one partition for an export or an import. */
record PartitionRequest(
    RouteDependencies shared,
    RequestInfo info,
    ServiceQuery query,
    Keyspace keyspace,
    Keyspace.Group group,
    ExportKind kind,
    Duration timeout) {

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
            .orElseThrow(
                () ->
                    BadRequest.notOfferedBy("A backup", keyspace.settings().strategy(), List.of()));
    int partition = (int) query.number("partition", 0, keyspace.groups().size() - 1, 0);
    return new PartitionRequest(
        shared,
        info.in(keyspace),
        query,
        keyspace,
        keyspace.groups().get(partition),
        kind,
        query.timeout(shared.settings().waits()));
  }

  boolean isFor(String purpose) {
    return query.text("purpose").orElse("").equals(purpose);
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

  /** Goes on in a thread of the pool, so that the gateway actor does not spend its time on it. */
  <T> CompletionStage<HttpResponse> after(CompletionStage<T> awaited, Continuation<T> then) {
    return awaited.thenComposeAsync(
        value -> then.respond(value, info, shared.responses()), shared.system().executionContext());
  }

  CompletionStage<HttpResponse> failure(Answer answer) {
    return CompletableFuture.completedFuture(shared.answers().failure(info, answer));
  }

  /** Returns null if no replica has replied. */
  static ClientReply reply(Answer answer) {
    return answer instanceof Answer.Replied replied ? replied.reply() : null;
  }
}
