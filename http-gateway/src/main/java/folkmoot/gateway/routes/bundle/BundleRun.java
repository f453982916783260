package folkmoot.gateway.routes.bundle;

import folkmoot.client.transport.Bundle;
import folkmoot.gateway.Answer;
import folkmoot.gateway.client.BundlePart;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.RouteDependencies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Submits the parts of one bundle, and counts their results. */
final class BundleRun {
  private final RouteDependencies shared;
  private final BundleRoute.Accounts accounts;
  private final RequestInfo request;
  private final BundleRequest bundle;
  private final long beganNanos = System.nanoTime();
  private final CallSpans spans;
  private final BundleCalls calls;

  BundleRun(
      RouteDependencies shared,
      BundleRoute.Accounts accounts,
      RequestInfo request,
      BundleRequest bundle) {
    this.shared = shared;
    this.accounts = accounts;
    this.request = request;
    this.bundle = bundle;
    this.spans = new CallSpans(shared.spans(), request, bundle);
    this.calls =
        request.route() == Route.COMMAND_BUNDLE
            ? new CommandCalls(
                shared.settings().limits(),
                request.keyspace().orElseThrow(),
                bundle,
                shared::wallMillis,
                spans)
            : new DataCalls(shared, request, bundle);
  }

  /** Returns the results of each part. The stages never fail, and complete by the timeout. */
  List<CompletableFuture<Bundle.Results>> start() throws BadRequest {
    boolean mayForward = request.mayForward();
    List<Bundle.Result> refusals = new ArrayList<>();
    for (int position = 0; position < bundle.items().size(); position++) {
      try {
        calls.add(position, bundle.items().get(position), bundle.done().get(position));
      } catch (BadRequest refusal) {
        refusals.add(BundleCalls.failure(position, shared.responses().refusal(request, refusal)));
      }
    }
    List<BundlePart> parts = calls.parts();

    accounts.admitted(request, Math.max(1, bundle.items().size() - bundle.done().cardinality()));
    List<CompletableFuture<Bundle.Results>> results = new ArrayList<>(parts.size() + 1);
    if (!refusals.isEmpty())
      results.add(CompletableFuture.completedFuture(counted(new Bundle.Results("", refusals))));
    PartQueues queues = new PartQueues();
    for (BundlePart part : parts) {
      CompletableFuture<Answer> answer = new CompletableFuture<>();
      results.add(
          answer.thenApplyAsync(told -> results(part, told), shared.submitter().responders()));
      queues.add(part.group(), onEnd -> submit(part, mayForward, answer, onEnd));
    }
    queues.start();
    return results;
  }

  private void submit(
      BundlePart part, boolean mayForward, CompletableFuture<Answer> answer, Runnable onEnd) {
    Duration left = shared.submitter().left(request, bundle.timeout());
    Consumer<Answer> end =
        told -> {
          answer.complete(told);
          onEnd.run();
        };
    if (left.isZero()) end.accept(new Answer.TooMany(PartQueues.MAX_OPEN));
    else
      part.submit(
          shared.submitter().store(),
          RequestOptions.of(left, mayForward, request.requestId()).withDefaultConcern(true),
          end);
  }

  private Bundle.Results results(BundlePart part, Answer answer) {
    return counted(calls.results(part, answer).orElseGet(() -> failure(part, answer)));
  }

  private Bundle.Results failure(BundlePart part, Answer answer) {
    HttpResponse response = shared.answers().failure(request, answer);
    Bundle.Result all = BundleCalls.failure(0, response);
    if (all.status() >= 500)
      shared.log().answered(request, all.status(), System.nanoTime() - beganNanos);
    List<Bundle.Result> results = new ArrayList<>();
    for (int position : part.positions())
      results.add(new Bundle.Result(position, all.status(), all.number(), all.body()));
    return new Bundle.Results(
        response.getHeader("X-Leader-Id").map(HttpHeader::value).orElse(""), results);
  }

  private Bundle.Results counted(Bundle.Results part) {
    spans.end(part);
    long nanos = System.nanoTime() - beganNanos;
    for (Bundle.Result result : part.results())
      if (result.status() != Bundle.Result.SEND_ALONE)
        accounts.answered(bundle.items().get(result.position()).verb(), result.status(), nanos);
    return part;
  }
}
