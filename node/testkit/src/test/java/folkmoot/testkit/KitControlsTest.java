package folkmoot.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.client.Publishers;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The kit's own part in backups, consumers and pins. */
@Tag("slow")
@Tag("long")
class KitControlsTest {
  record Add(int amount) {}

  private static final EntityType<Add, Integer, Integer> SUM =
      EntityType.of("sum", Add.class, Integer.class, Integer.class, 0, KitControlsTest::add)
          .expect("zero")
          .events(Duration.ofDays(1));

  private static Effect<Integer, Integer> add(EntityContext<Add> context, Integer sum, Add add) {
    if (add.amount() == 0) return Effect.reject("zero", "Nothing to add");
    context.emit(add);
    context.send(SUM, "other", new Add(0));
    return Effect.persist(sum + add.amount(), sum + add.amount());
  }

  @ParameterizedTest
  @CsvSource({"raft,3,2", "pbft,4,1"})
  void aRestoreTakesStatesReceiptsEventsAndTheJudgeBack(
      String strategy, int nodes, int partitions) {
    try (var cluster =
        EntityCluster.of(nodes).strategy(strategy).partitions(partitions).types(SUM).start()) {
      var sum = cluster.entity(SUM, "a");
      cluster.await(sum.ask(new Add(1), "first"));
      cluster.backup();
      cluster.await(sum.ask(new Add(2)));
      List<Integer> read = new ArrayList<>();
      cluster.consume(
          SUM, "report", batch -> batch.forEach(event -> read.add(event.as(Add.class).amount())));
      cluster.verify();
      cluster.crash("node-1");
      cluster.restorePaused();

      assertThat(cluster.await(sum.ask(new Add(1), "first"))).isEqualTo(1);
      assertThat(cluster.await(sum.ask(new Add(4)))).isEqualTo(5);
      cluster.skip(Duration.ofHours(1));
      assertThat(cluster.rejected()).hasSizeLessThan(2);
      cluster.verify();
      assertThat(cluster.rejected())
          .hasSize(2)
          .allMatch(line -> line.startsWith("Add of sum|other: ") && line.contains("zero"));
      assertThat(read).containsExactly(1, 2, 1, 4);
      assertThat(cluster.await(Publishers.list(sum.events(1))))
          .extracting(EntityEvent::number)
          .containsExactly(2L);
    }
  }

  @Test
  void aWatchAndAFailingConsumerGoOn() {
    try (var cluster = EntityCluster.of(1).types(SUM).start()) {
      var sum = cluster.entity(SUM, "a");
      List<Integer> states = new ArrayList<>();
      List<String> read = new ArrayList<>();
      cluster.watch(SUM, "a", change -> states.add(change.value()));
      cluster.consume(
          SUM,
          "report",
          batch -> {
            read.add(batch.get(0).name());
            if (read.size() == 1) throw new IllegalStateException("not now");
          });
      cluster.backup();
      cluster.restore();
      cluster.setState(sum, 1, "7");
      cluster.verify();
      assertThat(states).containsExactly(7);
      cluster.erase(sum);
      cluster.skip(Duration.ofMinutes(11));
      assertThat(read).containsExactly("set", "set", "erased");
      assertThat(cluster.await(sum.ask(new Add(1)))).isEqualTo(1);
      assertThat(cluster.events(SUM))
          .extracting(EntityEvent::name)
          .containsExactly("erased", "Add");
      cluster.verify();
    }
  }

  @Test
  void badInputNamesItsCause() {
    try (var cluster = EntityCluster.of(1).types(SUM).start()) {
      assertThatThrownBy(cluster::restore).hasMessageContaining("no backup");
      assertThatThrownBy(() -> cluster.pin(SUM, 2)).hasMessageContaining("version 2 of sum");
      assertThatThrownBy(() -> cluster.pin(SUM, 1, 1)).hasMessageContaining("0 to 0");
      assertThatThrownBy(() -> cluster.consume(SUM, "a/b", batch -> {}))
          .hasMessageContaining("1 to 64");
      cluster.pin(SUM, 1);
      cluster.unpin(SUM);
    }
  }
}
