package folkmoot.node.store.rocks;

import folkmoot.node.store.ChildStaging;
import folkmoot.node.store.RecordLayout;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.split.SplitRule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Writes each child into the column family that a snapshot of it would get; see {@link
 * RocksStaging}.
 */
final class RocksChildStaging implements ChildStaging {

  /** The records of one batch of entries may together exceed the memory. */
  private static final int MAX_BATCH_BYTES = 1 << 20;

  private final RocksStores stores;
  private final RocksDB database;
  private final RocksFamilies families;
  private final List<String> groups;
  private final WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
  private final WriteBatch batch = new WriteBatch();

  /** The groups of the children that this writes, and that are not finished. */
  private final List<String> unfinished = new ArrayList<>();

  /** A child that was finished before has null. */
  private final ColumnFamilyHandle[] handles;

  private long batchBytes;

  RocksChildStaging(
      RocksStores stores,
      RocksDB database,
      RocksFamilies families,
      List<String> groups,
      SplitRule rule) {
    this.stores = stores;
    this.database = database;
    this.families = families;
    this.groups = groups;
    this.handles = new ColumnFamilyHandle[groups.size()];
    stores.beginFill(groups);
    try {
      for (String group : groups)
        if (rule.mayWriteChild(
            storedIndex(families.staged(group)), storedIndex(families.find(group))))
          unfinished.add(group);
      List<RocksFamily> staged = families.stageAll(unfinished);
      for (int at = 0; at < staged.size(); at++)
        handles[groups.indexOf(unfinished.get(at))] = staged.get(at).handle();
    } catch (RocksDBException failed) {
      close();
      throw RocksFailure.of("cannot create the new partitions", failed);
    }
  }

  private long storedIndex(Optional<RocksFamily> family) throws RocksDBException {
    byte[] stored =
        family.isEmpty() ? null : database.get(family.get().handle(), RecordLayout.PROGRESS_KEY);
    return stored == null ? 0 : RecordLayout.Progress.decode(stored).applied().index();
  }

  @Override
  public boolean isFinished() {
    return unfinished.isEmpty();
  }

  @Override
  public void put(int child, byte[] key, byte[] value) {
    if (handles[child] == null) return;
    try {
      if (value == null) batch.delete(handles[child], key);
      else batch.put(handles[child], key, value);
    } catch (RocksDBException failed) {
      throw RocksFailure.of("cannot fill a new partition", failed);
    }
    batchBytes += key.length + (value == null ? 0L : value.length);
    if (batchBytes >= MAX_BATCH_BYTES) write();
  }

  @Override
  public void write() {
    if (batchBytes == 0) return;
    try {
      database.write(unlogged, batch);
    } catch (RocksDBException failed) {
      throw RocksFailure.of("cannot fill a new partition", failed);
    }
    batch.clear();
    batchBytes = 0;
  }

  @Override
  public void finish(List<RecordLayout.Progress> progress) {
    // Without families, RocksDB would flush all of them.
    if (isFinished()) return;
    if (!Collections.disjoint(unfinished, stores.damage().all().keySet()))
      throw new StoreFailedException("a file of a new partition is damaged", null);
    stores.damage().requireRoomToWait();
    for (int child = 0; child < handles.length; child++)
      put(child, RecordLayout.PROGRESS_KEY, progress.get(child).encoded());
    write();
    // By default a flush first waits for compactions, while the keyspace serves nothing.
    try (FlushOptions waiting = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
      database.flush(waiting, Arrays.stream(handles).filter(Objects::nonNull).toList());
    } catch (RocksDBException failed) {
      throw RocksFailure.of("cannot flush the new partitions", failed);
    }
    unfinished.clear();
  }

  @Override
  public void close() {
    batch.close();
    unlogged.close();
    families.forget(unfinished);
    unfinished.forEach(stores.damage()::remove);
    stores.endFill(groups);
  }
}
