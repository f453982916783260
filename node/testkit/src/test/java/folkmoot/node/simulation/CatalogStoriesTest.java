package folkmoot.node.simulation;

import static folkmoot.node.simulation.DiskSpaceStories.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.watch.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays step by step what happens to the catalog while a node is away. */
@Tag("slow")
@Tag("long")
class CatalogStoriesTest {

  @Test
  void aKeyspaceThatWasPlacedWithoutTheLocationOfANodeCanBeSplit() {
    try (DiskSpaceStories cluster = new DiskSpaceStories(5, 0)) {
      cluster.members().forEach(cluster.machines()::crash);
      cluster.members().subList(0, 4).forEach(cluster.machines()::start);
      cluster.pass(5000);
      KeyspaceSettings settings = new KeyspaceSettings("raft", 3, 4, new TreeSet<>());
      cluster.ask(to -> new CatalogRequest.Create("stock", settings, TIMEOUT, to));
      cluster.machines().start(cluster.machine(5));
      cluster.pass(5000);

      assertThat(cluster.split("stock", 8)).asString().contains("Copies of stock are moving");
      assertThat(cluster.moves()).isNotEmpty();
      cluster.until("the moves end", () -> cluster.moves().isEmpty());
      assertThat(cluster.split("stock", 8)).isInstanceOf(CatalogReply.Altered.class);
    }
  }

  @Test
  void aSpareWithChangesThatARecoveryHasLostStopsInsteadOfKeepingThem() {
    try (DiskSpaceStories cluster = new DiskSpaceStories(3, 1)) {
      SimulatedMachine spare = cluster.machine(4);
      // It is too full to take the place of the node that is down.
      cluster.leave(4, DiskSpaceStories.RESERVE * 3 / 4);
      cluster.machines().crash(cluster.machine(3));
      cluster.pass(3000);
      // The spare's log is now longer than the one that the recovery will write.
      for (int copy = 1; copy <= 12; copy++) cluster.create("lost" + copy, "raft", 1, 2);
      cluster.pass(3000);
      assertThat(cluster.running(spare).actors.keyspaces.find("lost1")).isPresent();
      cluster.members().forEach(cluster.machines()::crash);
      cluster.machines().start(cluster.machine(3));
      cluster.pass(5000);
      List<Optional<CatalogReply>> replies = new ArrayList<>();
      cluster.askCatalog(
          cluster.machine(3),
          to -> new CatalogRequest.Recover(DiskSpaceStories.ids(1, 2), false, TIMEOUT, to),
          TIMEOUT,
          replies::add);
      cluster.until("the recovery ends", () -> !replies.isEmpty());
      assertThat(replies.get(0)).containsInstanceOf(CatalogReply.Recovered.class);

      Voter before = spare.voter;
      cluster.machines().start(spare);
      cluster.until("the spare stops, and gets an empty disk", () -> !spare.voter.equals(before));
      cluster.pass(5000);
      assertThat(cluster.running(spare).actors.keyspaces.find("default")).isPresent();
      assertThat(cluster.running(spare).actors.keyspaces.find("lost1")).isEmpty();
    }
  }

  @Test
  void aReturningNodeFetchesNoOldVersionsOfTheCatalog() {
    try (DiskSpaceStories cluster = new DiskSpaceStories(3, 0)) {
      cluster.machines().crash(cluster.machine(3));
      cluster.pass(3000);
      for (int number = 1; number <= 30; number++) cluster.create("more" + number, "raft", 1, 2);
      cluster.machines().start(cluster.machine(3));
      cluster.pass(5000);

      SimulatedNode returned = cluster.running(cluster.machine(3));
      assertThat(returned.actors.keyspaces.find("more30")).isPresent();
      StateStore catalog = returned.store(Keyspace.SYSTEM);
      assertThat(catalog.changes(Position.START, 1 << 20).pages()).hasSize(1);
    }
  }
}
