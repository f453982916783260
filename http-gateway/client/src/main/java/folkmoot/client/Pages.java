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

  /** Returns the size of the last page, if a page can be much larger than one item. */
  default int pageBytes() {
    return 0;
  }

  default void close() {}
}
