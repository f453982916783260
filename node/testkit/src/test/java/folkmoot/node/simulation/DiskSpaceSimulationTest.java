package folkmoot.node.simulation;

import static folkmoot.node.simulation.DiskSpaceStories.RESERVE;
import static folkmoot.node.simulation.DiskSpaceStories.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.heap.HeapShares;
import folkmoot.protocol.split.SplitFailure;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node gets a copy only if it has room for it, and whatever waits for room says so. */
@Tag("slow")
@Tag("long")
class DiskSpaceSimulationTest {
  private static final long FULL = RESERVE / 3;
  private static final long AMPLE = Long.MAX_VALUE;

  private static void assertFull(CatalogReply reply, String nodeId) {
    assertThat(reply)
        .isInstanceOfSatisfying(
            CatalogReply.Unavailable.class,
            no -> assertThat(no.reason()).contains(nodeId).endsWith(ClientReply.DiskFull.REASON));
  }

  @Test
  void theSpareWithRoomTakesThePlace() {
    try (DiskSpaceStories cluster = new DiskSpaceStories(3, 2)) {
      cluster.leave(4, FULL);
      cluster.crashFollower();
      cluster.until("a spare is taken", () -> cluster.isMember(4) || cluster.isMember(5));
      assertThat(cluster.isMember(4)).isFalse();
    }
  }

  @Test
  void aRepairWaitsForASpareThatIsNeitherFullNorTooSmall() {
    try (DiskSpaceStories cluster = new DiskSpaceStories(3, 1)) {
      for (int node = 1; node <= 3; node++) cluster.disk(node).setStoredBytes(8 * RESERVE);
      cluster.leave(4, FULL);
      cluster.crashFollower();
      cluster.pass(10_000);
      assertThat(cluster.repairs()).contains("blocked", "the disk of node-4 is full");

      cluster.leave(4, 5 * RESERVE);
      cluster.pass(5000);
      assertThat(cluster.repairs())
          .contains("node-4 has room for about 240 KiB", "took about 512 KiB");

      cluster.leave(4, 11 * RESERVE);
      cluster.until("the spare is taken", () -> cluster.isMember(4));
    }
  }

  @Test
  void aCopyThatCannotAcknowledgeIsNoRedundancy() {
    try (DiskSpaceStories cluster = new DiskSpaceStories(3, 0)) {
      cluster.leave(3, RESERVE - 1);
      assertThat(cluster.status(1).canLoseMoreNodes()).isEqualTo(1);
      cluster.leave(3, FULL);
      for (int node = 1; node <= 3; node++)
        assertThat(cluster.status(node).canLoseMoreNodes()).isZero();
    }
  }

  @Test
  void noRequestGivesACopyToAFullDisk() {
    try (DiskSpaceStories cluster = new DiskSpaceStories(4, 1)) {
      cluster.create("stock", "raft", 1, 2);
      cluster.leave(4, FULL);
      cluster.leave(5, FULL);
      assertFull(cluster.create("orders", "raft", 1, 2, 4), "node-4");
      assertFull(cluster.move("stock", 1, 4), "node-4");
      assertFull(cluster.ask(to -> new CatalogRequest.AddNode("node-5", TIMEOUT, to)), "node-5");
      assertThat(cluster.moves()).isEmpty();

      assertThat(cluster.create("orders", "raft", 1, 2, 3))
          .isInstanceOf(CatalogReply.Created.class);
      assertThat(cluster.ask(to -> new CatalogRequest.RemoveNode("node-4", TIMEOUT, to)))
          .isInstanceOf(CatalogReply.Nodes.class);
      cluster.until("the full node is empty", () -> cluster.moves().isEmpty());
    }
  }

  @Test
  void aFullDiskReplacesNoOther() {
    try (DiskSpaceStories cluster = new DiskSpaceStories(3, 0)) {
      cluster.machines().wipe(cluster.machine(3));
      cluster.pass(500);
      cluster.leave(3, FULL);
      assertFull(
          cluster.ask(to -> new CatalogRequest.Replace("node-3", Optional.empty(), TIMEOUT, to)),
          "node-3");
    }
  }

  /** The new node is above its reserve, so only the engine can find that the copy does not fit. */
  @ParameterizedTest
  @CsvSource({"raft, 20, 1.5", "quorum, 20, 1.1", "pbft, 50, 1.1"})
  void aMoveWaitsUntilItsCopyFits(String strategy, int keys, double reserves) {
    try (DiskSpaceStories cluster = new DiskSpaceStories(5, 0)) {
      cluster.create("stock", strategy, 1, 2, 3, 4);
      cluster.put("stock", keys, 40_000 / keys);
      cluster.leave(5, (long) (reserves * RESERVE));
      assertThat(cluster.move("stock", 1, 2, 3, 5)).isInstanceOf(CatalogReply.Altered.class);
      cluster.pass(8000);
      assertThat(cluster.moves()).singleElement().matches(PlannedMove::isStarted);
      assertThat(cluster.disk(5).use().waiting()).containsExactly(cluster.group("stock"));
      cluster.put("stock", 1, 10);

      cluster.leave(5, AMPLE);
      cluster.until("the move has ended", () -> cluster.moves().isEmpty());
      assertThat(cluster.disk(5).use().waiting()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"raft, 20, 6", "quorum, 20, 4", "pbft, 50, 4"})
  void aMoveThatWaitsForRoomCanBeUndoneOrRedirected(String strategy, int keys, int instead) {
    try (DiskSpaceStories cluster = new DiskSpaceStories(Math.max(5, instead), 0)) {
      cluster.create("stock", strategy, 1, 2, 3, 4);
      cluster.put("stock", keys, 40_000 / keys);
      cluster.leave(5, RESERVE + 1000);
      cluster.move("stock", 1, 2, 3, 5);
      cluster.until("the copy waits", () -> !cluster.disk(5).use().waiting().isEmpty());

      cluster.move("stock", 1, 2, 3, instead);
      cluster.until("the move has ended", () -> cluster.moves().isEmpty());
      cluster.until("no copy waits", () -> cluster.disk(5).use().waiting().isEmpty());
      cluster.put("stock", 1, 10);
    }
  }

  /** With little room the copy then comes as a snapshot, and with much room by the log. */
  @ParameterizedTest
  @ValueSource(longs = {3 * RESERVE, AMPLE})
  void aCopyWaitsForRoomEvenIfTheLogOfItsLeaderIsComplete(long laterBytes) {
    try (DiskSpaceStories cluster = DiskSpaceStories.withCompleteLogs(3)) {
      cluster.create("stock", "raft", 1);
      cluster.put("stock", 20, 2000);
      cluster.leave(3, RESERVE * 3 / 2);
      cluster.move("stock", 3);
      cluster.pass(3000);
      assertThat(cluster.keys(3, "stock")).isZero();
      assertThat(cluster.disk(3).use().waiting()).containsExactly(cluster.group("stock"));
      cluster.put("stock", 1, 10);

      cluster.leave(3, laterBytes);
      cluster.until("the move has ended", () -> cluster.moves().isEmpty());
      assertThat(cluster.keys(3, "stock")).isEqualTo(21);
      assertThat(cluster.disk(3).use().waiting()).isEmpty();
    }
  }

  @Test
  void aDropReachesAFullNodeAfterTheCatalogHasGrown() {
    try (DiskSpaceStories cluster = new DiskSpaceStories(3, 0)) {
      cluster.create("stock", "raft", 1, 2, 3);
      String group = cluster.group("stock");
      cluster.leave(3, RESERVE / 10);
      cluster.create("orders", "raft", 1, 2);
      assertThat(cluster.machine(3).disk().states()).contains(group);

      cluster.ask(to -> new CatalogRequest.Drop("stock", TIMEOUT, to));
      cluster.until("it is deleted", () -> !cluster.machine(3).disk().states().contains(group));
    }
  }

  /** A move leaves nine eighths of the reserve, and both sizes are rounded. */
  @ParameterizedTest
  @CsvSource({"0, 70", "20, 88", "570, 600"})
  void aSpareIsNotTakenIfItsMovesWouldWait(long storedKib, long freeKib) {
    try (DiskSpaceStories cluster = new DiskSpaceStories(3, 1)) {
      for (int node = 1; node <= 3; node++) cluster.disk(node).setStoredBytes(storedKib << 10);
      cluster.leave(4, freeKib << 10);
      cluster.crashFollower();
      cluster.until(
          "it is decided", () -> cluster.isMember(4) || cluster.repairs().contains("has room for"));
      assertThat(cluster.isMember(4)).isFalse();
    }
  }

  /** The first view has node 1 as its primary. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aFullMemberOfPbftStoresNoWritesAndCatchesUpLater(int full) {
    try (DiskSpaceStories cluster = new DiskSpaceStories(4, 0)) {
      cluster.create("ledger", "pbft", 1, 2, 3, 4);
      cluster.leave(full, RESERVE / 4 - 1);
      cluster.put("ledger", 3, 10);
      cluster.pass(3000);
      assertThat(cluster.keys(full, "ledger")).isZero();

      cluster.leave(full, AMPLE);
      cluster.until("it has caught up", () -> cluster.keys(full, "ledger") == 3);
    }
  }

  @Test
  void aRemovalThatNeedsAFullDiskIsRefusedOrWaits() {
    try (DiskSpaceStories cluster = new DiskSpaceStories(4, 0)) {
      cluster.alter("default", Optional.of(3), new TreeSet<>());
      cluster.until("default has moved", () -> cluster.moves().isEmpty());
      Set<String> holders = cluster.keyspace("default").groups().get(0).nodes();
      int free = 1;
      while (holders.contains("node-" + free)) free++;
      int leaving = free == 4 ? 3 : 4;
      cluster.leave(free, FULL);
      String nodeId = "node-" + leaving;
      assertFull(
          cluster.ask(to -> new CatalogRequest.RemoveNode(nodeId, TIMEOUT, to)), "node-" + free);

      cluster.machines().crash(cluster.machine(leaving));
      cluster.pass(6000);
      cluster.ask(to -> new CatalogRequest.RemoveNode(nodeId, TIMEOUT, to));
      cluster.pass(4000);
      assertThat(cluster.moves())
          .filteredOn(move -> move.group().equals(cluster.group("default")))
          .singleElement()
          .matches(move -> !move.isStarted());

      cluster.leave(free, AMPLE);
      cluster.until("the moves have ended", () -> cluster.moves().isEmpty());
    }
  }

  @Test
  void aSplitThatDoesNotFitOnTheDiskWritesNothing() {
    try (DiskSpaceStories cluster = new DiskSpaceStories(1, 0)) {
      cluster.create("stock", "raft", 1);
      cluster.put("stock", 20, 2000);
      cluster.leave(1, RESERVE + 30_000);
      cluster.split("stock", 2);
      cluster.until("the split ends", () -> cluster.keyspace("stock").splits().running().isEmpty());
      assertThat(cluster.keyspace("stock").splits().failure()).contains(SplitFailure.DISK_FULL);
    }
  }

  /** This heap has room for 64 copies and about 3000 idempotency keys. */
  @Test
  void aSplitIsRefusedIfTheIdempotencyKeysOfItsChildrenDoNotFitIntoTheHeap() {
    try (DiskSpaceStories cluster = new DiskSpaceStories(1, 0, new HeapShares(2 << 20))) {
      cluster.create("stock", "raft", 1);
      cluster.put("stock", 800, 1);
      assertThat(cluster.split("stock", 63))
          .isInstanceOfSatisfying(
              CatalogReply.Refused.class,
              no -> assertThat(no.reason()).contains("node-1", "3150 idempotency keys"));
      assertThat(cluster.keyspace("stock").splits().running()).isEmpty();
      assertThat(cluster.split("stock", 60)).isInstanceOf(CatalogReply.Altered.class);
    }
  }
}
