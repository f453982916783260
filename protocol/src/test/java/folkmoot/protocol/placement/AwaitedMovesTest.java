package folkmoot.protocol.placement;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.raft.Voter;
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
  void aRepairDoesNotWaitForAMoveThatWantsOnlyTheSilentDiskBack() {
    assertThat(awaited(SYSTEM.movingTo(disks(1, 3, 4)).movingTo(disks(1, 4, 5)))).isEmpty();
  }

  private static SortedSet<String> awaited(Keyspace.Group system) {
    SortedMap<String, NodeEntry> nodes = new TreeMap<>();
    for (Voter disk : system.copies()) {
      NodeEntry.State state =
          disk.nodeId().equals("n3") ? NodeEntry.State.LOST : NodeEntry.State.MEMBER;
      nodes.put(disk.nodeId(), new NodeEntry(new NodeLocation(disk, "eu", "a"), "host:1", state));
    }
    return DiskRepairRule.STRICT.awaitedMoves(
        Catalog.EMPTY.with(new Topology(2, nodes, system)),
        new EngineTypes(List.of()),
        disks(1, 2, 4, 6));
  }

  private static SortedSet<Voter> disks(int... numbers) {
    SortedSet<Voter> disks = new TreeSet<>();
    for (int number : numbers) disks.add(new Voter("n" + number, "d" + number));
    return disks;
  }
}
