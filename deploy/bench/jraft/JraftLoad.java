import static java.nio.charset.StandardCharsets.US_ASCII;

import com.alipay.sofa.jraft.rhea.client.DefaultRheaKVStore;
import com.alipay.sofa.jraft.rhea.client.RheaKVStore;
import com.alipay.sofa.jraft.rhea.options.RegionRouteTableOptions;
import com.alipay.sofa.jraft.rhea.options.RheaKVStoreOptions;
import com.alipay.sofa.jraft.rhea.util.Constants;
import java.util.List;
import java.util.Locale;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Puts or gets random keys of RheaKV, with a fixed number of open requests. It runs as long as its
 * cluster, so that it is warmed up with it. Each line of the input is an order, and gets one line
 * of JSON: {@code leader}, {@code fill KEYS BYTES}, or {@code put|get KEYS BYTES REQUESTS SECONDS}.
 */
public final class JraftLoad {
  private static final int VALUES = 500;
  private static final int STEP_MICROS = 10;
  private static final int LONGEST_MICROS = 10_000_000;

  private final RheaKVStore store;
  private final byte[][] keys;
  private final byte[][] values;
  private final AtomicIntegerArray latencies = new AtomicIntegerArray(LONGEST_MICROS / STEP_MICROS);
  private final LongAdder failed = new LongAdder();

  private JraftLoad(RheaKVStore store, int keyCount, int bytes) {
    this.store = store;
    keys = new byte[keyCount][];
    for (int key = 0; key < keyCount; key++)
      keys[key] = String.format(Locale.ROOT, "k%08d", key).getBytes(US_ASCII);
    values = new byte[VALUES][bytes];
    for (byte[] value : values) ThreadLocalRandom.current().nextBytes(value);
  }

  /** Arguments: the addresses of all nodes, and whether the client joins requests into batches. */
  public static void main(String[] arguments) {
    try {
      RheaKVStore store = connect(arguments[0], Boolean.parseBoolean(arguments[1]));
      for (Scanner orders = new Scanner(System.in, US_ASCII); orders.hasNext(); )
        System.out.println("BENCH " + execute(store, orders));
      System.exit(0);
    } catch (Throwable failure) {
      // The threads of the client would keep the process alive.
      failure.printStackTrace();
      System.exit(1);
    }
  }

  private static RheaKVStore connect(String addresses, boolean batches) {
    RegionRouteTableOptions route = new RegionRouteTableOptions();
    route.setRegionId(Constants.DEFAULT_REGION_ID);
    RheaKVStoreOptions options = JraftNode.options(addresses);
    options.getPlacementDriverOptions().setRegionRouteTableOptionsList(List.of(route));
    options.getBatchingOptions().setAllowBatching(batches);
    RheaKVStore store = new DefaultRheaKVStore();
    JraftNode.require(store.init(options), "the client did not start");
    return store;
  }

  private static String execute(RheaKVStore store, Scanner order) throws InterruptedException {
    String verb = order.next();
    if (verb.equals("leader"))
      return String.valueOf(
          store
              .getPlacementDriverClient()
              .getLeader(Constants.DEFAULT_REGION_ID, true, 60_000)
              .getPort());
    JraftLoad load = new JraftLoad(store, order.nextInt(), order.nextInt());
    return verb.equals("fill")
        ? load.fill()
        : load.run(verb.equals("put"), order.nextInt(), order.nextInt());
  }

  private String fill() {
    for (int first = 0; first < keys.length; first += VALUES)
      IntStream.range(first, Math.min(first + VALUES, keys.length))
          .mapToObj(key -> store.put(keys[key], values[key % VALUES]))
          .toList()
          .forEach(put -> JraftNode.require(put.join(), "a put was refused"));
    return String.valueOf(keys.length);
  }

  private String run(boolean puts, int requests, int seconds) throws InterruptedException {
    CountDownLatch done = new CountDownLatch(requests);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    for (int request = 0; request < requests; request++) ask(puts, end, done);
    JraftNode.require(done.await(seconds + 60, TimeUnit.SECONDS), "a request got no answer");
    return IntStream.range(0, latencies.length())
        .filter(step -> latencies.get(step) > 0)
        .mapToObj(step -> "[" + step * STEP_MICROS + "," + latencies.get(step) + "]")
        .collect(Collectors.joining(",", "{\"failed\":" + failed + ",\"micros\":[", "]}"));
  }

  /** Each answer starts the next request. As in wrk, answers after the end do not count. */
  private void ask(boolean puts, long end, CountDownLatch done) {
    ThreadLocalRandom chance = ThreadLocalRandom.current();
    byte[] key = keys[chance.nextInt(keys.length)];
    long begun = System.nanoTime();
    CompletableFuture<?> answer =
        puts ? store.put(key, values[chance.nextInt(VALUES)]) : store.get(key, true);
    answer.whenComplete(
        (result, failure) -> {
          long now = System.nanoTime();
          if (now - end >= 0) {
            done.countDown();
            return;
          }
          if (result == null || Boolean.FALSE.equals(result)) failed.increment();
          long micros = Math.min((now - begun) / 1000, LONGEST_MICROS - 1);
          latencies.incrementAndGet((int) (micros / STEP_MICROS));
          ask(puts, end, done);
        });
  }
}
