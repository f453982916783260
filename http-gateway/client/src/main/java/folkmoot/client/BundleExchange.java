package folkmoot.client;

import folkmoot.client.transport.AnswerCheck;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.CallTraces;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.RetryRule;
import folkmoot.client.transport.Transport;
import folkmoot.client.transport.TypeVersions;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Sends one attempt of a bundle over HTTP, and passes on the frames of its answer as they come. */
@SuppressWarnings("FutureReturnValueIgnored") // A callback completes another future.
final class BundleExchange {
  private final Consumer<Bundle.Results> onResults;
  private final CompletableFuture<Response> result = new CompletableFuture<>();
  private ByteBuffer unread = ByteBuffer.allocate(0);

  BundleExchange(Consumer<Bundle.Results> onResults) {
    this.onResults = onResults;
  }

  CompletableFuture<Response> send(Transport transport, int node, Bundle.Attempt attempt) {
    CompletableFuture<Transport.Feed> opened = transport.open(node, request(attempt));
    result.whenComplete((response, failure) -> {
      if (failure != null && !opened.cancel(false)) opened.thenAccept(Transport.Feed::close);
    });
    opened.whenComplete((feed, failure) -> {
      if (failure != null) result.completeExceptionally(failure);
      else if (feed.status() == 200 && AnswerCheck.isOfNode(feed.headers())) read(feed);
      else LineBuffer.whole(feed).whenComplete(this::end);
    });
    return result;
  }

  private static Request request(Bundle.Attempt attempt) {
    Bundle bundle = attempt.bundle();
    String route = "/v1/keyspaces/" + Text.escaped(bundle.keyspace()) + "/bundles/";
    String path =
        Text.withParameter(route + bundle.kind().label(), "timeout", attempt.timeoutMillis());
    if (!attempt.done().isEmpty())
      path =
          Text.withParameter(path, "done", HexFormat.of().formatHex(attempt.done().toByteArray()));
    Map<String, String> headers = new HashMap<>();
    if (!attempt.key().isEmpty()) headers.put(RetryRule.KEY_HEADER, attempt.key());
    if (attempt.ageMillis() > 0)
      headers.put(RetryRule.AGE_HEADER, Long.toString(attempt.ageMillis()));
    if (attempt.stamp() > 0) headers.put(CallStamps.HEADER, Long.toString(attempt.stamp()));
    if (!attempt.traces().isEmpty())
      headers.put(CallTraces.HEADER, CallTraces.write(attempt.traces()));
    if (!attempt.typeVersions().isEmpty()) headers.put(TypeVersions.HEADER, attempt.typeVersions());
    return Request.binary(path, headers, BundleCodec.write(bundle.items()));
  }

  private void end(Response response, Throwable failure) {
    if (failure == null) result.complete(response);
    else result.completeExceptionally(failure);
  }

  /** It loops over the parts that are there already, which must not deepen the stack. */
  private void read(Transport.Feed feed) {
    while (!result.isDone()) {
      CompletableFuture<?> taken =
          feed.next()
              .thenAccept(part -> take(feed, part))
              .exceptionally(failure -> {
                result.completeExceptionally(failure);
                return null;
              });
      if (!taken.isDone()) {
        taken.thenRun(() -> read(feed));
        return;
      }
    }
  }

  private void take(Transport.Feed feed, Optional<byte[]> part) {
    if (part.isEmpty()) {
      result.complete(new Response(feed.status(), feed.headers(), ""));
      return;
    }
    append(part.get());
    try {
      for (Optional<Bundle.Results> frame = BundleCodec.readFrame(unread);
          frame.isPresent();
          frame = BundleCodec.readFrame(unread)) onResults.accept(frame.get());
    } catch (IllegalArgumentException malformed) {
      throw FolkmootException.invalidAnswer(
          200, "The answer is not what a node gives: " + malformed.getMessage());
    }
  }

  private void append(byte[] more) {
    if (!unread.hasRemaining()) {
      unread = ByteBuffer.wrap(more);
      return;
    }
    if (unread.capacity() - unread.limit() < more.length)
      unread = ByteBuffer.allocate(2 * (unread.remaining() + more.length)).put(unread).flip();
    int end = unread.limit();
    unread.limit(end + more.length).put(end, more);
  }
}
