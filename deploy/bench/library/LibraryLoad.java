import static java.nio.charset.StandardCharsets.US_ASCII;

import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Loads Folkmoot through its Java client, with the answers of JraftLoad. */
@SuppressWarnings({"DefaultPackage", "FutureReturnValueIgnored"})
public final class LibraryLoad {
  private static final String PACED = "paced-put";
  private static final int VALUES = 500;
  private static final int STEP_MICROS = 10;
  private static final int LONGEST_MICROS = 10_000_000;

  private final FolkmootClient client;
  private final KeyspaceClient store;
  private final String[] keys;
  private final String[] values = new String[VALUES];
  private final AtomicIntegerArray latencies = new AtomicIntegerArray(LONGEST_MICROS / STEP_MICROS);
  private final LongAdder failed = new LongAdder();

  private LibraryLoad(FolkmootClient client, String keyspace, int keyCount, int bytes) {
    this.client = client;
    store = client.keyspace(keyspace);
    keys = IntStream.range(0, keyCount).mapToObj(key -> String.format(Locale.ROOT, "k%08d", key)).toArray(String[]::new);
    byte[] random = new byte[bytes];
    for (int value = 0; value < VALUES; value++) {
      ThreadLocalRandom.current().nextBytes(random);
      values[value] = Base64.getEncoder().encodeToString(random).substring(0, bytes - 2);
    }
  }

  /** Takes the URLs of the nodes, the leader first: a plain request goes to that one. */
  public static void main(String[] urls) throws InterruptedException {
    try (FolkmootClient client = FolkmootClient.builder(urls).build()) {
      for (Scanner orders = new Scanner(System.in, US_ASCII); orders.hasNext(); ) {
        String verb = orders.next();
        LibraryLoad load = new LibraryLoad(client, orders.next(), orders.nextInt(), orders.nextInt());
        System.out.println("BENCH " + load.run(verb, orders.nextInt(), orders.nextInt()));
      }
    }
  }

  /** Keeps so many calls open. A paced load instead begins so many a second, without waiting for answers. */
  private String run(String verb, int requests, int seconds) throws InterruptedException {
    boolean isPaced = verb.equals(PACED);
    int calls = isPaced ? requests * seconds : requests;
    CountDownLatch done = new CountDownLatch(calls);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    for (int request = 0; request < calls; request++) {
      if (isPaced) sleepUntil(end - TimeUnit.SECONDS.toNanos(calls - request) / requests);
      ask(verb, end, done);
    }
    if (!done.await(seconds + 60L, TimeUnit.SECONDS)) throw new IllegalStateException("a call got no answer");
    return IntStream.range(0, latencies.length()).filter(step -> latencies.get(step) > 0)
        .mapToObj(step -> "[" + step * STEP_MICROS + "," + latencies.get(step) + "]")
        .collect(Collectors.joining(",", "{\"failed\":" + failed + ",\"micros\":[", "]}"));
  }

  private static void sleepUntil(long nanos) {
    while (nanos - System.nanoTime() > 0) LockSupport.parkNanos(nanos - System.nanoTime());
  }

  private void ask(String verb, long end, CountDownLatch done) {
    ThreadLocalRandom chance = ThreadLocalRandom.current();
    String key = keys[chance.nextInt(keys.length)];
    String value = values[chance.nextInt(VALUES)];
    long begun = System.nanoTime();
    // The client never joins the requests of `call`.
    CompletableFuture<?> answer = switch (verb) {
      case "put", PACED -> store.put(key, value);
      case "get" -> store.get(key, String.class).thenApply(Optional::orElseThrow);
      case "plain-put" -> client.call("PUT", "/v1/keyspaces/default/keys/" + key, '"' + value + '"');
      default -> client.call("GET", "/v1/keyspaces/default/keys/" + key, "");
    };
    answer.whenComplete((result, failure) -> {
      long now = System.nanoTime();
      if (now - end >= 0) {
        done.countDown();
        return;
      }
      if (failure != null) failed.increment();
      latencies.incrementAndGet((int) (Math.min((now - begun) / 1000, LONGEST_MICROS - 1) / STEP_MICROS));
      if (verb.equals(PACED)) done.countDown();
      else ask(verb, end, done);
    });
  }
}
