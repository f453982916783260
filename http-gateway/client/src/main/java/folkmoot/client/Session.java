package folkmoot.client;

import folkmoot.client.transport.Response;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Runs one call at a time, each with the token of the answer before: a client cannot merge tokens.
 */
final class Session {
  private static final String HEADER = "X-Session-Token";

  private record Waiting(Call call, CompletableFuture<Response> result) {}

  private final Cluster cluster;
  private final Deque<Waiting> calls = new ArrayDeque<>();
  private volatile String token = "";

  Session(Cluster cluster) {
    this.cluster = cluster;
  }

  CompletableFuture<Response> run(Call call) {
    Optional<FolkmootException> refusal = cluster.refusalOf(call.bytes());
    if (refusal.isPresent()) return CompletableFuture.failedFuture(refusal.get());
    cluster.room().enter(call.bytes());
    Waiting waiting = new Waiting(call, new CompletableFuture<>());
    synchronized (this) {
      calls.add(waiting);
      if (calls.size() > 1) return waiting.result();
    }
    runFrom(waiting);
    return waiting.result();
  }

  /** Calls that fail at once, as after the close, must not deepen the stack. */
  @SuppressWarnings("FutureReturnValueIgnored")
  private void runFrom(Waiting first) {
    for (Waiting next = first; next != null; next = end()) {
      Waiting waiting = next;
      Call call = token.isEmpty() ? waiting.call() : waiting.call().withHeader(HEADER, token);
      cluster.room().leave(waiting.call().bytes());
      CompletableFuture<?> ended =
          new Attempts(
                  cluster, call, cluster.timeout(), this::onAnswer, waiting.result()::isCancelled)
              .start()
              .handle((response, failure) ->
                  failure == null
                      ? waiting.result().complete(response)
                      : waiting.result().completeExceptionally(failure));
      if (!ended.isDone()) {
        ended.thenRun(() -> runFrom(end()));
        return;
      }
    }
  }

  private synchronized Waiting end() {
    calls.remove();
    return calls.peek();
  }

  private void onAnswer(Response response) {
    String next = response.header(HEADER);
    if (!next.isEmpty()) token = next;
    else if (response.status() == 400
        && FolkmootException.of(response).code().equals("invalid_session_token")) token = "";
  }
}
