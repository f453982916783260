package folkmoot.gateway.routes.monitor;

import folkmoot.gateway.Answer;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.json.RecordJson;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.engine.EngineType;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Tells how often writes conflict: GET. */
public final class ConflictsRoute {
  private final Duration timeout;
  private final KeyspaceCache keyspaces;
  private final StoreCalls gateway;
  private final MonitorClient monitor;
  private final Responses responses;

  public ConflictsRoute(
      GatewaySettings settings,
      KeyspaceCache keyspaces,
      StoreCalls gateway,
      MonitorClient monitor,
      Responses responses) {
    this.monitor = monitor;
    this.timeout = settings.waits().readyTimeout();
    this.keyspaces = keyspaces;
    this.gateway = gateway;
    this.responses = responses;
  }

  public CompletionStage<HttpResponse> serve(RequestInfo request) throws BadRequest {
    Parameters.requireNone(request.target());
    CompletionStage<ByteArrayOutputStream> all =
        CompletableFuture.completedFuture(new ByteArrayOutputStream());
    for (Keyspace keyspace : keyspaces.all()) {
      if (!request.clearance().mayRead(keyspace.name())) continue;
      if (keyspaces.types().of(keyspace).filter(EngineType::reportsConflicts).isEmpty()) continue;
      all =
          all.thenCombine(
              gateway.report(request, keyspace.groups().get(0).id(), EngineType.CONFLICTS, timeout),
              ConflictsRoute::joined);
    }
    return all.thenCombine(
        monitor.assessIfPossible(request),
        (list, assessment) -> {
          if (list.size() == 0) list.write('[');
          list.write(']');
          JsonWriter body = new JsonWriter(200).raw("keyspaces", list.toByteArray());
          assessment.ifPresent(
              known -> body.raw("lastMinute", RecordJson.of(known.seen().conflicts())));
          return responses.json(request, 200, body, List.of());
        });
  }

  /** A keyspace of which no copy answers is left out. */
  private static ByteArrayOutputStream joined(ByteArrayOutputStream list, Answer answer) {
    if (answer instanceof Answer.Replied replied
        && replied.reply() instanceof ClientReply.EngineAnswer told) {
      list.write(list.size() == 0 ? '[' : ',');
      list.writeBytes(told.json());
    }
    return list;
  }
}
