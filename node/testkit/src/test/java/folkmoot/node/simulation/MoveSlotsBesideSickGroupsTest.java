package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.NAME;
import static folkmoot.node.simulation.SplitStoryCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.catalog.KeyspaceChange;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.Forwarded;
import folkmoot.protocol.engine.raft.RaftStrategy;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Three groups move from the same nodes, which have slots for two. The leader of the catalog has no
 * copy of them.
 */
@Tag("slow")
@Tag("long")
class MoveSlotsBesideSickGroupsTest {
  private boolean answers = true;
  private List<Integer> others;

  private final SplitStoryCluster cluster =
      new SplitStoryCluster(1, 5, NodeRules.STANDARD) {
        @Override
        boolean arrives(SimulatedMachine from, Transport.Command command) {
          boolean isLost =
              !answers
                  && command instanceof Transport.SendTo send
                  && send.message() instanceof Forwarded.Reply;
          return !isLost && super.arrives(from, command);
        }
      };

  @BeforeEach
  void start() {
    cluster.found();
    others = cluster.nodes().filter(node -> node != cluster.catalogLeader()).boxed().toList();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  /** Seed 22211 has shown this. */
  @ParameterizedTest
  @EnumSource(names = {"RAFT", "PRIMARY_REPLICA"})
  void movesOfGroupsThatADamagedLogLeavesWithoutAMajorityHoldUpNoOther(RaftStrategy strategy) {
    cluster.strategy = strategy;
    cluster.create(3, KeyspaceContent.KEYS, ids(0, 1, 2));
    KeyspaceSettings settings = new KeyspaceSettings("raft", 1, 1, ids(1));
    cluster.ask(
        cluster.catalogLeader(), to -> new CatalogRequest.Create("lone", settings, TIMEOUT, to));
    cluster.pass(3000);
    SimulatedMachine damaged = cluster.members().get(others.get(0));
    cluster.machines().crash(cluster.members().get(others.get(2)));
    cluster.machines().crash(damaged);
    assertThat(damaged.disk().rot(new Random(1))).isTrue();
    cluster.machines().start(damaged);
    cluster.pass(3000);

    move(NAME, ids(0, 1, 3));
    assertThat(moving()).as("the moves that cannot end").hasSizeGreaterThanOrEqualTo(2);
    move("lone", ids(3));
    assertThat(cluster.catalog().find("lone").orElseThrow().groups().get(0).nodes())
        .isEqualTo(ids(3));
  }

  @Test
  void movesOfGroupsThatAreTooBusyToAnswerKeepTheirSlots() {
    cluster.create(3, KeyspaceContent.KEYS, ids(0, 1, 2));
    for (int partition = 0; partition < 3; partition++)
      cluster.deafen(others.get(3), cluster.group(partition));
    answers = false;
    move(NAME, ids(0, 1, 3));
    assertThat(moving()).containsExactly(0, 1);
    assertThat(cluster.keyspace().groups().get(2).nodes()).isEqualTo(ids(0, 1, 2));
  }

  private void move(String keyspace, SortedSet<String> nodeIds) {
    KeyspaceChange change =
        new KeyspaceChange(
            Optional.of(nodeIds.size()), Optional.of(nodeIds), Optional.empty(), new TreeMap<>());
    cluster.ask(
        cluster.catalogLeader(), to -> new CatalogRequest.Alter(keyspace, change, TIMEOUT, to));
    cluster.pass((int) ProgressJudge.MOST_STALL.toMillis());
    assertThat(others).doesNotContain(cluster.catalogLeader());
  }

  private List<Integer> moving() {
    return IntStream.range(0, 3)
        .filter(partition -> cluster.keyspace().groups().get(partition).move().isPresent())
        .boxed()
        .toList();
  }

  private SortedSet<String> ids(int... places) {
    SortedSet<String> ids = new TreeSet<>();
    for (int place : places) ids.add(cluster.members().get(others.get(place)).voter.nodeId());
    return ids;
  }
}
