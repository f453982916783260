package folkmoot.client.transport;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sends requests to nodes, which it numbers from 0. It neither repeats nor times them: a caller
 * gives a request up by completing its future. Futures complete on threads that must not block.
 */
public interface Transport {
  /** No node has seen the request. */
  final class NotSent extends IOException {
    private static final long serialVersionUID = 1;

    public NotSent(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** A response whose body is read a part at a time. */
  interface Feed {
    int status();

    /** Their names may have any case. */
    Map<String, String> headers();

    /** Returns the next part, or nothing at the end. Only one call may be open. */
    CompletableFuture<Optional<byte[]>> next();

    void close();
  }

  int nodes();

  CompletableFuture<Response> send(int node, Request request);

  CompletableFuture<Feed> open(int node, Request request);

  void close();
}
