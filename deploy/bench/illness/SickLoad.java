import static java.nio.charset.StandardCharsets.US_ASCII;

import folkmoot.client.FolkmootClient;
import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Begins writes and reads in turn by the clock, through a Java client with its defaults. It answers
 * each line of standard input with a JSON array:
 *
 * <ul>
 *   <li>{@code begin ENGINE KEYSPACE KEYS BYTES RATE URL...} opens a client, and starts the load.
 *   <li>{@code report} waits for the calls that have begun so far, and lists the new ones.
 *   <li>{@code stop} ends the load, and reports.
 *   <li>{@code read KEY...} lists the numbers that these keys hold, and null if a read fails.
 * </ul>
 */
@SuppressWarnings({"DefaultPackage", "FutureReturnValueIgnored"})
public final class SickLoad {
  private static final int LONGEST_CALL_SECONDS = 30;

  /** A prime, so that successive writes go to all keys, and to different blocks of a table file. */
  private static final int STRIDE = 7919;

  /**
   * It rises over all loads, so that the value of an earlier one cannot stand in for a lost one.
   */
  private static final AtomicLong WRITES = new AtomicLong();

  private enum Engine {
    RAFT,
    ENTITIES,
    QUORUM,
    CRDT,
    PBFT
  }

  private final Engine engine;
  private final int keys;
  private final int bytes;
  private final FolkmootClient client;
  private final KeyspaceClient keyspace;
  private final long firstWrite = WRITES.get() + 1;
  private final Queue<CompletableFuture<String>> calls = new ConcurrentLinkedQueue<>();
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private long begun;

  private SickLoad(String[] order) {
    engine = Engine.valueOf(order[1].toUpperCase(Locale.ROOT));
    keys = Integer.parseInt(order[3]);
    bytes = Integer.parseInt(order[4]);
    client = FolkmootClient.builder(Arrays.copyOfRange(order, 6, order.length)).build();
    keyspace = client.keyspace(order[2]);
  }

  public static void main(String[] arguments) throws InterruptedException {
    SickLoad load = null;
    for (Scanner orders = new Scanner(System.in, US_ASCII); orders.hasNextLine(); ) {
      String[] order = orders.nextLine().split(" ", -1);
      if (order[0].equals("begin")) {
        if (load != null) load.client.close();
        load = new SickLoad(order);
      }
      List<String> answer =
          switch (order[0]) {
            case "begin" -> load.begin(Integer.parseInt(order[5]));
            case "report" -> load.report();
            case "stop" -> load.stop();
            case "read" -> load.readBack(Arrays.copyOfRange(order, 1, order.length));
            default -> throw new IllegalArgumentException("there is no order " + order[0]);
          };
      System.out.println("BENCH " + answer);
    }
    System.exit(0);
  }

  private List<String> begin(int rate) {
    long first = System.nanoTime();
    long period = TimeUnit.SECONDS.toNanos(1) / rate;
    clock.scheduleAtFixedRate(() -> call(first + begun * period), 0, period, TimeUnit.NANOSECONDS);
    return List.of();
  }

  /** The time of a call runs from when it was due, so a client that stalls hides nothing. */
  private void call(long due) {
    boolean writes = begun++ % 2 == 0;
    long number = writes ? WRITES.incrementAndGet() : numberToRead();
    long key = number * STRIDE % keys;
    CompletableFuture<?> answer = writes ? write(name(key), number) : read(name(key));
    calls.add(
        answer
            .orTimeout(LONGEST_CALL_SECONDS, TimeUnit.SECONDS)
            .handle(
                (result, failure) ->
                    List.of(due, System.nanoTime(), writes, key, number, '"' + code(failure) + '"')
                        .toString()));
  }

  /** All keys of Raft exist beforehand. The other engines have only those that this load wrote. */
  private long numberToRead() {
    ThreadLocalRandom chance = ThreadLocalRandom.current();
    return engine == Engine.RAFT
        ? chance.nextInt(keys)
        : chance.nextLong(firstWrite, WRITES.get() + 1);
  }

  private static String name(long key) {
    return String.format(Locale.ROOT, "k%08d", key);
  }

  private CompletableFuture<?> write(String key, long number) {
    return switch (engine) {
      case ENTITIES -> keyspace.entity(FolkmootCounters.TYPE, key).ask(new FolkmootCounters.Add(0));
      case CRDT -> keyspace.counter(key).increment(1);
      case RAFT, QUORUM, PBFT -> keyspace.put(key, value(number));
    };
  }

  private CompletableFuture<Long> read(String key) {
    return switch (engine) {
      case ENTITIES ->
          keyspace.entity(FolkmootCounters.TYPE, key).state().thenApply(state -> state.orElse(0L));
      case CRDT -> keyspace.counter(key).get();
      case RAFT, QUORUM, PBFT ->
          keyspace
              .get(key, String.class)
              .thenApply(found -> found.map(stored -> numberIn(stored.value())).orElse(0L));
    };
  }

  private String value(long number) {
    byte[] random = new byte[bytes];
    ThreadLocalRandom.current().nextBytes(random);
    return (number + " " + Base64.getEncoder().encodeToString(random)).substring(0, bytes);
  }

  /** The values from before the first load have no number. */
  private static long numberIn(String value) {
    int end = value.indexOf(' ');
    return end < 0 ? 0 : Long.parseLong(value, 0, end, 10);
  }

  private static String code(Throwable failure) {
    if (failure == null) return "";
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof FolkmootException refusal ? refusal.code() : cause.getClass().getName();
  }

  private List<String> report() {
    List<String> ended = new ArrayList<>();
    for (int left = calls.size(); left > 0; left--) ended.add(calls.remove().join());
    return ended;
  }

  private List<String> stop() throws InterruptedException {
    clock.shutdown();
    if (!clock.awaitTermination(LONGEST_CALL_SECONDS, TimeUnit.SECONDS))
      throw new IllegalStateException("the client has blocked its caller");
    return report();
  }

  private List<String> readBack(String[] wanted) {
    List<CompletableFuture<String>> reads =
        Arrays.stream(wanted)
            .map(key -> read(name(Long.parseLong(key))))
            .map(read -> read.handle((number, failure) -> String.valueOf(number)))
            .toList();
    return reads.stream().map(CompletableFuture::join).toList();
  }
}
