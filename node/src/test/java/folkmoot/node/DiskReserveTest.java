package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.journal.FileDisk;
import folkmoot.node.journal.ForwardingDisk;
import folkmoot.node.store.DiskBudget;
import folkmoot.node.store.RowStore;
import folkmoot.node.store.RowStore.Row;
import folkmoot.node.store.StoreFailedException;
import folkmoot.node.store.rocks.RocksRowStore;
import folkmoot.node.time.Clock;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.merge.Update;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The engines beside Raft leave the reserve of the disk to deletes and drops. */
class DiskReserveTest {
  private static final long RESERVE = 64 << 20;
  private static final byte[] ONE = {'1'};
  private static final List<Operation> GROWING =
      List.of(
          new Operation.Put("k", ONE, new WriteConcern.Majority()),
          new Operation.Merge("k", "or_set", new Update.Add("1"), new Breadth.Local()),
          new Operation.EngineCall("put", "k", new TreeMap<>(), ONE, true));
  private static final List<Operation> DELETING =
      List.of(
          new Operation.Delete("k", new WriteConcern.Majority()),
          new Operation.Merge("k", "or_set", new Update.Remove("1"), new Breadth.Local()),
          new Operation.EngineCall(Feature.DELETE.label(), "k", new TreeMap<>(), ONE, true));

  @TempDir Path folder;
  private FileDisk disk;

  @BeforeEach
  void open() throws IOException {
    disk = FileDisk.open(folder.resolve("journal"));
  }

  @AfterEach
  void close() throws IOException {
    disk.close();
  }

  private DiskReserve withFree(long bytes) {
    return withFree(() -> bytes);
  }

  private DiskReserve withFree(LongSupplier bytes) {
    ForwardingDisk small =
        new ForwardingDisk(disk) {
          @Override
          public long usableBytes() {
            return bytes.getAsLong();
          }
        };
    return new DiskReserve(small, RESERVE, Clock.system());
  }

  @Test
  void writesThatAddDataStopAtTheReserve() {
    assertThat(GROWING).allMatch(withFree(RESERVE)::admits);
    assertThat(GROWING).noneMatch(withFree(RESERVE - 1)::admits);
  }

  @Test
  void deletesLeaveAQuarterOfItAndReadsNeedNone() {
    assertThat(DELETING).allMatch(withFree(RESERVE / 4)::admits);
    assertThat(DELETING).noneMatch(withFree(RESERVE / 4 - 1)::admits);
    assertThat(withFree(0).admits(new Operation.Read("k", ReadLevel.EVENTUAL, 0))).isTrue();
  }

  @Test
  void rowsOfOtherNodesLeaveThatQuarterToo() {
    List<Row> put = List.of(new Row(ONE, Optional.of(ONE)));
    try (RowStore rows = new RocksRowStore(folder.resolve("rows"), damage -> {})) {
      withFree(RESERVE / 4).guard(rows).write(put);
      RowStore full = withFree(RESERVE / 4 - 1).guard(rows);
      assertThatThrownBy(() -> full.write(put)).isInstanceOf(StoreFailedException.class);
      assertThat(rows.get(ONE)).isPresent();
      full.write(List.of(new Row(ONE, Optional.empty())));
      assertThat(rows.get(ONE)).isEmpty();
    }
  }

  @Test
  void aNewCopyIsRefusedRightAfterTheDiskHasFilled() {
    AtomicLong free = new AtomicLong(2 * RESERVE);
    DiskBudget.Room room = withFree(free::get).newBudget().roomOf("group");
    assertThat(room.claim(1, DiskBudget.Purpose.NEW_COPY)).isTrue();
    free.set(RESERVE);
    assertThat(room.claim(1, DiskBudget.Purpose.NEW_COPY)).isFalse();
  }
}
