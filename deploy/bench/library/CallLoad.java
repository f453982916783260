import java.util.Base64;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One run of calls with random keys and values, through any client. It has the answers of
 * JraftLoad.
 */
@SuppressWarnings({"DefaultPackage", "FutureReturnValueIgnored"})
final class CallLoad {
  static final String PACED = "paced-put";
  private static final int VALUES = 500;
  private static final int STEP_MICROS = 10;
  private static final int LONGEST_MICROS = 10_000_000;

  private final BiFunction<String, String, CompletableFuture<?>> call;
  private final boolean isPaced;
  private final String[] keys;
  private final String[] values = new String[VALUES];
  private final AtomicIntegerArray latencies = new AtomicIntegerArray(LONGEST_MICROS / STEP_MICROS);
  private final LongAdder failed = new LongAdder();
  private final AtomicLong lastSuccess = new AtomicLong();
  private final AtomicLong longestPause = new AtomicLong();

  /** The call takes a key and a value. */
  CallLoad(
      String verb,
      int keyCount,
      int length,
      BiFunction<String, String, CompletableFuture<?>> call) {
    this.call = call;
    isPaced = verb.equals(PACED);
    keys =
        IntStream.range(0, keyCount)
            .mapToObj(key -> String.format(Locale.ROOT, "k%08d", key))
            .toArray(String[]::new);
    byte[] random = new byte[length];
    for (int value = 0; value < VALUES; value++) {
      ThreadLocalRandom.current().nextBytes(random);
      values[value] = Base64.getEncoder().encodeToString(random).substring(0, length);
    }
  }

  /**
   * Keeps so many calls open. A paced load instead begins so many a second, and counts from when
   * each was due.
   */
  String run(int requests, int seconds) throws InterruptedException {
    int calls = isPaced ? requests * seconds : requests;
    CountDownLatch done = new CountDownLatch(calls);
    lastSuccess.set(System.nanoTime());
    long end = lastSuccess.get() + TimeUnit.SECONDS.toNanos(seconds);
    for (int request = 0; request < calls; request++) {
      long due =
          isPaced ? end - TimeUnit.SECONDS.toNanos(calls - request) / requests : System.nanoTime();
      while (due - System.nanoTime() > 0) LockSupport.parkNanos(due - System.nanoTime());
      ask(due, end, done);
    }
    if (!done.await(seconds + 60L, TimeUnit.SECONDS))
      throw new IllegalStateException("a call got no answer");
    longestPause.accumulateAndGet(System.nanoTime() - lastSuccess.get(), Math::max);
    String head =
        String.format(
            Locale.ROOT,
            "{\"failed\":%s,\"pause_micros\":%d,\"micros\":[",
            failed,
            longestPause.get() / 1000);
    return IntStream.range(0, latencies.length())
        .filter(step -> latencies.get(step) > 0)
        .mapToObj(step -> "[" + step * STEP_MICROS + "," + latencies.get(step) + "]")
        .collect(Collectors.joining(",", head, "]}"));
  }

  /** As in wrk, an answer after the end does not count, unless the load is paced. */
  private void ask(long due, long end, CountDownLatch done) {
    ThreadLocalRandom chance = ThreadLocalRandom.current();
    call.apply(keys[chance.nextInt(keys.length)], values[chance.nextInt(VALUES)])
        .whenComplete(
            (result, failure) -> {
              long now = System.nanoTime();
              if (failure == null)
                longestPause.accumulateAndGet(now - lastSuccess.getAndSet(now), Math::max);
              boolean goesOn = !isPaced && now - end < 0;
              if (isPaced || goesOn) {
                if (failure != null) failed.increment();
                latencies.incrementAndGet(
                    (int) (Math.min((now - due) / 1000, LONGEST_MICROS - 1) / STEP_MICROS));
              }
              if (goesOn) ask(now, end, done);
              else done.countDown();
            });
  }
}
