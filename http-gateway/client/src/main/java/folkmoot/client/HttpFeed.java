package folkmoot.client;

import folkmoot.client.transport.Transport;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/** Reads the body of a response only as far as it is asked to. */
final class HttpFeed implements Transport.Feed, HttpResponse.BodySubscriber<Void> {
  private final int status;
  private final Map<String, String> headers;
  private final CompletableFuture<Transport.Feed> opened;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile Flow.Subscription subscription;
  private volatile CompletableFuture<Optional<byte[]>> part = new CompletableFuture<>();

  HttpFeed(int status, Map<String, String> headers, CompletableFuture<Transport.Feed> opened) {
    this.status = status;
    this.headers = headers;
    this.opened = opened;
  }

  @Override
  public int status() {
    return status;
  }

  @Override
  public Map<String, String> headers() {
    return headers;
  }

  @Override
  public CompletableFuture<Optional<byte[]>> next() {
    CompletableFuture<Optional<byte[]>> next = new CompletableFuture<>();
    part = next;
    if (ended.isDone()) tellEnd();
    else subscription.request(1);
    return next;
  }

  @Override
  public void close() {
    if (ended.isDone()) return;
    onError(new IOException("the response is given up"));
    subscription.cancel();
  }

  @Override
  public void onSubscribe(Flow.Subscription given) {
    subscription = given;
    if (!opened.complete(this)) close();
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    byte[] bytes = new byte[buffers.stream().mapToInt(ByteBuffer::remaining).sum()];
    buffers.forEach(ByteBuffer.wrap(bytes)::put);
    part.complete(Optional.of(bytes));
  }

  @Override
  public void onError(Throwable failure) {
    ended.completeExceptionally(failure);
    tellEnd();
  }

  @Override
  public void onComplete() {
    ended.complete(null);
    tellEnd();
  }

  @SuppressWarnings("FutureReturnValueIgnored")
  private void tellEnd() {
    CompletableFuture<Optional<byte[]>> last = part;
    ended.whenComplete((done, failure) -> {
      if (failure == null) last.complete(Optional.empty());
      else last.completeExceptionally(failure);
    });
  }

  @Override
  public CompletionStage<Void> getBody() {
    return ended;
  }
}
