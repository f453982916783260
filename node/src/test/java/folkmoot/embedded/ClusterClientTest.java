package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.Change;
import folkmoot.client.FolkmootClient;
import folkmoot.client.HeldLock;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Txn;
import folkmoot.client.Versioned;
import folkmoot.node.FreePorts;
import folkmoot.node.KeyspaceSplit;
import folkmoot.node.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A remote client uses three embedded nodes, while each of them fails once. */
@Tag("slow")
@Tag("long")
class ClusterClientTest {
  @TempDir private Path folder;

  private final int[] ports = IntStream.generate(FreePorts::next).limit(6).toArray();
  private final List<EmbeddedNode> nodes = new ArrayList<>();

  private EmbeddedNode start(int node) {
    String[] peers =
        IntStream.range(0, 3)
            .mapToObj(peer -> "127.0.0.1:" + ports[peer] + "/" + ports[3 + peer])
            .toArray(String[]::new);
    return Nodes.builder(folder.resolve("n" + node), "folkmoot.placement.balance-after = off")
        .nodeId("n" + node)
        .ports(ports[node], ports[3 + node])
        .peers(peers)
        .start();
  }

  private FolkmootClient startAll() {

    for (int node = 0; node < 3; node++) nodes.add(start(node));
    nodes.forEach(node -> within(node.ready()));
    return FolkmootClient.builder(Nodes.url(ports[0]), Nodes.url(ports[1]), Nodes.url(ports[2]))
        .timeout(PATIENCE)
        .build();
  }

  @AfterEach
  void stop() {
    nodes.forEach(EmbeddedNode::close);
  }

  @Test
  void writesWatchesAndLocksOutliveEachNode() throws InterruptedException {
    try (FolkmootClient client = startAll()) {
      goesToTheLeaderOfEachPartition(client);
      noCallFailsInASplit(client);
      quietWatchesOutliveASplit(client);
      KeyspaceClient keys = client.keyspace("default");
      HeldLock lock = within(client.lock("lock", "ann", Duration.ofMinutes(1))).orElseThrow();
      Collector<Change<Long>> watch = new Collector<>(keys.watch("count", Long.class));
      watch.next(any -> true);
      AtomicBoolean isOver = new AtomicBoolean();
      AtomicLong acknowledged = new AtomicLong();
      List<CompletableFuture<Void>> writers =
          IntStream.range(0, 8).mapToObj(writer -> count(keys, acknowledged, isOver)).toList();
      for (int node = 0; node < 3; node++) {
        // The node hands nothing over, and answers nothing.
        nodes.get(node).system().terminate();
        within(nodes.get(node).ended().exceptionally(failure -> null));
        long before = acknowledged.get();
        Poll.until(writers::toString, () -> acknowledged.get() > before + 50);
        nodes.set(node, start(node));
        within(nodes.get(node).ready());
      }
      isOver.set(true);
      writers.forEach(Nodes::within);

      assertThat(within(keys.get("count", Long.class)).orElseThrow().value())
          .isEqualTo(acknowledged.get());
      for (long sum = 1; sum <= acknowledged.get(); sum++)
        assertThat(watch.next(ClientContract::isChange).value()).isEqualTo(sum);
      assertThat(lock.isHeld()).isTrue();
    }
  }

  @Test
  void aSubscriptionOfStreamsEndsAtANodeWithoutAMajority() {
    try (FolkmootClient client = startAll()) {
      within(client.createKeyspace("events", Map.of("content", "streams")));
      within(nodes.get(0).client().keyspace("events").stream("a").version());
    }
    CompletableFuture<String> told =
        CompletableFuture.supplyAsync(() ->
            Nodes.send(nodes.get(0), "GET", "/v1/keyspaces/events/streams/subscribe", "").body());
    nodes.subList(1, 3).forEach(node -> node.system().terminate());
    assertThat(within(told)).endsWith("{\"reason\":\"unavailable\"}\n\n");
  }

  private static CompletableFuture<Void> count(
      KeyspaceClient keys, AtomicLong acknowledged, AtomicBoolean isOver) {
    return CompletableFuture.runAsync(
        () -> {
          while (!isOver.get()) {
            keys.increment("count", 1).join();
            acknowledged.incrementAndGet();
          }
        },
        task -> new Thread(task).start());
  }

  private void goesToTheLeaderOfEachPartition(FolkmootClient client) {
    within(
        client.createKeyspace(
            "parts", Map.of("partitions", 6, "replicas", 1, "partitionBy", "tag")));
    KeyspaceClient parts = client.keyspace("parts");
    Runnable round =
        () ->
            IntStream.range(0, 60)
                .mapToObj(tag -> parts.put("ж{" + tag + "}", 1))
                .toList()
                .forEach(Nodes::within);
    round.run();
    assertThat(forwarded()).isPositive();
    Poll.until(
        "nothing is forwarded",
        () -> {
          double before = forwarded();
          round.run();
          return forwarded() == before;
        });
    within(client.call("DELETE", "/v1/keyspaces/parts", null));
  }

  private static void noCallFailsInASplit(FolkmootClient client) {
    within(client.createKeyspace("busy", Map.of()));
    KeyspaceClient keys = client.keyspace("busy");
    AtomicBoolean isOver = new AtomicBoolean();
    AtomicLong rounds = new AtomicLong();
    CompletableFuture<Void> calls =
        CompletableFuture.runAsync(
            () -> {
              while (!isOver.get()) useAllKeys(keys, rounds.incrementAndGet());
            },
            task -> new Thread(task).start());
    for (int partitions : List.of(2, 4)) {
      KeyspaceSplit.begin(client, "busy", partitions).await();
      long before = rounds.get();
      Poll.until("further calls", () -> calls.isDone() || rounds.get() > before + 2);
    }
    isOver.set(true);
    within(calls);
    within(client.call("DELETE", "/v1/keyspaces/busy", null));
  }

  private static void useAllKeys(KeyspaceClient keys, long round) {
    List<String> names = IntStream.range(0, 30).mapToObj(number -> "k" + number).toList();
    assertThat(names.stream().map(key -> keys.increment(key, 1)).toList())
        .map(Nodes::within)
        .containsOnly(2 * round - 1);
    within(
        keys.transact(
            Txn.when()
                .then(names.stream().map(key -> Txn.increment(key, 1)).toArray(Txn.Step[]::new))));
    assertThat(Collector.all(keys.scan("k", Long.class)))
        .hasSameSizeAs(names)
        .map(Versioned::value)
        .containsOnly(2 * round);
  }

  /** Only other keys have changed since their last ids. Two of their nodes have no copy. */
  private void quietWatchesOutliveASplit(FolkmootClient client) throws InterruptedException {
    within(client.createKeyspace("quiet", Map.of("replicas", 1)));
    KeyspaceClient keys = client.keyspace("quiet");
    List<Collector<Change<Long>>> watches =
        nodes.stream()
            .map(node -> new Collector<>(node.client().keyspace("quiet").watch("rare", Long.class)))
            .toList();
    for (Collector<Change<Long>> watch : watches) watch.next(any -> true);
    within(keys.put("other", 1));
    KeyspaceSplit.begin(client, "quiet", 2).await();
    within(keys.put("rare", 2));
    for (Collector<Change<Long>> watch : watches) {
      assertThat(watch.next(ClientContract::isChange).value()).isEqualTo(2);
      watch.close();
    }
    within(client.call("DELETE", "/v1/keyspaces/quiet", null));
  }

  private double forwarded() {
    return nodes.stream()
        .mapToDouble(node -> Nodes.metric(node, "folkmoot_forwarder_requests_total", "out"))
        .sum();
  }
}
