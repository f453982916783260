package folkmoot.protocol.placement;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The catalog leaves n3, which is lost, while the disk of n5 is silent and awaits its repair. */
class AwaitedMovesTest {
  private static final Keyspace.Group SYSTEM =
      new Keyspace.Group(Keyspace.SYSTEM, disks(1, 2, 3, 4, 5));

  @Test
  void aRepairWaitsForAMoveThatReplacesALostCopy() {
    assertThat(awaited(SYSTEM.movingTo(disks(1, 2, 4, 5, 6)))).containsExactly(Keyspace.SYSTEM);
  }

  @Test
  void aRepairWaitsForSuchAMoveBeforeItBegins() {
    assertThat(awaited(SYSTEM)).containsExactly(Keyspace.SYSTEM);
  }

  @Test
  void aRepairWaitsForNoOrdinaryMove() {
    Keyspace.Group whole = new Keyspace.Group(Keyspace.SYSTEM, disks(1, 2, 4));
    assertThat(awaited(whole.movingTo(disks(1, 2, 4, 5, 6)))).isEmpty();
  }

  @Test
  void aRepairDoesNotWaitForAGroupThatIsLost() {
    assertThat(awaited(new Keyspace.Group(Keyspace.SYSTEM, disks(1, 3)))).isEmpty();
  }

  @Test
  void theWaitEndsAfterTheWaitingTimeOfTheRepair() {
    Duration wait = Duration.ofMinutes(2);
    assertThat(DiskRepairRule.STRICT.waitsForMoves(wait.minusMillis(1), wait)).isTrue();
    assertThat(DiskRepairRule.STRICT.waitsForMoves(wait, wait)).isFalse();
  }

  @Test
  void onlyAChangeOfTheNodesOrOfTheGroupsOfTheDiskOutdatesARepair() {
    Catalog checked = with(catalog(SYSTEM), "here", disks(4, 5));
    Keyspace.Group here = checked.find("here").orElseThrow().groups().get(0);
    assertThat(isStillValid(checked, with(checked, "elsewhere", disks(1, 2)))).isTrue();
    assertThat(isStillValid(checked, with(checked, "new", disks(5)))).isFalse();
    assertThat(isStillValid(checked, checked.with(here.movingTo(disks(5))))).isFalse();
    assertThat(isStillValid(checked, checked.onDisk(new Voter("n2", "other")))).isFalse();
    Topology fewer = checked.topology().orElseThrow().without("n3");
    assertThat(isStillValid(checked, checked.with(fewer))).isFalse();
  }

  private static boolean isStillValid(Catalog checked, Catalog present) {
    return DiskRepairRule.STRICT.isStillValid(checked, present, "n5");
  }

  private static Catalog with(Catalog catalog, String name, SortedSet<Voter> copies) {
    KeyspaceSettings settings = new KeyspaceSettings("raft", copies.size(), 1, new TreeSet<>());
    return catalog.with(name, settings, List.of(copies));
  }

  private static SortedSet<String> awaited(Keyspace.Group system) {
    return DiskRepairRule.STRICT.awaitedMoves(catalog(system), new EngineTypes(List.of()));
  }

  private static Catalog catalog(Keyspace.Group system) {
    SortedMap<String, NodeEntry> nodes = new TreeMap<>();
    for (Voter disk : system.copies()) {
      NodeEntry.State state =
          disk.nodeId().equals("n3") ? NodeEntry.State.LOST : NodeEntry.State.MEMBER;
      nodes.put(disk.nodeId(), new NodeEntry(new NodeLocation(disk, "eu", "a"), "host:1", state));
    }
    return Catalog.EMPTY.with(new Topology(2, nodes, system));
  }

  private static SortedSet<Voter> disks(int... numbers) {
    SortedSet<Voter> disks = new TreeSet<>();
    for (int number : numbers) disks.add(new Voter("n" + number, "d" + number));
    return disks;
  }
}
