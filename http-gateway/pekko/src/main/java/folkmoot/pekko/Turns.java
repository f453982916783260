package folkmoot.pekko;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Runs the operations of each persistence id one after the other. */
final class Turns {
  private final Map<String, CompletableFuture<Void>> last = new ConcurrentHashMap<>();

  /** Begins an operation when the earlier ones have ended, with success or not. */
  <T> CompletableFuture<T> take(String id, Supplier<CompletableFuture<T>> operation) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    CompletableFuture<Void> before = last.put(id, ended);
    return (before == null ? CompletableFuture.<Void>completedFuture(null) : before)
        .thenCompose(free -> operation.get())
        .whenComplete((result, failure) -> {
          last.remove(id, ended);
          ended.complete(null);
        });
  }
}
