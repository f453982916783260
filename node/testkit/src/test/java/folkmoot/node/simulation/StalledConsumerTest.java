package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.node.entity.EntityCode;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.monitor.NodeReport;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("long")
class StalledConsumerTest {
  record Ring() {}

  record Rung() {}

  private static final EntityType<Ring, Integer, Integer> TYPE =
      EntityType.of(
              "bell",
              Ring.class,
              Integer.class,
              Integer.class,
              0,
              (context, rings, ring) -> {
                context.emit(new Rung());
                return Effect.persist(rings + 1, rings);
              })
          .events(Duration.ofDays(30));

  private boolean isTargetDown = true;

  @Test
  void onlyAConsumerThatLeavesEventsUnreadForMinutesIsReported() {
    var settings =
        new ScriptedEntities.Settings(
            1, 1, "raft", 1, List.of(new EntityCode<>(TYPE)), List.of(), new TreeMap<>(), 1000);
    try (ScriptedEntities cluster = new ScriptedEntities(settings)) {
      cluster.controls.consume(TYPE, "healthy", events -> {});
      cluster.controls.consume(
          TYPE,
          "failing",
          events -> {
            if (isTargetDown) throw new IllegalStateException("the target is down");
          });
      assertThat(reportedAfter(cluster, 4)).as("there is nothing to read").isEmpty();

      byte[] ring = "{}".getBytes(StandardCharsets.UTF_8);
      cluster.ask(
          new EntityId("bell", "a"),
          "Ring",
          ring,
          Optional.empty(),
          0,
          Optional.empty(),
          any -> {});
      assertThat(reportedAfter(cluster, 2)).isEmpty();
      assertThat(reportedAfter(cluster, 2))
          .singleElement()
          .asString()
          .startsWith("failing of bell");

      isTargetDown = false;
      assertThat(reportedAfter(cluster, 2)).isEmpty();
    }
  }

  private static List<String> reportedAfter(ScriptedEntities cluster, int minutes) {
    cluster.runUntil(() -> false, Duration.ofMinutes(minutes));
    var nodes = cluster.nodes.cluster;
    return nodes.members().stream()
        .map(machine -> nodes.node(machine).orElseThrow().actors.entities().orElseThrow())
        .flatMap(entities -> entities.report().laggingConsumers().orElseThrow().stream())
        .map(NodeReport.Finding::text)
        .toList();
  }
}
