package folkmoot.client;

import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reads a body line by line. A line that lacks its end is dropped with the connection. */
@SuppressWarnings("FutureReturnValueIgnored") // A callback completes another future.
final class LineBuffer {
  /** No answer of a node comes near it. */
  private static final int MAX_LINE_BYTES = 64 << 20;

  private ByteArrayOutputStream begun = new ByteArrayOutputStream();

  /** Reads the body of a refusal. */
  static CompletableFuture<Response> whole(Transport.Feed feed) {
    return whole(feed, new ByteArrayOutputStream());
  }

  private static CompletableFuture<Response> whole(
      Transport.Feed feed, ByteArrayOutputStream body) {
    return feed.next()
        .thenCompose(part -> {
          part.ifPresent(body::writeBytes);
          if (part.isPresent() && body.size() < 1 << 16) return whole(feed, body);
          feed.close();
          return CompletableFuture.completedFuture(
              new Response(feed.status(), feed.headers(), body.toString(StandardCharsets.UTF_8)));
        });
  }

  /** Returns at least one line, or none at the end of the body. */
  CompletableFuture<List<String>> next(Transport.Feed feed) {
    CompletableFuture<List<String>> lines = new CompletableFuture<>();
    read(feed, lines);
    return lines;
  }

  /** It loops over the parts that are there already, which must not deepen the stack. */
  private void read(Transport.Feed feed, CompletableFuture<List<String>> lines) {
    while (!lines.isDone()) {
      CompletableFuture<?> taken =
          feed.next()
              .handle((part, failure) ->
                  failure == null ? take(part, lines) : lines.completeExceptionally(failure));
      if (!taken.isDone()) {
        taken.thenRun(() -> read(feed, lines));
        return;
      }
    }
  }

  private boolean take(Optional<byte[]> part, CompletableFuture<List<String>> result) {
    if (part.isEmpty()) return result.complete(List.of());
    byte[] bytes = part.get();
    List<String> lines = new ArrayList<>();
    int begin = 0;
    for (int at = 0; at < bytes.length; at++) {
      if (bytes[at] != '\n') continue;
      if (begun.size() == 0) {
        lines.add(new String(bytes, begin, at - begin, StandardCharsets.UTF_8));
      } else {
        begun.write(bytes, begin, at - begin);
        lines.add(begun.toString(StandardCharsets.UTF_8));
        begun = new ByteArrayOutputStream();
      }
      begin = at + 1;
    }
    begun.write(bytes, begin, bytes.length - begin);
    if (begun.size() > MAX_LINE_BYTES)
      return result.completeExceptionally(new IOException("a line has no end"));
    return !lines.isEmpty() && result.complete(lines);
  }
}
