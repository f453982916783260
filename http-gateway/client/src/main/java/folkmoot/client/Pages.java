package folkmoot.client;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Gives items a page at a time. Only one call may be open. */
interface Pages<R> {
  /** Returns the next items, which may be none, or nothing after the last page. */
  CompletableFuture<Optional<List<R>>> next();

  /** Returns true if it is known that there is no further page. */
  default boolean isAtEnd() {
    return false;
  }

  default void close() {}
}
