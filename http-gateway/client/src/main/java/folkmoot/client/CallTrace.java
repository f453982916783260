package folkmoot.client;

import folkmoot.client.tracing.Tracing;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.Response;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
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
  /** Stands for the work that a program does for itself, such as a check of its health. */
  static final CallTrace NONE = new CallTrace(Runnable::run, Tracing.Span.NONE);

  /** These are the answers of an entity and of a lock, and no failures. */
  private static final Set<String> REJECTIONS = Set.of("command_rejected", "lock_held");

  /** A node passes the context of these on to entities and participants. */
  private static final Set<String> CONTINUED = Set.of("POST entities", "POST sagas");

  /** Begins the span in the context of this thread. */
  static CallTrace begin(Cluster cluster, Call call) {
    return begin(cluster, operation(call), call.place().map(Call.Place::keyspace));
  }

  /** Begins the span that the call would have as a request of its own. */
  static CallTrace begin(Cluster cluster, String keyspace, Bundle.Item item) {
    String operation =
        switch (item.verb()) {
          case GET -> "GET keys";
          case PUT -> "PUT keys";
          case DELETE -> "DELETE keys";
          case INCREMENT -> "POST keys";
          case APPEND -> "POST streams";
          case COMMAND -> "POST entities";
        };
    return begin(cluster, operation, Optional.of(keyspace));
  }

  /** Begins the span that opens a watch or a subscription. */
  static CallTrace beginFeed(Cluster cluster, String path) {
    String[] segments = path.split("/", 5);
    Optional<String> keyspace =
        segments[2].equals("keyspaces")
            ? Optional.of(segments[3])
            : Call.SERVICES.map(Call.Place::keyspace);
    return begin(cluster, "GET " + subject(path), keyspace);
  }

  private static CallTrace begin(Cluster cluster, String operation, Optional<String> keyspace) {
    // Each attempt replaces the first node by its own.
    Map<String, Object> attributes = new HashMap<>(cluster.addressOf(0));
    attributes.put("db.system.name", "folkmoot");
    attributes.put("db.operation.name", operation);
    keyspace.ifPresent(known -> attributes.put("db.namespace", known));
    Tracing tracing = cluster.tracing();
    return new CallTrace(
        tracing.presentContext(), tracing.beginCall("folkmoot " + operation, attributes));
  }

  /** Runs the call. Its callbacks, and the calls that they make, have the caller's context. */
  CompletableFuture<Response> run(Call call, Function<Call, CompletableFuture<Response>> runner) {
    boolean needsAll = span.isSampled() || CONTINUED.contains(operation(call));
    CompletableFuture<Response> running = runner.apply(call.in(span, needsAll));
    CompletableFuture<Response> result = new CompletableFuture<>();
    running.whenComplete((response, failure) -> {
      end(failure);
      caller.execute(() -> {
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
  boolean fitsInBundle(Bundle.Item item) {
    return item.verb() == Bundle.Verb.COMMAND
        ? span.context().map(context -> context.headers().size() == 1).orElse(true)
        : !span.isSampled();
  }

  /** Ends the span. The failure is null after a success. A caller that cancels has not failed. */
  void end(Throwable failure) {
    Throwable cause = failure == null ? null : Calls.cause(failure);
    if (cause instanceof FolkmootException known) {
      if (known.status() > 0) span.set("db.response.status_code", Integer.toString(known.status()));
      if (REJECTIONS.contains(known.code())) span.set("folkmoot.rejected", "true");
      else if (!known.code().equals("cancelled")) span.fail(known.code());
    } else if (cause != null && !(cause instanceof CancellationException)) {
      span.fail(cause.getClass().getName());
    }
    span.end();
  }

  private static String operation(Call call) {
    return call.method() + " " + subject(call.path());
  }

  /** Returns the word of a path that says what it is about. Names and keys are left out. */
  private static String subject(String path) {
    String[] segments = path.split("\\?", 2)[0].split("/", 6);
    if (segments.length < 3 || !segments[1].equals("v1")) return segments[1];
    return segments.length > 4 && segments[2].equals("keyspaces") ? segments[4] : segments[2];
  }
}
