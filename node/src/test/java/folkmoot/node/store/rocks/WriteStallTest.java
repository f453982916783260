package folkmoot.node.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStore.Change;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand.Put;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

class WriteStallTest {
  @TempDir private Path folder;

  @Test
  void aFlushThatIsRefusedWhileWritesAreStoppedIsRepeated() throws RocksDBException {
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try (RocksStores owner =
            RocksStores.open(folder.resolve("owner"), RocksSettings.DEFAULT, new Random(1));
        ColumnFamilyOptions options = new ColumnFamilyOptions().setMaxWriteBufferNumber(2);
        DBOptions creating = new DBOptions().setCreateIfMissing(true);
        WriteOptions writing = new WriteOptions();
        FlushOptions waiting = new FlushOptions();
        RocksDB database =
            RocksDB.open(
                creating,
                folder.resolve("stalled").toString(),
                List.of(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, options)),
                handles)) {
      RocksFamilies families = new RocksFamilies(database, options, writing, waiting, handles);
      owner.use();
      try (StateStore store =
          new RocksStateStore("group", owner, database, families, StateRules.paper())) {
        store.apply(List.of(new Change(1, 1, 0, Optional.of(new Put("a", new byte[200_000])))));
        stopWrites(database);
        store.startFlush();
        assertThat(store.flushedIndex()).isZero();

        database.continueBackgroundWork();
        database.flush(waiting);
        store.startFlush();
        // This waits for the flushes that have begun, and begins none.
        database.pauseBackgroundWork();
        assertThat(store.flushedIndex()).isEqualTo(1);
      } finally {
        families.close();
      }
    }
  }

  /** Fills all memtables of another family while nothing is flushed. */
  private static void stopWrites(RocksDB database) throws RocksDBException {
    database.pauseBackgroundWork();
    try (FlushOptions starting =
        new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true)) {
      for (byte key = 0; key < 2; key++) {
        database.put(new byte[] {key}, new byte[1]);
        database.flush(starting);
      }
    }
    assertThat(database.getLongProperty("rocksdb.is-write-stopped")).isEqualTo(1);
  }
}
