package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.machine.MachineDisk;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Keyspace;
import java.util.List;

/** A replica that has missed the switch of a split keeps its parent until it has the children. */
final class MissedSwitchStories {
  private final SplitStoryCluster cluster;
  private final String parent;
  private final int late;
  private final SimulatedMachine machine;
  private final MachineDisk disk;

  /** Splits while one node hears nothing of the keyspace, and then restarts that node. */
  private MissedSwitchStories(SplitStoryCluster cluster) {
    this.cluster = cluster;
    SplitKeyspaceStories.startWithKeys(cluster);
    parent = cluster.group(0);
    late = cluster.followerBeside(cluster.catalogLeader());
    machine = cluster.members().get(late);
    disk = machine.disk();
    cluster.pass(500);
    long applied = cluster.state(late, parent).appliedIndex();
    cluster.deafen(late, parent);
    cluster.beginSplit(2);
    cluster.awaitSwap();
    children().forEach(child -> cluster.deafen(late, child));
    cluster.awaitCatalogAt(late);
    cluster.pass(10_000);
    cluster.machines().crash(machine, 100);
    cluster.pass(10_000);
    assertThat(disk.flushed(parent)).as("the state of the parent").isGreaterThanOrEqualTo(applied);
  }

  static void catchingUp(SplitStoryCluster cluster) {
    MissedSwitchStories story = new MissedSwitchStories(cluster);
    cluster.heal();
    cluster.awaitAllCopies();
    story.awaitDeletion();
  }

  /** The parent may take the room that its children need. */
  static void withoutRoom(SplitStoryCluster cluster) {
    MissedSwitchStories story = new MissedSwitchStories(cluster);
    story.disk.showAtMost(1);
    cluster.heal();
    story.awaitDeletion();
    story.children().forEach(child -> assertThat(story.disk.flushed(child)).isZero());
  }

  static void onlySurvivor(SplitStoryCluster cluster) {
    MissedSwitchStories story = new MissedSwitchStories(cluster);
    assertThat(SplitKeyspaceStories.survivorsOfRecovery(cluster, story.late))
        .filteredOn(each -> story.children().contains(each.group()))
        .hasSize(2)
        .allSatisfy(child ->
            assertThat(child.damage().orElseThrow().advice(child.group()))
                .contains("missed the switch of a split", "moot backup --data-dir"));
    cluster.pass(10_000);
    assertThat(story.disk.flushed(story.parent)).as("the state of the parent").isPositive();
  }

  private List<String> children() {
    return cluster.keyspace().groups().stream().map(Keyspace.Group::id).toList();
  }

  private void awaitDeletion() {
    cluster.until("the parent is deleted", () -> !disk.states().contains(parent));
  }
}
