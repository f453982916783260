package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.OPTIONS;
import static folkmoot.node.simulation.SplitStoryCluster.reply;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.stream.SkippedRange;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.SubscriptionRule;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
@Tag("long")
class SkippedPositionsTest {
  @Test
  void aReopenedParentAndItsLaterChildrenSkipThePositionsOfLostChildren() {
    try (SplitStoryCluster cluster = new SplitStoryCluster(1, 3, NodeRules.STANDARD)) {
      cluster.start(1, KeyspaceContent.STREAMS);
      append(cluster, 0);
      int survivor = cluster.followerBeside(cluster.catalogLeader());
      cluster.beginSplit(2);
      cluster.deafen(survivor, Keyspace.SYSTEM);
      cluster.awaitSwap();
      cluster.awaitCatalogAt(cluster.catalogLeader());
      assertThat(append(cluster, 0)).isEqualTo(2);
      SplitKeyspaceStories.recover(cluster, survivor);
      cluster.awaitStage(survivor, SplitStage.REOPENED);
      cluster.until("the moves end", () -> GroupsSettled.unfinished(cluster.catalog()).isEmpty());

      split(cluster, 2);
      long first = append(cluster, 0);
      assertThat(first).isGreaterThan(SkippedRange.MIN_LENGTH);
      split(cluster, 4);
      assertThat(List.of(append(cluster, 1), append(cluster, 2))).containsExactly(first + 1, first);
      for (int child = 0; child < 3; child++)
        assertThat(cluster.scan(cluster.group(child), StreamKeys.SKIPPED))
            .map(SkippedRange::of)
            .containsExactly(new SkippedRange(1, first - 1));
    }
  }

  static Stream<MutantHunt> hunts() {
    var workloads = EnumSet.of(WorkloadKind.STREAMS, WorkloadKind.RECOVERY);
    SubscriptionRule blind =
        new SubscriptionRule() {
          @Override
          public boolean readsRanges(long lastOfPage, long missing) {
            return false;
          }
        };
    var target =
        new MutationTarget<>(
            GroupsSimulation.Plan.combined(workloads, Selection.ALL),
            (seed, plan) -> GroupsSimulation.run(seed, plan).violations());
    return Stream.of(target.hunt("services: a subscription reads no skipped ranges", blind));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    assertThat(hunt.run().violation()).startsWith("recovery: event");
  }

  private static void split(SplitStoryCluster cluster, int partitions) {
    cluster.beginSplit(partitions);
    cluster.awaitSwap();
    cluster.awaitCatalogAt(cluster.catalogLeader());
  }

  private static long append(SplitStoryCluster cluster, int quarter) {
    String stream = SplitServiceStories.streamIn(quarter, 4);
    String group = SplitServiceStories.groupOf(cluster, stream);
    reply(
        cluster.submit(group, SplitServiceStories.append(stream), OPTIONS), ClientReply.Ran.class);
    return Counters.decode(cluster.scan(group, StreamKeys.LAST_POSITION).get(0).value());
  }
}
