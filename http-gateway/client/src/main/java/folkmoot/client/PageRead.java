package folkmoot.client;

import folkmoot.client.transport.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Reads one {@link VersionedPage}. A node may answer with fewer items than it was asked for, so
 * this goes on until the page is full or the list ends.
 *
 * @param first makes the call without a limit and a cursor
 * @param items takes the items out of an answer
 */
@SuppressWarnings("FutureReturnValueIgnored") // Each callback goes on or completes the result.
record PageRead(
    Calls calls, Supplier<Call> first, int limit, Function<Fields, List<Fields>> items) {
  private record Found(List<Fields> items, String cursor) {}

  /** Begins at a cursor, or at the start if that is null or empty. */
  <T> CompletableFuture<VersionedPage<T>> read(
      String cursor, Function<Fields, Versioned<T>> parse, UnaryOperator<String> marked) {
    CompletableFuture<Found> result = new CompletableFuture<>();
    goOn(new ArrayList<>(), cursor == null ? "" : cursor, result);
    return calls.toUser(
        result,
        found ->
            new VersionedPage<>(
                found.items().stream().map(parse).toList(),
                Optional.of(found.cursor()).filter(next -> !next.isEmpty()).map(marked)));
  }

  private void goOn(List<Fields> found, String cursor, CompletableFuture<Found> result) {
    CompletableFuture<Response> running =
        calls.run(() -> {
          Call call = first.get().withParameter("limit", limit - found.size());
          return cursor.isEmpty() ? call : call.withParameter("cursor", Text.escaped(cursor));
        });
    Calls.cancelling(running, result);
    running
        .thenAccept(response -> {
          if (!response.isOk()) throw FolkmootException.of(response);
          Fields page = Fields.of(response.body());
          found.addAll(items.apply(page));
          String next = page.text("cursor");
          if (next.isEmpty() || found.size() >= limit) result.complete(new Found(found, next));
          else if (!result.isDone()) goOn(found, next, result);
        })
        .whenComplete((done, failure) -> {
          if (failure != null) result.completeExceptionally(failure);
        });
  }
}
