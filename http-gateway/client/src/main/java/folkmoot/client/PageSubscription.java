package folkmoot.client;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Gives a subscriber the items of pages. It reads a page only when the last is used up and more is
 * wanted.
 */
final class PageSubscription<R, T> implements Flow.Subscription {
  private final Supplier<Pages<R>> source;
  private final Function<R, T> parse;
  private final Cluster cluster;
  private final Executor caller;
  private final Callback madeIn = Callback.present();
  private final AtomicLong demand = new AtomicLong();

  /** Only the thread that raises it from 0 signals, and uses the fields below. */
  private final AtomicInteger wakeUps = new AtomicInteger();

  private final Deque<R> items = new ArrayDeque<>();
  private Flow.Subscriber<? super T> subscriber;
  private Pages<R> pages;
  private boolean isReading;
  private volatile Optional<List<R>> arrived;
  private volatile boolean hasArrived;
  private volatile Throwable failure;
  private volatile boolean isCancelled;

  PageSubscription(
      Supplier<Pages<R>> source,
      Function<R, T> parse,
      Flow.Subscriber<? super T> subscriber,
      Cluster cluster) {
    this.source = source;
    this.parse = parse;
    this.subscriber = Objects.requireNonNull(subscriber);
    this.cluster = cluster;
    this.caller = cluster.tracing().presentContext();
  }

  void start() {
    wakeUps.set(1);
    subscriber.onSubscribe(this);
    cluster.threads().callBack(madeIn, this::run);
  }

  @Override
  public void request(long more) {
    if (more <= 0)
      failure =
          new IllegalArgumentException("a request needs a positive number (rule 3.9): " + more);
    else
      demand.accumulateAndGet(more, (old, added) -> old + added < 0 ? Long.MAX_VALUE : old + added);
    wake();
  }

  @Override
  public void cancel() {
    isCancelled = true;
    wake();
  }

  private void wake() {
    if (wakeUps.getAndIncrement() == 0) cluster.threads().callBack(madeIn, this::run);
  }

  private void run() {
    caller.execute(this::signal);
  }

  private void signal() {
    for (int seen = wakeUps.get(); seen != 0; seen = wakeUps.addAndGet(-seen)) {
      try {
        while (subscriber != null && step()) {}
      } catch (RuntimeException | Error failed) {
        Flow.Subscriber<? super T> last = end();
        if (last != null) tell(last, failed);
      }
    }
  }

  /** Returns false if there is nothing to do for now. */
  private boolean step() {
    if (isCancelled) {
      end();
    } else if (failure != null) {
      tell(end(), failure);
    } else if (hasArrived) {
      hasArrived = false;
      isReading = false;
      if (arrived.isPresent()) items.addAll(arrived.get());
      else end().onComplete();
    } else if (demand.get() > 0 && !items.isEmpty()) {
      demand.decrementAndGet();
      subscriber.onNext(parse.apply(items.remove()));
    } else if (items.isEmpty()
        && !isReading
        && (demand.get() > 0 || (pages != null && pages.isAtEnd()))) {
      read();
    } else {
      return false;
    }
    return true;
  }

  @SuppressWarnings("FutureReturnValueIgnored")
  private void read() {
    isReading = true;
    if (pages == null) pages = source.get();
    pages
        .next()
        .whenComplete((page, failed) -> {
          arrived = page;
          if (failed == null) hasArrived = true;
          else failure = Calls.cause(failed);
          if (wakeUps.getAndIncrement() == 0)
            cluster.callBack(madeIn, pages.pageBytes(), this::run);
        });
  }

  private Flow.Subscriber<? super T> end() {
    Flow.Subscriber<? super T> last = subscriber;
    subscriber = null;
    items.clear();
    if (pages != null) pages.close();
    return last;
  }

  private static void tell(Flow.Subscriber<?> subscriber, Throwable failure) {
    try {
      subscriber.onError(failure);
    } catch (RuntimeException | Error broken) {
      Thread.currentThread()
          .getUncaughtExceptionHandler()
          .uncaughtException(Thread.currentThread(), broken);
    }
  }
}
