package folkmoot.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/** Reads a publisher to its end, unless its future is cancelled. */
@SuppressWarnings("FutureReturnValueIgnored")
record Drain(CompletableFuture<Void> end) implements Flow.Subscriber<Object> {
  static CompletableFuture<Void> of(Flow.Publisher<?> publisher) {
    Drain drain = new Drain(new CompletableFuture<>());
    publisher.subscribe(drain);
    return drain.end();
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    end.whenComplete((done, failure) -> subscription.cancel());
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(Object item) {}

  @Override
  public void onError(Throwable failure) {
    end.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    end.complete(null);
  }
}
