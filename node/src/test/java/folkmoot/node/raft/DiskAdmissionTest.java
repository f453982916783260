package folkmoot.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.FreeSpace;
import folkmoot.node.statemachine.WriteCommands;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.TokenBase;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.store.StoreCommandCodec;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DiskAdmissionTest {
  private static final WriteConcern MAJORITY = new WriteConcern.Majority();
  private static final int CATALOG_BYTES = 100;
  private static final Operation.Write PUT = new Operation.Put("a", new byte[1], MAJORITY);
  private static final Operation.Delete DELETE = new Operation.Delete("a", MAJORITY);

  private static DiskAdmission group(FreeSpace room) {
    return new DiskAdmission(room, false, 0);
  }

  private static DiskAdmission catalog(FreeSpace room) {
    return new DiskAdmission(room, true, CATALOG_BYTES);
  }

  private static Operation.Write transaction(Step then, Step otherwise) {
    return new Operation.Transact(
        new Transaction(List.of(), List.of(then), List.of(otherwise), 0), MAJORITY);
  }

  private static Operation.Write catalogOf(int bytes) {
    return new Operation.Conditional(
        Precondition.at(1), new Operation.Put(Catalog.KEY, new byte[bytes], MAJORITY));
  }

  private static List<LogEntry> entries(Operation.Write... writes) {
    return Stream.of(writes)
        .map(write -> StoreCommandCodec.encode(WriteCommands.change(write)))
        .map(command -> LogEntry.of(1, 1, 0, LogEntry.Kind.COMMAND, "", 0, command))
        .toList();
  }

  @Test
  void deletesMayUseTheReserveExceptForItsLastPart() {
    List<Operation.Write> deletes =
        List.of(
            DELETE,
            new Operation.Conditional(Precondition.at(1), DELETE),
            transaction(new Step.Delete("a"), new Step.Get("a")),
            new Operation.Transact(LockRule.STANDARD.release("lock", TokenBase.NONE, 1), MAJORITY),
            new Operation.OpenSession(MAJORITY));
    assertThat(deletes)
        .allMatch(group(FreeSpace.LOW)::admits)
        .allMatch(group(FreeSpace.SCANT)::admits)
        .noneMatch(group(FreeSpace.NONE)::admits);
  }

  @Test
  void writesThatMayAddDataAreRefused() {
    List<Operation.Write> writes =
        List.of(
            PUT,
            catalogOf(1),
            new Operation.Increment("a", 1, MAJORITY),
            transaction(new Step.Delete("a"), new Step.Put("a", new byte[1])));
    assertThat(writes)
        .allMatch(group(FreeSpace.AMPLE)::admits)
        .noneMatch(group(FreeSpace.LOW)::admits);
  }

  @Test
  void aKeyspaceCanAlwaysBeDroppedButNotCreated() {
    for (FreeSpace room : List.of(FreeSpace.LOW, FreeSpace.SCANT, FreeSpace.NONE)) {
      assertThat(catalog(room).admits(new Operation.OpenSession(MAJORITY))).isTrue();
      assertThat(catalog(room).admits(catalogOf(CATALOG_BYTES - 1))).isTrue();
      assertThat(catalog(room).stores(entries(catalogOf(CATALOG_BYTES - 1)))).isTrue();
      assertThat(catalog(room).admits(catalogOf(CATALOG_BYTES + 1))).isFalse();
    }
  }

  @Test
  void theArchiveNamesItsPointsAsLongAsDeletesAreStored() {
    Operation.Write names = new Operation.Put(ArchiveRule.NAMES_KEY, new byte[200], MAJORITY);
    assertThat(catalog(FreeSpace.LOW).admits(names)).isTrue();
    assertThat(catalog(FreeSpace.SCANT).admits(names)).isTrue();
    assertThat(catalog(FreeSpace.NONE).admits(names)).isFalse();
    assertThat(group(FreeSpace.LOW).admits(names)).isFalse();
  }

  @Test
  void aFollowerStoresLessAsItsRoomShrinks() {
    assertThat(group(FreeSpace.LOW).stores(entries(PUT))).isTrue();
    assertThat(group(FreeSpace.SCANT).stores(entries(DELETE, PUT))).isFalse();
    assertThat(group(FreeSpace.SCANT).stores(entries(DELETE))).isTrue();
    assertThat(group(FreeSpace.NONE).stores(entries(DELETE))).isFalse();
    assertThat(catalog(FreeSpace.SCANT).stores(entries(catalogOf(CATALOG_BYTES + 1)))).isTrue();
    assertThat(catalog(FreeSpace.NONE).stores(entries(catalogOf(CATALOG_BYTES + 1)))).isFalse();
  }
}
