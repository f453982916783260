package folkmoot.node.store.rocks;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BinaryOperator;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Writes tables into one column family, each as a whole or not at all. */
record FamilyWriter(
    RocksStores stores, RocksDB database, RocksFamily family, WriteOptions unlogged) {

  void toMemtable(RecordTable table) throws RocksDBException {
    if (table.isEmpty()) return;
    try (WriteBatch batch = new WriteBatch()) {
      for (int number = 0; number < table.size(); number++) {
        byte[] key = table.keys().get(number);
        if (table.isDeleted(number)) batch.delete(family.handle(), key);
        else batch.put(family.handle(), key, table.value(number, Integer.MAX_VALUE));
      }
      stores.calls().write(() -> database.write(unlogged, batch));
    }
  }

  /** An ingestion reads older files, so a damaged family takes the table into its memtable. */
  void toFiles(RecordTable table, SortedFiles.Layout layout) throws RocksDBException {
    if (family.isDamaged()) toMemtable(table);
    else toFiles(table, layout, (key, record) -> record, List.of());
  }

  /** See {@link SortedFiles#ingest}. */
  void toFiles(
      RecordTable table,
      SortedFiles.Layout layout,
      BinaryOperator<byte[]> complete,
      List<Path> staged)
      throws RocksDBException {
    stores.damage().requireRoomToWait();
    stores
        .calls()
        .write(() -> stores.sortedFiles().ingest(family.handle(), table, layout, complete, staged));
    family.countFlush();
  }

  /** While compactions are behind, RocksDB slows down the writes to memtables, but no ingestion. */
  boolean needsMemtable() throws RocksDBException {
    return family.isDamaged()
        || database.getLongProperty("rocksdb.actual-delayed-write-rate") > 0
        || database.getLongProperty("rocksdb.is-write-stopped") > 0;
  }
}
