package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import folkmoot.client.FolkmootClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs three Folkmoot nodes and three nodes of the shop, each in a JVM of its own. */
class ShopTest {
  private static final int STORE = 3301;
  private static final int SHOP = 3311;
  private static final int REMOTING = 3321;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private final Map<String, Process> processes = new HashMap<>();
  private final Set<String> confirmed = ConcurrentHashMap.newKeySet();
  private final Map<Integer, Long> wanted = new ConcurrentHashMap<>();
  private final String[] urls =
      IntStream.range(0, 3)
          .mapToObj(node -> "http://127.0.0.1:" + (STORE + node))
          .toArray(String[]::new);
  private final FolkmootClient client =
      FolkmootClient.builder(urls).timeout(Duration.ofMinutes(2)).build();
  private volatile boolean isOver;

  @AfterEach
  void stop() {
    isOver = true;
    processes.values().forEach(process -> process.destroyForcibly().onExit().join());
    client.close();
  }

  @Test
  void nothingIsLostOrSeenTwiceWhenNodesAreKilled() throws Exception {
    for (int node = 0; node < 3; node++)
      start(
          "n" + node,
          List.of("shop.StoreNode", folder.resolve("n" + node).toString(), "" + STORE, "" + node));
    client.keyspace("default").put("ready", true).join();
    startShop(0, 0);
    await("the first projection", () -> projections(0) == 1);
    startShop(1, 0);
    // This node forms a cluster of its own, as after a split. Only the lease keeps its singleton
    // from running.
    startShop(2, 2);
    await("the second cluster", () -> log(2).contains("Acquire lease result false"));
    List<Thread> writers =
        IntStream.range(0, 16).mapToObj(writer -> new Thread(() -> buy(writer))).toList();
    writers.forEach(Thread::start);
    awaitAllWriters();

    String leader =
        client.call("GET", "/v1/keyspaces/shop", "").join().at("/groups/0/leader").asText();
    processes.get(leader).destroyForcibly().waitFor();
    awaitAllWriters();
    assertEquals(List.of(1, 0, 0), List.of(projections(0), projections(1), projections(2)));

    processes.get("shop0").destroyForcibly().waitFor();
    awaitAllWriters();
    isOver = true;
    for (Thread writer : writers) writer.join();

    List<Sales.Sale> sales = new ArrayList<>();
    Set<String> missing = new HashSet<>(confirmed);
    await(
        "all confirmed items",
        () -> {
          for (long count = client.keyspace("default").increment("sales/count", 0).join();
              sales.size() < count; ) {
            String key = String.format(Locale.ROOT, "sale/%012d", sales.size() + 1);
            Sales.Sale sale =
                client.keyspace("default").get(key, Sales.Sale.class).join().orElseThrow().value();
            sales.add(sale);
            missing.remove(sale.item());
          }
          return missing.isEmpty();
        });
    assertEquals(
        sales.size(), sales.stream().map(Sales.Sale::item).distinct().count(), "each item once");
    Map<String, Long> numbers = new HashMap<>();
    for (Sales.Sale sale : sales)
      assertEquals(numbers.merge(sale.cart(), 1L, Long::sum), sale.sequenceNr(), sale.toString());
    assertTrue(processes.get("shop1").isAlive() && processes.get("shop2").isAlive());
    assertEquals(1, projections(1) + projections(2), "one successor");
  }

  private void startShop(int node, int seed) throws IOException {
    List<String> words = new ArrayList<>();
    for (int store = 0; store < 3; store++)
      words.add("-Dfolkmoot.pekko.urls." + store + "=" + urls[store]);
    // The second cluster competes only for the projection, and not for the coordinator of the
    // carts.
    if (seed != 0) words.add("-Dpekko.cluster.sharding.coordinator-singleton.use-lease=");
    words.addAll(
        List.of(
            "-Dshop.port=" + (SHOP + node),
            "-Dpekko.remote.artery.canonical.port=" + (REMOTING + node),
            "-Dpekko.cluster.seed-nodes.0=pekko://shop@127.0.0.1:" + (REMOTING + seed),
            "-Dpekko.cluster.split-brain-resolver.stable-after=5s",
            "-Dpekko.cluster.failure-detector.acceptable-heartbeat-pause=6s",
            "-Dfolkmoot.pekko.lease.heartbeat-timeout=20s",
            "shop.Shop"));
    start("shop" + node, words);
  }

  private void start(String name, List<String> words) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path")));
    command.addAll(words);
    processes.put(
        name,
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(name + ".log").toFile())
            .start());
  }

  private String log(int shop) throws IOException {
    return Files.readString(folder.resolve("shop" + shop + ".log"));
  }

  private int projections(int shop) throws IOException {
    return (int) log(shop).lines().filter(line -> line.endsWith("The projection starts")).count();
  }

  /**
   * Adds items to one cart, through the two nodes of the first cluster in turn. It repeats none.
   */
  private void buy(int writer) {
    for (int number = 0; !isOver; number++) {
      String item = writer + "-" + number;
      try {
        HttpURLConnection call =
            (HttpURLConnection)
                URI.create(
                        "http://127.0.0.1:" + (SHOP + number % 2) + "/cart" + writer + "/" + item)
                    .toURL()
                    .openConnection();
        call.setRequestMethod("POST");
        call.setDoOutput(true);
        // In this mode the JDK sends no request a second time.
        call.setFixedLengthStreamingMode(0);
        call.getOutputStream().close();
        if (call.getResponseCode() == 204) confirmed.add(item);
      } catch (IOException down) {
        LockSupport.parkNanos(10_000_000);
      }
      // A cart that is far ahead leaves the cores to the node that takes over the other carts.
      if (bought(writer) > wanted.getOrDefault(writer, 0L) + 25)
        LockSupport.parkNanos(1_000_000_000);
    }
  }

  /** Waits until each cart has taken more items than lie between two snapshots. */
  private void awaitAllWriters() throws Exception {
    for (int writer = 0; writer < 16; writer++) wanted.put(writer, bought(writer) + 25);
    await(
        "more items in all carts",
        () -> IntStream.range(0, 16).allMatch(writer -> bought(writer) > wanted.get(writer)));
  }

  private long bought(int writer) {
    return confirmed.stream().filter(item -> item.startsWith(writer + "-")).count();
  }

  private void await(String what, Callable<Boolean> holds) throws Exception {
    for (long deadline = System.nanoTime() + Duration.ofMinutes(3).toNanos();
        !holds.call();
        LockSupport.parkNanos(50_000_000))
      assertTrue(System.nanoTime() - deadline < 0, what + " never came; the logs are in " + folder);
  }
}
