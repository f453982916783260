package folkmoot.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.client.Range;
import folkmoot.client.SortKey;
import folkmoot.client.VersionedPage;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.testkit.EntityCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@Tag("long")
class BoxOfficeTest {
  record Show(String city, int day) {}

  private static final EntityType<Show, Show, Void> TYPE =
      EntityType.of(
              "show",
              Show.class,
              Show.class,
              Void.class,
              new Show("", 0),
              (context, old, show) -> {
                context.emit(show);
                return Effect.<Show, Void>persist(show, null);
              })
          .events(Duration.ofDays(30));

  private static final EntityType<Show, Show, Void> SORTED =
      TYPE.sortedIndex("by-date", show -> SortKey.of(show.city(), show.day()));

  private static void fill(EntityCluster cluster) {
    for (int day = -3; day < 9; day++)
      cluster.await(cluster.entity(TYPE, "s" + day).ask(new Show("Oslo", day)));
  }

  private static List<Integer> days(VersionedPage<Show> page) {
    return page.items().stream().map(item -> item.value().day()).toList();
  }

  @ParameterizedTest
  @CsvSource({"raft, 3, 3", "pbft, 4, 1"})
  void aCursorSurvivesAFailover(String strategy, int nodes, int partitions) {
    try (EntityCluster cluster =
        EntityCluster.of(nodes).strategy(strategy).partitions(partitions).types(SORTED).start()) {
      fill(cluster);
      Range latestFirst =
          Range.prefix(SortKey.of("Oslo")).endingBefore(SortKey.of("Oslo", 5)).reverse();
      VersionedPage<Show> first =
          cluster.await(cluster.findPage(SORTED, "by-date", latestFirst, 5, null));
      assertThat(days(first)).containsExactly(4, 3, 2, 1, 0);
      cluster.crash(cluster.hostOf(cluster.entity(TYPE, "s0")));
      String cursor = first.cursor().orElseThrow();
      VersionedPage<Show> second =
          cluster.await(cluster.findPage(SORTED, "by-date", latestFirst, 5, cursor));
      assertThat(days(second)).containsExactly(-1, -2, -3);
      assertThat(second.cursor()).isEmpty();
      assertThat(days(cluster.await(cluster.entitiesPage(SORTED, Range.from("s7"), 5, null))))
          .containsExactly(7, 8);
      assertThatThrownBy(() ->
              cluster.await(cluster.findPage(SORTED, "by-date", latestFirst.reverse(), 5, cursor)))
          .hasMessageContaining("descending");
      assertThatThrownBy(
              () -> cluster.await(cluster.findPage(SORTED, "by-date", latestFirst, 0, null)))
          .hasMessageContaining("limit");
      cluster.verify();
    }
  }

  @Test
  void anIndexCanBecomeSortedAndIsRestored() {
    var plain = TYPE.index("by-date", Show::city);
    var sorted = SORTED.version(2);
    try (EntityCluster cluster = EntityCluster.of(3).partitions(2).types(plain).start()) {
      fill(cluster);
      assertThatThrownBy(
              () -> cluster.await(cluster.findPage(plain, "by-date", Range.prefix(""), 5, null)))
          .hasMessageContaining("sortedIndex");
      for (String node : cluster.nodes()) {
        cluster.upgrade(node, sorted);
        cluster.run(Duration.ofSeconds(3));
      }
      assertThat(
              days(cluster.await(cluster.findPage(sorted, "by-date", Range.prefix(""), 3, null))))
          .containsExactly(-3, -2, -1);
      cluster.backup();
      cluster.await(cluster.entity(sorted, "s-3").ask(new Show("Oslo", 99)));
      cluster.restore();
      assertThat(
              days(
                  cluster.await(
                      cluster.findPage(sorted, "by-date", Range.prefix("").reverse(), 2, null))))
          .containsExactly(8, 7);
      cluster.verify();
    }
  }

  @Test
  void findWorksWhileOneNodeHasAMigration() {
    var first =
        EntityType.of(
                "show",
                Show.class,
                Show.class,
                Void.class,
                new Show("", 0),
                (context, old, show) -> Effect.<Show, Void>persist(show, null))
            .index("city", Show::city);
    var second = first.migrateTo(2, (version, state) -> state);
    try (EntityCluster cluster = EntityCluster.of(3).types(first).start()) {
      fill(cluster);
      cluster.upgrade(cluster.nodes().get(0), second);
      cluster.run(Duration.ofSeconds(5));
      assertThat(cluster.await(cluster.find(second, "city", "Oslo"))).hasSize(12);
    }
  }

  @Test
  void theEventsBeforeABadOneGetThrough() {
    try (EntityCluster cluster = EntityCluster.of(1).types(TYPE).start()) {
      fill(cluster);
      List<Integer> days = new ArrayList<>();
      cluster.consume(
          TYPE,
          "report",
          events -> {
            List<Integer> some = events.stream().map(event -> event.as(Show.class).day()).toList();
            if (some.contains(2)) throw new IllegalStateException("refused");
            days.addAll(some);
          });
      cluster.run(Duration.ofSeconds(30));
      assertThat(days).containsExactly(-3, -2, -1, 0, 1);
    }
  }
}
