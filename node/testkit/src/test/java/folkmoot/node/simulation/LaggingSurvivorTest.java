package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.NAME;
import static folkmoot.node.simulation.SplitStoryCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceChange;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two of five nodes survive, and one of them has missed the last changes of the catalog. */
class LaggingSurvivorTest {
  private final SplitStoryCluster cluster = new SplitStoryCluster(1, 5, NodeRules.STANDARD);
  private int current;
  private int lagging;
  private List<Integer> lost;

  @BeforeEach
  void found() {
    cluster.found();
    cluster.pass(500);
    current = cluster.catalogLeader();
    lagging = cluster.followerBeside(current);
    lost = cluster.nodes().filter(node -> node != current && node != lagging).boxed().toList();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aVoterThatHasNeverHeardOfItsCopyDoesNotPreventTheRecovery() {
    cluster.deafen(lagging, Keyspace.SYSTEM);
    createOn(cluster.nodes().boxed().toList());
    recoverAt(current);
    assertThat(cluster.content()).containsEntry("key", "1");
  }

  @Test
  void aGroupIsRecoveredThatTheAskedNodeHasNotHeardOf() {
    cluster.deafen(lagging, Keyspace.SYSTEM);
    createOn(List.of(current, lost.get(0), lost.get(1)));
    recoverAt(lagging);
    assertThat(cluster.content()).containsEntry("key", "1");
  }

  @Test
  void aCopyIsFoundThatTheAskedNodeHasNotHeardOf() {
    createOn(lost);
    cluster.deafen(lagging, Keyspace.SYSTEM);
    moveTo(List.of(current, lost.get(0), lost.get(1)));
    assertThat(recoverAt(lagging)).allMatch(group -> group.replica().isPresent());
    assertThat(cluster.content()).containsEntry("key", "1");
  }

  @Test
  void aCopyThatAMoveHasRemovedIsNoSurvivor() {
    createOn(List.of(current, lagging, lost.get(0)));
    cluster.deafen(lagging, Keyspace.SYSTEM);
    cluster.deafen(lagging, cluster.group(0));
    moveTo(lost);
    assertThat(recoverAt(lagging))
        .contains(CatalogReply.Survivor.none(cluster.group(0), Optional.empty()));
  }

  private void createOn(List<Integer> nodes) {
    KeyspaceSettings settings = new KeyspaceSettings("raft", nodes.size(), 1, ids(nodes));
    cluster.ask(current, to -> new CatalogRequest.Create(NAME, settings, TIMEOUT, to));
    cluster.put(current, "key", "1", MAJORITY);
    cluster.pass(500);
  }

  private void moveTo(List<Integer> nodes) {
    KeyspaceChange change =
        new KeyspaceChange(
            Optional.empty(), Optional.of(ids(nodes)), Optional.empty(), new TreeMap<>());
    cluster.ask(current, to -> new CatalogRequest.Alter(NAME, change, TIMEOUT, to));
    cluster.until(
        "the move ends", () -> cluster.keyspace().groups().get(0).nodes().equals(ids(nodes)));
  }

  private List<CatalogReply.Survivor> recoverAt(int node) {
    lost.forEach(each -> cluster.machines().crash(cluster.members().get(each)));
    cluster.pass(3000);
    cluster.heal();
    assertThat(recover(node, true)).isInstanceOf(CatalogReply.Recovered.class);
    CatalogReply reply = recover(node, false);
    if (reply instanceof CatalogReply.Unknown) {
      cluster.pass(1000);
      reply = recover(node, false);
    }
    assertThat(reply).isInstanceOf(CatalogReply.Recovered.class);
    return ((CatalogReply.Recovered) reply).groups();
  }

  private CatalogReply recover(int node, boolean isPreview) {
    return cluster.ask(node, to -> new CatalogRequest.Recover(ids(lost), isPreview, TIMEOUT, to));
  }

  private SortedSet<String> ids(List<Integer> nodes) {
    return new TreeSet<>(
        nodes.stream().map(node -> cluster.members().get(node).voter.nodeId()).toList());
  }
}
