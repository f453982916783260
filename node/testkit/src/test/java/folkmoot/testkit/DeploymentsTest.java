package folkmoot.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import folkmoot.client.FolkmootException;
import folkmoot.client.Versioned;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.node.simulation.SimulatedBackup;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Through any series of deployments, states and indexes agree with a model, or are refused. */
@Tag("slow")
@Tag("long")
class DeploymentsTest {
  private static final int SEEDS = Integer.getInteger("folkmoot.deployments", 6);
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

  private static JsonNode cents(int stored, JsonNode euros) {
    return new LongNode(euros.asLong() * 100);
  }

  private static void deploy(EntityCluster cluster, EntityType<?, ?, ?> type) {
    for (String node : cluster.nodes()) cluster.upgrade(node, type);
    cluster.run(SETTLE);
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
  void aRollbackOverTwoVersionsLeavesNoValuesOfTheNewestInTheIndex() {
    var first = plain(1).index("sum", Object::toString);
    var second = first.version(2);
    try (EntityCluster cluster = EntityCluster.of(1).types(second).start()) {
      cluster.await(cluster.entity(second, "ann").ask(new Add(5)));
      deploy(cluster, second.migrateTo(3, DeploymentsTest::cents));
      deploy(cluster, first);
      assertThat(cluster.await(cluster.find(second, "sum", "500"))).isEmpty();
      deploy(cluster, second);
      assertThat(cluster.await(cluster.find(second, "sum", "5"))).hasSize(1);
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

  @Test
  void findIsRefusedToAClientThatReadsTheStatesOtherwiseThanTheIndex() {
    var first = plain(1).index("sum", Object::toString);
    var second = first.migrateTo(2, DeploymentsTest::cents);
    try (EntityCluster cluster = EntityCluster.of(1).types(first).start()) {
      cluster.await(cluster.entity(first, "ann").ask(new Add(5)));
      assertThatThrownBy(() -> cluster.await(cluster.find(second, "sum", "500")))
          .hasMessageContaining("a migration lies between");
      deploy(cluster, second);
      assertThatThrownBy(() -> cluster.await(cluster.find(first, "sum", "5")))
          .hasMessageContaining("a migration lies between");
      assertThat(cluster.await(cluster.find(second.version(3), "sum", "500"))).hasSize(1);
    }
  }

  @Test
  void anIndexFollowsItsFunctionThroughANewVersion() {
    var second = plain(2).version(2).index("sum", sum -> "#" + sum);
    try (EntityCluster cluster =
        EntityCluster.of(1).types(plain(1).index("sum", Object::toString)).start()) {
      cluster.await(cluster.entity(plain(1), "ann").ask(new Add(5)));
      cluster.run(SETTLE);
      deploy(cluster, second);
      assertThat(cluster.await(cluster.find(second, "sum", "#5"))).hasSize(1);
    }
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, SEEDS);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRandomSeriesAgreesWithTheModel(long seed) {
    try (Series series = new Series(seed)) {
      series.run();
    }
  }

  /** Draws the versions of a type, deploys them, and keeps a plain model of its entities. */
  private static final class Series implements AutoCloseable {
    private static final int VERSIONS = 5;
    private static final int DEPLOYMENTS = 5;

    private record Stored(int version, long sum) {}

    private record Backup(SimulatedBackup records, Map<String, Stored> model) {}

    private final Random random;

    private final Set<Integer> migrating = new TreeSet<>();

    /** An index has the rest of the sum by the number that is its name. */
    private final Map<Integer, List<String>> indexes = new TreeMap<>();

    private final Map<String, Integer> deployed = new TreeMap<>();
    private Map<String, Stored> model = new TreeMap<>();
    private EntityCluster cluster;
    private int commands;

    Series(long seed) {
      random = new Random(seed * 7919);
      for (int version = 1; version <= VERSIONS; version++) {
        if (version > 1 && random.nextBoolean()) migrating.add(version);
        indexes.put(version, Stream.of("2", "3").filter(name -> random.nextBoolean()).toList());
      }
      start(1);
    }

    private void start(int version) {
      cluster =
          EntityCluster.of(3).seed(random.nextInt()).partitions(2).types(type(version)).start();
      cluster.nodes().forEach(node -> deployed.put(node, version));
    }

    private static String rest(String index, long sum) {
      return Long.toString(sum % Integer.parseInt(index));
    }

    private static long migrated(long sum) {
      return 2 * sum + 1;
    }

    private EntityType<Add, Long, Added> type(int version) {
      BiFunction<Integer, JsonNode, JsonNode> step =
          (stored, sum) -> new LongNode(migrated(sum.asLong()));
      var type = plain(version);
      for (int target : migrating) if (target <= version) type = type.migrateTo(target, step);
      for (String name : indexes.get(version)) type = type.index(name, sum -> rest(name, sum));
      return type.version(version);
    }

    private long sumFor(int version, String id) {
      Stored stored = model.get(id);
      if (stored == null) return 0;
      long sum = stored.sum();
      for (int step : migrating)
        if (stored.version() < step && step <= version) sum = migrated(sum);
      return sum;
    }

    void run() {
      cluster.run(SETTLE);
      for (int round = 0; round < 6; round++) add();
      int restoresAfter = 1 + random.nextInt(DEPLOYMENTS - 2);
      Backup backup = backup();
      for (int deployment = 0; deployment < DEPLOYMENTS; deployment++) {
        int version = nextVersion();
        boolean takesCommands = random.nextBoolean();
        for (String node : cluster.nodes()) {
          deployed.put(node, version);
          cluster.upgrade(node, type(version));
          cluster.run(Duration.ofMillis(random.nextInt(6000)));
          if (takesCommands) add();
          judge(false);
          if (random.nextInt(3) == 0) backup = backup();
        }
        settle();
        if (deployment == restoresAfter) restore(backup);
      }
    }

    /** A deployment and a rollback may each skip a version. */
    private int nextVersion() {
      int version = newest();
      boolean goesBack = version == VERSIONS || (version > 1 && random.nextInt(3) == 0);
      int distance = random.nextInt(4) == 0 ? 2 : 1;
      return goesBack ? Math.max(1, version - distance) : Math.min(VERSIONS, version + distance);
    }

    /** The read makes sure that the copies have applied all that was answered. */
    private Backup backup() {
      cluster.await(cluster.entities(plain(Integer.MAX_VALUE), "none"));
      return new Backup(SimulatedBackup.of(cluster.cluster), new TreeMap<>(model));
    }

    /** The code of the new cluster may be older or newer than the backup, and may have no index. */
    private void restore(Backup backup) {
      cluster.close();
      start(1 + random.nextInt(VERSIONS));
      if (random.nextBoolean()) cluster.run(SETTLE);
      backup.records().restoreInto(cluster.cluster);
      model = new TreeMap<>(backup.model());
      judge(false);
      add();
      settle();
    }

    private void settle() {
      cluster.run(SETTLE);
      judge(true);
    }

    private int newest() {
      return Collections.max(deployed.values());
    }

    private void add() {
      String id = "e" + random.nextInt(8);
      // Newer code has written it, and it waits for that.
      if (model.containsKey(id) && model.get(id).version() > newest()) return;
      long amount = random.nextInt(10);
      Added added =
          cluster.await(cluster.entity(type(newest()), id).ask(new Add(amount), "" + ++commands));
      assertThat(added.sum()).as(id).isEqualTo(sumFor(added.version(), id) + amount);
      model.put(id, new Stored(added.version(), added.sum()));
    }

    /** Asks with the newest code at the nodes, and then with that of any version. */
    private void judge(boolean isSettled) {
      judgeStates(newest());
      int other = 1 + random.nextInt(VERSIONS);
      judgeStates(other);
      for (String index : indexes.get(newest())) {
        if (isSettled || random.nextInt(3) == 0) judgeIndex(index, newest(), isSettled);
        if (isSettled && !hasStatesAbove(newest()) && indexes.get(other).contains(index))
          judgeIndex(index, other, true);
      }
    }

    private boolean hasStatesAbove(int version) {
      return model.values().stream().anyMatch(stored -> stored.version() > version);
    }

    private boolean hasMigrationBetween(int one, int other) {
      return migrating.stream()
          .anyMatch(step -> Math.min(one, other) < step && step <= Math.max(one, other));
    }

    private void judgeStates(int client) {
      var type = type(client);
      model.forEach((id, stored) -> {
        try {
          assertThat(cluster.await(cluster.entity(type, id).state()))
              .as("%s for version %d", id, client)
              .contains(sumFor(client, id));
          assertThat(stored.version() > client && hasMigrationBetween(client, stored.version()))
              .as("version %d has read %s", client, stored)
              .isFalse();
        } catch (FolkmootException refused) {
          assertThat(refused.code()).isEqualTo("invalid_value");
          assertThat(stored.version()).as(refused.getMessage()).isGreaterThan(client);
        }
      });
    }

    private void judgeIndex(String index, int client, boolean isSettled) {
      String value = rest(index, random.nextInt(6));
      int readable = Math.max(client, newest());
      try {
        assertThat(cluster.await(cluster.find(type(client), index, value)))
            .extracting(Versioned::key)
            .as("%s=%s for version %d", index, value, client)
            .isEqualTo(
                model.keySet().stream()
                    .filter(id -> model.get(id).version() <= readable)
                    .filter(id -> rest(index, sumFor(client, id)).equals(value))
                    .toList());
      } catch (FolkmootException refused) {
        assertThat(refused.code()).isIn("index_building", "invalid_value");
        assertThat(!isSettled || hasStatesAbove(client) || hasMigrationBetween(client, newest()))
            .as("there is a reason for: %s", refused.getMessage())
            .isTrue();
      }
    }

    @Override
    public void close() {
      cluster.close();
    }
  }
}
