package folkmoot.embedded;

import static folkmoot.node.Poll.PATIENCE;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Subscribes to a publisher, and asks for one item at a time. */
public final class Collector<T> implements Flow.Subscriber<T>, AutoCloseable {
  private final BlockingQueue<T> items = new LinkedBlockingQueue<>();
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private Flow.Subscription subscription;

  private final CompletableFuture<?> resumed;

  Collector(Flow.Publisher<T> publisher) {
    this(publisher, CompletableFuture.completedFuture(null));
  }

  /** Creates one that pauses after its first item. */
  Collector(Flow.Publisher<T> publisher, CompletableFuture<?> resumed) {
    this.resumed = resumed;
    publisher.subscribe(this);
  }

  public static <T> List<T> all(Flow.Publisher<T> publisher) {
    return new Collector<>(publisher).rest();
  }

  /** Waits for the end, and returns the items that were not taken. */
  List<T> rest() {
    ended().join();
    return new ArrayList<>(items);
  }

  CompletableFuture<Void> ended() {
    return end.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  /** Returns the next item that is wanted. */
  T next(Predicate<T> isWanted) throws InterruptedException {
    for (long deadline = System.nanoTime() + PATIENCE.toNanos(); ; ) {
      T item = items.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (item == null) throw new AssertionError("no item has come: " + end);
      if (isWanted.test(item)) return item;
    }
  }

  @Override
  public void onSubscribe(Flow.Subscription given) {
    subscription = given;
    given.request(1);
  }

  @Override
  public void onNext(T item) {
    items.add(item);
    var _ = resumed.thenRun(() -> subscription.request(1));
  }

  @Override
  public void onError(Throwable failure) {
    end.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    end.complete(null);
  }

  @Override
  public void close() {
    subscription.cancel();
  }
}
