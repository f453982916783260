package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.NAME;
import static folkmoot.node.simulation.SplitStoryCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.NodeRules;
import folkmoot.node.raft.RaftSettings;
import folkmoot.protocol.Rules;
import folkmoot.protocol.catalog.KeyspaceChange;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.MembershipRules;
import folkmoot.protocol.raft.ReconfigureRule;
import folkmoot.protocol.raft.SnapshotMessage;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A busy group changes its leader while a new copy fetches a snapshot. */
@Tag("slow")
@Tag("long")
class MoveAcrossLeadersTest {
  private static final int NEW_COPY = 3;

  @Test
  void theNewCopyKeepsItsSnapshot() {
    move(NodeRules.STANDARD);
  }

  @Test
  void ifOnlyTheLeaderKeepsTheLogItBeginsAgain() {
    ReconfigureRule thrifty =
        new ReconfigureRule() {
          @Override
          public boolean keepsLog(SortedSet<Voter> wanted, Configuration present) {
            return false;
          }
        };
    assertThatThrownBy(
            () -> move(NodeRules.STANDARD.with(Rules.replace(MembershipRules.PAPER, thrifty))))
        .hasMessageContaining("the transfers");
  }

  private static void move(NodeRules rules) {
    try (SplitStoryCluster cluster = new SplitStoryCluster(1, 4, rules)) {
      // The log keeps five entries, and a snapshot comes in single chunks of 64 bytes.
      cluster.snapshots =
          new RaftSettings.Snapshots(5, 1 << 10, 1 << 20, 64, 1, 2, Duration.ofSeconds(10));
      cluster.found();
      cluster.create(1, KeyspaceContent.KEYS, Set.of("node-1", "node-2", "node-3"));
      for (int key = 0; key < 200; key++) cluster.put(0, "key-" + key, "1".repeat(500), MAJORITY);
      cluster.pass(2000);
      Set<Long> transfers = new TreeSet<>();
      cluster.onSend =
          send -> {
            if (send.message() instanceof SnapshotMessage.FetchSnapshot fetch
                && fetch.group().equals(cluster.group(0))
                && fetch.next() > 0) transfers.add(fetch.transfer());
          };
      TreeSet<String> all = new TreeSet<>(List.of("node-1", "node-2", "node-3", "node-4"));
      KeyspaceChange change =
          new KeyspaceChange(Optional.of(4), Optional.of(all), Optional.empty(), new TreeMap<>());
      cluster.ask(0, to -> new CatalogRequest.Alter(NAME, change, TIMEOUT, to));
      cluster.until("the snapshot begins", () -> !transfers.isEmpty());

      int leader = write(cluster);
      assertThat(cluster.state(NEW_COPY, cluster.group(0)).appliedIndex()).isZero();
      cluster.machines().crash(cluster.members().get(leader), 1000);
      cluster.until("the move ends", () -> cluster.keyspace().groups().get(0).move().isEmpty());

      assertThat(transfers).as("the transfers").hasSize(1);
    }
  }

  /**
   * Writes until the copies have flushed and compacted past the snapshot, and returns the leader.
   */
  private static int write(SplitStoryCluster cluster) {
    int leader = 0;
    for (int round = 0; round < 30; round++) {
      leader = cluster.leaderOf(cluster.put(0, "busy", "2", MAJORITY));
      cluster.pass(50);
    }
    return leader;
  }
}
