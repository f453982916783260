package folkmoot.gateway.routes.backup;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.StepGate;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.metrics.MeterFamily;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@code POST /v1/keyspaces/{name}/verify}: it compares one partition after the other. */
final class VerifyRoute {
  private static final Logger LOG = LoggerFactory.getLogger(VerifyRoute.class);

  private final RouteDependencies shared;
  private final StepGate gate;
  private final Semaphore running = new Semaphore(1);

  VerifyRoute(RouteDependencies shared, StepGate gate) {
    this.shared = shared;
    this.gate = gate;
  }

  CompletionStage<HttpResponse> serve(RequestInfo request, Keyspace keyspace, Duration timeout)
      throws BadRequest {
    EngineType type =
        shared
            .behind()
            .keyspaces()
            .types()
            .of(keyspace)
            .filter(known -> known.exportKind().equals(Optional.of(ExportKind.SNAPSHOT)))
            .orElseThrow(
                () ->
                    BadRequest.notOfferedBy(
                        "A verification", keyspace.settings().strategy(), List.of()));
    Run run =
        new Run(
            request.in(keyspace), keyspace, type.maxFaultyNodes(keyspace.settings()) > 0, timeout);
    return gate.require(
        ExportRequest.VERIFY_LEVEL,
        request,
        timeout,
        passed -> {
          if (!running.tryAcquire())
            throw new BadRequest(
                429, "This node runs one verification at a time", "verification_running");
          return run.next().whenComplete((response, failure) -> running.release());
        });
  }

  private Optional<ExportKind> exportKind(Keyspace keyspace) {
    return shared.behind().keyspaces().types().of(keyspace).flatMap(EngineType::exportKind);
  }

  private final class Run {
    private final RequestInfo request;
    private final Keyspace keyspace;
    private final boolean ordersReads;
    private final Duration timeout;
    private final List<String> groups = new ArrayList<>();
    private boolean isEqual = true;
    private boolean hasRebuilt;

    Run(RequestInfo request, Keyspace keyspace, boolean ordersReads, Duration timeout) {
      this.request = request;
      this.keyspace = keyspace;
      this.ordersReads = ordersReads;
      this.timeout = timeout;
    }

    CompletionStage<HttpResponse> next() {
      if (groups.size() == keyspace.groups().size())
        return CompletableFuture.completedFuture(answer());
      Keyspace.Group group = keyspace.groups().get(groups.size());
      GroupVerification verification = new GroupVerification(shared, group, timeout);
      return verification
          .run(ordersReads, RequestOptions.of(timeout, true, request.requestId()))
          .thenCompose(
              failure -> {
                if (failure.isPresent())
                  return CompletableFuture.completedFuture(
                      shared.answers().failure(request, failure.get()));
                Optional<String> outlier = verification.outlier().filter(node -> !hasRebuilt);
                return outlier
                    .map(this::canRebuild)
                    .orElse(CompletableFuture.completedFuture(false))
                    .thenCompose(
                        can -> {
                          end(verification, outlier.filter(node -> can));
                          return next();
                        });
              })
          .whenComplete(
              (response, failure) -> {
                if (failure != null) verification.end(Optional.empty());
              });
    }

    private void end(GroupVerification verification, Optional<String> rebuilt) {
      hasRebuilt |= rebuilt.isPresent();
      isEqual &= verification.isEqual();
      verification.end(rebuilt);
      String json = new String(verification.json(rebuilt), StandardCharsets.UTF_8);
      groups.add(json);
      String outcome =
          verification.isEqual() ? "equal" : verification.differs() ? "different" : "incomplete";
      MeterFamily.of(shared.behind().meters(), "folkmoot_verify_", "outcome", outcome)
          .counter("groups_total", "Groups whose copies this node has compared, by outcome.")
          .add(1);
      if (verification.differs()) LOG.error("the copies of a group differ: {}", json);
    }

    /**
     * A node rebuilds all its groups with a log at once, so each needs another copy that serves.
     */
    private CompletionStage<Boolean> canRebuild(String node) {
      CompletionStage<Boolean> can = CompletableFuture.completedFuture(true);
      for (Keyspace each : gate.keyspaces().all())
        for (Keyspace.Group group : each.groups()) {
          if (!group.isAt(node)
              || exportKind(each).filter(kind -> kind != ExportKind.SNAPSHOT).isPresent()) continue;
          can =
              can.thenCompose(
                  soFar ->
                      soFar
                          ? isServedWithout(node, group)
                          : CompletableFuture.completedFuture(false));
        }
      return can;
    }

    private CompletionStage<Boolean> isServedWithout(String node, Keyspace.Group group) {
      CompletionStage<Boolean> isServed = CompletableFuture.completedFuture(false);
      Operation probe = new Operation.Read("-", ReadLevel.EVENTUAL, 0);
      for (String other : group.settledNodes())
        if (!other.equals(node))
          isServed =
              isServed.thenCombine(
                  shared
                      .submitter()
                      .readAt(group.id(), other, probe, timeout)
                      .thenApply(PartitionRequest::reply),
                  (soFar, reply) ->
                      soFar
                          || reply instanceof ClientReply.Found
                          || reply instanceof ClientReply.Absent);
      return isServed;
    }

    private HttpResponse answer() {
      byte[] list = ("[" + String.join(",", groups) + "]").getBytes(StandardCharsets.UTF_8);
      return shared
          .responses()
          .json(
              request,
              200,
              new JsonWriter(list.length + 100)
                  .field("keyspace", keyspace.name())
                  .field("equal", isEqual)
                  .raw("groups", list));
    }
  }
}
