package folkmoot.client;

import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.TlsHandshake;
import folkmoot.client.transport.Transport;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.net.ssl.SSLException;

/**
 * Holds the requests to a node back until a probe has shown that TLS works with it. The transports
 * do not tell whether an attempt that ran out of time was still in its handshake, so a wrong
 * certificate would leave the outcome of a write unknown.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The callbacks complete other futures.
final class HandshakeFirst implements Transport {
  private final Transport transport;
  private final IntFunction<CompletableFuture<Response>> probe;
  private final String trusted;
  private final List<Node> nodes;

  /**
   * Wraps a transport.
   *
   * @param probe sends a request without an effect to a node, and ends it in time
   * @param trusted names the CAs in a message
   */
  HandshakeFirst(
      Transport transport,
      List<URI> urls,
      IntFunction<CompletableFuture<Response>> probe,
      String trusted) {
    this.transport = transport;
    this.probe = probe;
    this.trusted = trusted;
    this.nodes = IntStream.range(0, urls.size()).mapToObj(n -> new Node(n, urls.get(n))).toList();
  }

  @Override
  public int nodes() {
    return transport.nodes();
  }

  @Override
  public List<URI> urls() {
    return transport.urls();
  }

  @Override
  public Bundling bundling() {
    return transport.bundling();
  }

  @Override
  public CompletableFuture<Response> send(int node, Request request) {
    return nodes.get(node).send(() -> transport.send(node, request));
  }

  @Override
  public CompletableFuture<Response> send(
      int node, Bundle.Attempt attempt, Consumer<Bundle.Results> onResults) {
    return nodes.get(node).send(() -> transport.send(node, attempt, onResults));
  }

  @Override
  public CompletableFuture<Feed> open(int node, Request request) {
    return nodes.get(node).send(() -> transport.open(node, request));
  }

  @Override
  public void close() {
    transport.close();
  }

  private static Optional<SSLException> ofTls(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause())
      if (cause instanceof SSLException found) return Optional.of(found);
    return Optional.empty();
  }

  private final class Node {
    private final int number;
    private final URI url;
    private final List<Held<?>> held = new ArrayList<>();
    private volatile boolean works;

    /** It is null unless the last probe that reached the node has failed in TLS. */
    private volatile NotSent refusal;

    Node(int number, URI url) {
      this.number = number;
      this.url = url;
      this.works = !url.getScheme().equals("https");
    }

    <T> CompletableFuture<T> send(Supplier<CompletableFuture<T>> request) {
      if (works) {
        CompletableFuture<T> sent = request.get();
        sent.whenComplete((answer, failure) -> {
          if (failure != null && ofTls(failure).isPresent()) works = false;
        });
        return sent;
      }
      Held<T> waiting = new Held<>(request);
      boolean isFirst;
      synchronized (this) {
        isFirst = held.isEmpty();
        held.add(waiting);
      }
      if (isFirst) probe.apply(number).whenComplete((answer, failure) -> onProbe(failure));
      return waiting;
    }

    private void onProbe(Throwable failure) {
      ofTls(failure).ifPresent(this::onRefusal);
      if (failure == null) refusal = null;
      works = failure == null;
      List<Held<?>> due;
      synchronized (this) {
        due = List.copyOf(held);
        held.clear();
      }
      for (Held<?> each : due)
        if (failure == null) each.release();
        else each.completeExceptionally(failure);
    }

    private void onRefusal(SSLException failure) {
      String text = "TLS with " + url + " has failed: " + TlsHandshake.reason(failure, trusted);
      if (refusal == null) Log.warn(text);
      refusal = new NotSent(text, failure);
    }

    /** The answer to a request that waits for the probe. */
    private final class Held<T> extends CompletableFuture<T> {
      private final Supplier<CompletableFuture<T>> request;
      private boolean hasLeft;
      private boolean isGivenUp;

      Held(Supplier<CompletableFuture<T>> request) {
        this.request = request;
      }

      private synchronized boolean leave() {
        hasLeft = !isGivenUp;
        return hasLeft;
      }

      /** Returns true if the request will never leave, also for the second of two failures. */
      private synchronized boolean giveUp() {
        isGivenUp = true;
        return !hasLeft;
      }

      void release() {
        if (isDone() || !leave()) return;
        CompletableFuture<T> sent = request.get();
        sent.whenComplete((answer, failure) -> {
          if (failure != null) completeExceptionally(failure);
          else if (!complete(answer) && answer instanceof Feed unread) unread.close();
        });
        whenComplete((answer, failure) -> {
          if (failure != null) sent.completeExceptionally(failure);
        });
      }

      @Override
      public boolean completeExceptionally(Throwable failure) {
        if (!giveUp()) return super.completeExceptionally(failure);
        NotSent known = refusal;
        if (known == null && failure instanceof NotSent other) known = other;
        return super.completeExceptionally(
            known != null
                ? known
                : new NotSent("cannot connect to " + url + ": " + failure, failure));
      }
    }
  }
}
