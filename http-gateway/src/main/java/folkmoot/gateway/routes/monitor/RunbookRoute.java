package folkmoot.gateway.routes.monitor;

import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.monitor.Assessment;
import folkmoot.protocol.monitor.CopyComparison;
import folkmoot.protocol.monitor.Runbook;
import folkmoot.protocol.monitor.RunbookStep;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Lists the runbooks, and runs one against the live cluster. One comparison of copies runs at a
 * time.
 */
public final class RunbookRoute {
  private static final String KEYSPACE = "keyspace";
  private static final String DEEP = "deep";

  private record RunbookEntry(String name, String purpose) {}

  private record RunbookList(List<RunbookEntry> runbooks) {}

  private record RunbookResult(
      String runbook, String observer, RunbookStep.State state, List<RunbookStep> steps) {}

  private final MonitorClient monitor;
  private final StoreCalls gateway;
  private final DataAnswers answers;
  private final AtomicBoolean isComparing = new AtomicBoolean();

  public RunbookRoute(MonitorClient monitor, StoreCalls gateway, DataAnswers answers) {
    this.monitor = monitor;
    this.gateway = gateway;
    this.answers = answers;
  }

  public CompletionStage<HttpResponse> list(RequestInfo request) throws BadRequest {
    Parameters.requireNone(request.target());
    return monitor.ok(
        request,
        new RunbookList(
            Arrays.stream(Runbook.values())
                .map(each -> new RunbookEntry(each.label(), each.purpose()))
                .toList()));
  }

  public CompletionStage<HttpResponse> run(RequestInfo request, String name) throws BadRequest {
    Runbook runbook =
        Runbook.named(name)
            .orElseThrow(() ->
                new BadRequest(
                    404,
                    "Runbook not found; there are " + String.join(", ", Runbook.labels()),
                    "runbook_not_found"));
    Map<String, String> parameters = request.target().parameters();
    for (String each : parameters.keySet())
      Parameters.requireKnown(each, runbook.comparesCopies() ? List.of(DEEP, KEYSPACE) : List.of());
    String deep = parameters.getOrDefault(DEEP, "false");
    if (!deep.matches("true|false"))
      throw BadRequest.bad("deep must be true or false", "invalid_deep");
    return monitor.serve(
        request,
        true,
        now -> {
          if (!runbook.comparesCopies()) return result(request, runbook, now, CopyComparison.NONE);
          List<Keyspace> keyspaces = keyspaces(now, Optional.ofNullable(parameters.get(KEYSPACE)));
          if (!isComparing.compareAndSet(false, true))
            return CompletableFuture.completedFuture(answers.busy(request, "runbook_running", 10));
          return new CopyReader(gateway, now.seen(), Boolean.parseBoolean(deep))
              .compare(keyspaces)
              .whenComplete((copies, failure) -> isComparing.set(false))
              .thenCompose(copies -> result(request, runbook, now, copies));
        });
  }

  private static List<Keyspace> keyspaces(Assessment now, Optional<String> wanted)
      throws BadRequest {
    List<Keyspace> keyspaces =
        now.seen().keyspaces().stream()
            .filter(each -> wanted.map(each.name()::equals).orElse(true))
            .toList();
    if (keyspaces.isEmpty() && wanted.isPresent())
      throw new BadRequest(404, "Keyspace not found", "keyspace_not_found");
    return keyspaces;
  }

  private CompletionStage<HttpResponse> result(
      RequestInfo request, Runbook runbook, Assessment now, CopyComparison copies) {
    List<RunbookStep> steps = runbook.steps(now, copies);
    RunbookStep.State worst =
        Collections.max(steps, Comparator.comparing(RunbookStep::state)).state();
    return monitor.ok(
        request, new RunbookResult(runbook.label(), now.seen().observer(), worst, steps));
  }
}
