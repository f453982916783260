import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.node.RunningNode;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;

/**
 * Runs real nodes and their Java client in one JVM, so that all share warm code. Each node has a
 * thread group, by which its CPU time is known. It answers each order on standard input with a list
 * on standard error, since the nodes log to standard output.
 */
@SuppressWarnings({"DefaultPackage", "FutureReturnValueIgnored"})
public final class Herd {
  private final List<RunningNode> nodes = new CopyOnWriteArrayList<>();
  private final List<ThreadGroup> groups = new ArrayList<>();
  private final Map<Thread, Long> cpuNanos = new HashMap<>();
  private final LongAdder done = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private FolkmootClient client;
  private CountDownLatch openCalls = new CountDownLatch(0);
  private volatile boolean isLoading;

  private Herd() {}

  public static void main(String[] none) {
    Herd herd = new Herd();
    try (Scanner orders = new Scanner(System.in, StandardCharsets.US_ASCII)) {
      while (orders.hasNext()) {
        switch (orders.next()) {
          case "start" -> herd.start(orders.next());
          case "load" -> herd.load(orders.next(), orders.nextInt(), orders.nextInt());
          case "rest" -> herd.rest();
          case "stop" -> herd.stop();
          default -> {}
        }
        System.err.println("BENCH " + herd.lap());
      }
    } catch (Exception failure) {
      System.err.println("the order has failed: " + failure);
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  private void start(String peers) throws Exception {
    List<Future<?>> starts = new ArrayList<>();
    List<String> urls = new ArrayList<>();
    for (String peer : peers.split(",", -1)) {
      String[] address = peer.split("[:/]", -1);
      ThreadGroup group = new ThreadGroup("node-" + (groups.size() + 1));
      Map<String, String> own =
          Map.of(
              "node-id",
              group.getName(),
              "host",
              address[0],
              "http-port",
              address[1],
              "remote-port",
              address[2],
              "peers",
              peers,
              "data-dir",
              "data/" + group.getName());
      Config config = ConfigFactory.load(ConfigFactory.parseMap(own).atKey("folkmoot"));
      groups.add(group);
      urls.add("http://" + address[0] + ":" + address[1]);
      starts.add(begin(group, () -> nodes.add(RunningNode.start(config))));
    }
    for (Future<?> start : starts) start.get();
    client = FolkmootClient.builder(urls.toArray(String[]::new)).build();
  }

  private void stop() throws Exception {
    rest();
    client.close();
    List<Future<?>> stops = new ArrayList<>();
    for (RunningNode node : nodes)
      stops.add(
          begin(
              null,
              () -> {
                node.stop();
                return node;
              }));
    for (Future<?> stop : stops) stop.get();
    nodes.clear();
    groups.clear();
    cpuNanos.clear();
    // Otherwise the stopped nodes would be collected in a long pause of the next ones.
    System.gc();
  }

  private static Future<?> begin(ThreadGroup group, Callable<?> work) {
    FutureTask<?> task = new FutureTask<>(work);
    new Thread(group, task).start();
    return task;
  }

  /** Keeps so many calls open until {@link #rest}: commands in "counters", and puts elsewhere. */
  private void load(String name, int calls, int keys) {
    KeyspaceClient keyspace = client.keyspace(name);
    IntFunction<CompletionStage<?>> call =
        name.equals("counters")
            ? key ->
                keyspace.entity(FolkmootCounters.TYPE, "k" + key).ask(new FolkmootCounters.Add(0))
            : key -> keyspace.put("k" + key, randomValue());
    isLoading = true;
    openCalls = new CountDownLatch(calls);
    for (int chain = 0; chain < calls; chain++) next(call, keys);
  }

  /** Returns 256 characters. */
  private static String randomValue() {
    byte[] random = new byte[192];
    ThreadLocalRandom.current().nextBytes(random);
    return Base64.getEncoder().encodeToString(random);
  }

  private void next(IntFunction<CompletionStage<?>> call, int keys) {
    call.apply(ThreadLocalRandom.current().nextInt(keys))
        .whenComplete(
            (reply, failure) -> {
              (failure == null ? done : failed).increment();
              if (!isLoading) openCalls.countDown();
              else if (failure == null) next(call, keys);
              else CompletableFuture.runAsync(() -> next(call, keys));
            });
  }

  private void rest() throws InterruptedException {
    isLoading = false;
    openCalls.await();
  }

  /**
   * Returns the clock, and since the last order the done and failed calls and each node's CPU time.
   */
  private List<Long> lap() {
    List<Long> figures =
        new ArrayList<>(List.of(System.nanoTime(), done.sumThenReset(), failed.sumThenReset()));
    for (ThreadGroup group : groups) {
      Thread[] threads = new Thread[2 * group.activeCount()];
      figures.add(
          Arrays.stream(threads, 0, group.enumerate(threads)).mapToLong(this::lapNanos).sum());
    }
    return figures;
  }

  private long lapNanos(Thread thread) {
    long before = cpuNanos.getOrDefault(thread, 0L);
    long now = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId());
    // A thread that has just ended has the time -1.
    return cpuNanos.merge(thread, Math.max(0, now), Math::max) - before;
  }
}
