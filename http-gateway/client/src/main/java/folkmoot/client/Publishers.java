package folkmoot.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/** Reads a {@link Flow.Publisher} without a subscriber of your own. */
public final class Publishers {
  private Publishers() {}

  /** Collects all items in memory. Use it for a list that ends, never for a watch. */
  @SuppressWarnings("FutureReturnValueIgnored") // The callback only passes a cancellation on.
  public static <T> CompletableFuture<List<T>> list(Flow.Publisher<T> publisher) {
    List<T> items = new ArrayList<>();
    CompletableFuture<Void> reading = forEach(publisher, items::add);
    CompletableFuture<List<T>> all = reading.thenApply(end -> Collections.unmodifiableList(items));
    all.whenComplete((list, failure) -> reading.cancel(false));
    return all;
  }

  /**
   * Gives each item to an action, and asks for the next one when that has returned.
   *
   * @return completes after the last item, and fails if the publisher or the action does. Cancel it
   *     to end the subscription
   */
  public static <T> CompletableFuture<Void> forEach(
      Flow.Publisher<T> publisher, Consumer<? super T> action) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    publisher.subscribe(
        new Flow.Subscriber<T>() {
          private Flow.Subscription subscription;

          @Override
          @SuppressWarnings("FutureReturnValueIgnored") // The callback cannot fail.
          public void onSubscribe(Flow.Subscription given) {
            subscription = given;
            done.whenComplete((end, failure) -> given.cancel());
            given.request(1);
          }

          @Override
          public void onNext(T item) {
            if (done.isDone()) return;
            try {
              action.accept(item);
            } catch (RuntimeException | Error failed) {
              done.completeExceptionally(failed);
              return;
            }
            subscription.request(1);
          }

          @Override
          public void onError(Throwable failure) {
            done.completeExceptionally(failure);
          }

          @Override
          public void onComplete() {
            done.complete(null);
          }
        });
    return done;
  }
}
