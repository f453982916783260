package folkmoot.client;

import folkmoot.client.tracing.Tracing;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.Response;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Holds the span of one call with all its attempts.
 *
 * @param caller runs a task in the context in which the call was made
 */
@SuppressWarnings("FutureReturnValueIgnored") // A callback completes another future.
record CallTrace(Executor caller, Tracing.Span span) {
  /** Begins the span in the context of this thread. */
  static CallTrace begin(Tracing tracing) {
    return new CallTrace(tracing.presentContext(), tracing.beginCall());
  }

  /** Runs the call. Its callbacks, and the calls that they make, have the caller's context. */
  CompletableFuture<Response> run(Call call, Function<Call, CompletableFuture<Response>> runner) {
    if (span.isSampled())
      describe(call.method() + " " + subject(call.path()), call.place().map(Call.Place::keyspace));
    CompletableFuture<Response> running = runner.apply(call.in(span));
    CompletableFuture<Response> result = new CompletableFuture<>();
    running.whenComplete(
        (response, failure) -> {
          end(failure);
          caller.execute(
              () -> {
                if (failure == null) result.complete(response);
                else result.completeExceptionally(failure);
              });
        });
    return Calls.cancelling(running, result);
  }

  /**
   * Returns false if the call must go alone. A bundle has room only for the traceparent of a
   * command.
   */
  boolean enterBundle(String keyspace, Bundle.Item item) {
    if (!span.isSampled()) return true;
    if (item.verb() != Bundle.Verb.COMMAND) return false;
    describe("POST entities", Optional.of(keyspace));
    return span.context().filter(context -> context.tracestate().isEmpty()).isPresent();
  }

  private void describe(String name, Optional<String> keyspace) {
    span.rename("folkmoot " + name);
    keyspace.ifPresent(known -> span.set("db.namespace", known));
  }

  /** Ends the span. The failure is null after a success. */
  void end(Throwable failure) {
    if (failure != null)
      span.fail(
          Calls.cause(failure) instanceof FolkmootException known
              ? known.code()
              : Calls.cause(failure).getClass().getName());
    span.end();
  }

  /** Returns the word of a path that says what it is about. Names and keys are left out. */
  private static String subject(String path) {
    String[] segments = path.split("\\?", 2)[0].split("/", 6);
    if (segments.length < 3 || !segments[1].equals("v1")) return segments[1];
    return segments.length > 4 && segments[2].equals("keyspaces") ? segments[4] : segments[2];
  }
}
