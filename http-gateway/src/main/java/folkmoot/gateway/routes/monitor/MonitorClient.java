package folkmoot.gateway.routes.monitor;

import folkmoot.gateway.MonitorRequest;
import folkmoot.gateway.json.RecordJson;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Clearance;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.Unanswered;
import folkmoot.protocol.access.AccessGrant;
import folkmoot.protocol.monitor.Assessment;
import folkmoot.protocol.monitor.ClusterView;
import folkmoot.protocol.monitor.Redaction;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Asks the monitor of the node for the routes, and writes their answers. */
public final class MonitorClient {
  /** The monitor answers within two seconds unless the node is overloaded or stops. */
  private static final long TIMEOUT_SECONDS = 10;

  /** Makes the response to a request from an assessment, or refuses the request. */
  @FunctionalInterface
  interface Handler {
    CompletionStage<HttpResponse> respond(Assessment assessment) throws BadRequest;
  }

  private final Optional<Consumer<MonitorRequest>> monitor;
  private final boolean faultsEnabled;
  private final Responses responses;

  public MonitorClient(
      Optional<Consumer<MonitorRequest>> monitor, boolean faultsEnabled, Responses responses) {
    this.monitor = monitor;
    this.faultsEnabled = faultsEnabled;
    this.responses = responses;
  }

  void requireEnabled() throws BadRequest {
    if (monitor.isEmpty())
      throw new BadRequest(
          503,
          "The monitor is turned off: folkmoot.monitor.enabled=true turns it on",
          "monitor_disabled");
  }

  /** Answers a request from the present assessment. */
  CompletionStage<HttpResponse> serve(RequestInfo request, boolean watching, Handler handler)
      throws BadRequest {
    requireEnabled();
    return current(watching)
        .thenCompose(assessment -> {
          try {
            return handler.respond(visibleTo(request, assessment));
          } catch (BadRequest refusal) {
            return CompletableFuture.completedFuture(responses.refusal(request, refusal));
          }
        });
  }

  /** Returns the present assessment; none if the monitor is turned off or silent. */
  CompletionStage<Optional<Assessment>> assessIfPossible(RequestInfo request) {
    return monitor.isEmpty()
        ? CompletableFuture.completedFuture(Optional.empty())
        : Unanswered.orElse(
            current(false).thenApply(all -> Optional.of(visibleTo(request, all))), Optional::empty);
  }

  CompletableFuture<Assessment> current(boolean watching) {
    return ask(answer -> new MonitorRequest.Current(watching, answer));
  }

  CompletableFuture<Assessment> next() {
    return ask(MonitorRequest.Next::new);
  }

  private CompletableFuture<Assessment> ask(
      Function<Consumer<Assessment>, MonitorRequest> request) {
    CompletableFuture<Assessment> answer = new CompletableFuture<>();
    monitor.orElseThrow().accept(request.apply(answer::complete));
    return answer.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  /** Returns an assessment without the texts that a request may not read. */
  static Assessment visibleTo(RequestInfo request, Assessment all) {
    Clearance clearance = request.clearance();
    return clearance.mayRead(AccessGrant.ALL) ? all : new Redaction(clearance::mayRead).apply(all);
  }

  ViewJson view(Assessment assessment) {
    return ViewJson.of(ClusterView.of(assessment, faultsEnabled));
  }

  /** Answers 200 with a record as JSON. */
  CompletionStage<HttpResponse> ok(RequestInfo request, Record body) {
    return ok(request, RecordJson.of(body));
  }

  CompletionStage<HttpResponse> ok(RequestInfo request, byte[] json) {
    return CompletableFuture.completedFuture(
        responses.bytes(
            request,
            200,
            ContentTypes.APPLICATION_JSON,
            json,
            List.of(Responses.header("X-Served-By", responses.self()))));
  }
}
