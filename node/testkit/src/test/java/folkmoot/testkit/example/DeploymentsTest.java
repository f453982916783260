package folkmoot.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import folkmoot.client.FolkmootException;
import folkmoot.client.Versioned;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.testkit.EntityCluster;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Through any series of deployments, states and indexes agree with a model, or are refused. */
@Tag("slow")
class DeploymentsTest {
  private static final int SEEDS = Integer.getInteger("folkmoot.deployments", 6);
  private static final List<String> INDEXES = List.of("a", "b");
  private static final Duration SETTLE = Duration.ofSeconds(12);

  record Add(long amount) {}

  /** The reply tells which code has run. */
  record Added(int version, long sum) {}

  private static EntityType<Add, Long, Added> plain(int version) {
    return EntityType.of(
        "sum",
        Add.class,
        Long.class,
        Added.class,
        0L,
        (context, sum, add) ->
            Effect.persist(sum + add.amount(), new Added(version, sum + add.amount())));
  }

  private static String rest(long sum) {
    return Long.toString(sum % 3);
  }

  private static JsonNode cents(int stored, JsonNode euros) {
    return new LongNode(euros.asLong() * 100);
  }

  private static void deploy(EntityCluster cluster, EntityType<?, ?, ?> type) {
    for (String node : cluster.nodes()) cluster.upgrade(node, type);
    cluster.run(SETTLE);
  }

  @Test
  @SuppressWarnings("deprecation") // Released programs call migrate.
  void removingTheLastIndexDoesNotRunASingleMigrationAgain() {
    var second = plain(2).version(2).migrate(DeploymentsTest::cents);
    var third = plain(3).version(2).migrate(DeploymentsTest::cents).version(3);
    try (EntityCluster cluster = EntityCluster.of(1).types(plain(1)).start()) {
      cluster.await(cluster.entity(plain(1), "ann").ask(new Add(5)));
      deploy(cluster, second.index("a", DeploymentsTest::rest));
      assertThat(cluster.await(cluster.entity(second, "ann").ask(new Add(0))).sum()).isEqualTo(500);

      deploy(cluster, third);

      assertThat(cluster.await(cluster.entity(third, "ann").state())).contains(500L);
      assertThat(cluster.await(cluster.entity(third, "ann").ask(new Add(0))).sum()).isEqualTo(500);
    }
  }

  @Test
  void anIndexFollowsAMigrationAndItsRollback() {
    var first = plain(1).index("sum", Object::toString);
    var second = plain(2).index("sum", Object::toString).migrateTo(2, DeploymentsTest::cents);
    try (EntityCluster cluster = EntityCluster.of(1).types(first).start()) {
      cluster.await(cluster.entity(first, "ann").ask(new Add(5)));
      cluster.run(SETTLE);

      deploy(cluster, second);
      assertThat(cluster.await(cluster.find(second, "sum", "500"))).hasSize(1);
      assertThat(cluster.await(cluster.find(second, "sum", "5"))).isEmpty();

      deploy(cluster, first);
      assertThat(cluster.await(cluster.find(first, "sum", "5"))).hasSize(1);
    }
  }

  @Test
  void olderCodeServesAgainWhenNoNodeHasTheNewIndex() {
    var second = plain(2).version(2).index("sum", Object::toString);
    try (EntityCluster cluster = EntityCluster.of(3).types(plain(1)).start()) {
      var ann = cluster.entity(plain(1), "ann");
      cluster.await(ann.ask(new Add(5)));
      deploy(cluster, second);

      deploy(cluster, plain(1));
      assertThat(cluster.await(ann.ask(new Add(1))).sum()).isEqualTo(6);

      deploy(cluster, second);
      assertThat(cluster.await(cluster.find(second, "sum", "6"))).hasSize(1);
    }
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, SEEDS);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRandomSeriesAgreesWithTheModel(long seed) {
    Series series = new Series(new Random(seed * 7919));
    try (EntityCluster cluster =
        EntityCluster.of(3).seed(seed).partitions(2).types(series.type(1)).start()) {
      series.run(cluster);
    }
  }

  private static final class Series {
    private static final int VERSIONS = 5;

    private record Stored(int version, long sum) {}

    private final Random random;
    private final Set<Integer> migrating = new TreeSet<>();
    private final Map<Integer, List<String>> indexes = new TreeMap<>();
    private final Map<String, Stored> model = new TreeMap<>();
    private final Map<String, Integer> deployed = new TreeMap<>();

    Series(Random random) {
      this.random = random;
      for (int version = 1; version <= VERSIONS; version++) {
        if (version > 1 && random.nextBoolean()) migrating.add(version);
        indexes.put(version, INDEXES.stream().filter(name -> random.nextInt(3) > 0).toList());
      }
    }

    EntityType<Add, Long, Added> type(int version) {
      var type = plain(version).version(version);
      for (int step : migrating)
        if (step <= version)
          type = type.migrateTo(step, (stored, sum) -> new LongNode(2 * sum.asLong() + 1));
      for (String name : indexes.get(version)) type = type.index(name, DeploymentsTest::rest);
      return type;
    }

    private long sumFor(int version, String id) {
      Stored stored = model.get(id);
      if (stored == null) return 0;
      long sum = stored.sum();
      for (int step : migrating) if (stored.version() < step && step <= version) sum = 2 * sum + 1;
      return sum;
    }

    void run(EntityCluster cluster) {
      cluster.nodes().forEach(node -> deployed.put(node, 1));
      for (int round = 0; round < 6; round++) add(cluster);
      int version = 1;
      for (int deployment = 0; deployment < 5; deployment++) {
        boolean goesBack = version == VERSIONS || (version > 1 && random.nextInt(3) == 0);
        version += goesBack ? -1 : 1;
        boolean takesCommands = random.nextBoolean();
        for (String node : cluster.nodes()) {
          deployed.put(node, version);
          cluster.upgrade(node, type(version));
          cluster.run(Duration.ofMillis(random.nextInt(6000)));
          if (takesCommands) add(cluster);
          judge(cluster, false);
        }
        cluster.run(SETTLE);
        judge(cluster, true);
      }
    }

    private int newest() {
      return Collections.max(deployed.values());
    }

    private void add(EntityCluster cluster) {
      String id = "e" + random.nextInt(8);
      // Newer code has written it, and it waits for that.
      if (model.containsKey(id) && model.get(id).version() > newest()) return;
      long amount = random.nextInt(10);
      Added added = cluster.await(cluster.entity(type(newest()), id).ask(new Add(amount)));
      assertThat(added.sum()).as(id).isEqualTo(sumFor(added.version(), id) + amount);
      model.put(id, new Stored(added.version(), added.sum()));
    }

    private void judge(EntityCluster cluster, boolean isSettled) {
      int version = newest();
      var type = type(version);
      Set<String> readable = new TreeSet<>(model.keySet());
      readable.removeIf(id -> model.get(id).version() > version);
      for (String id : readable)
        assertThat(cluster.await(cluster.entity(type, id).state()))
            .as("%s for version %d", id, version)
            .contains(sumFor(version, id));
      if (readable.size() < model.size()) return;
      for (String index : indexes.get(version)) {
        String value = Integer.toString(random.nextInt(3));
        if (!isSettled && random.nextBoolean()) continue;
        try {
          assertThat(cluster.await(cluster.find(type, index, value)))
              .extracting(Versioned::key)
              .as("%s=%s for version %d", index, value, version)
              .isEqualTo(
                  readable.stream().filter(id -> rest(sumFor(version, id)).equals(value)).toList());
        } catch (FolkmootException refused) {
          assertThat(refused.code()).isEqualTo("index_building");
          assertThat(isSettled).as("a refusal after the deployment").isFalse();
        }
      }
    }
  }
}
