package folkmoot.node.store.rocks;

import folkmoot.node.health.DiskCalls;
import folkmoot.node.store.RowStore;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.health.DiskCall;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.rocksdb.RocksDBException;

/** A {@link RowStore} in a RocksDB of its own. */
public final class RocksRowStore implements RowStore {
  private final Path folder;
  private final SyncedRocks rocks;
  private final Consumer<String> damage;

  /**
   * Opens the database in this folder, or creates one.
   *
   * @param damage is told, on any thread, of each damage that a call meets
   */
  public RocksRowStore(Path folder, Consumer<String> damage) {
    this.damage = damage;
    this.folder = folder;
    try {
      this.rocks = new SyncedRocks(folder);
    } catch (RocksDBException failed) {
      throw noted(RocksFailure.of("cannot open the data in " + folder, failed));
    }
  }

  /** Makes all further calls known to the node. */
  public void watch(DiskCalls calls) {
    rocks.watch(calls, DiskCall.ROW_WRITE);
  }

  @Override
  public Optional<byte[]> get(byte[] key) {
    try {
      return Optional.ofNullable(rocks.get(key));
    } catch (RocksDBException failed) {
      throw unreadable(failed);
    }
  }

  @Override
  public void forEach(byte[] from, byte[] to, Predicate<Row> each) {
    read(from, to, false, each);
  }

  @Override
  public void forEachDescending(byte[] from, byte[] to, Predicate<Row> each) {
    read(from, to, true, each);
  }

  private void read(byte[] from, byte[] to, boolean descends, Predicate<Row> each) {
    try {
      rocks.forEach(
          new SyncedRocks.Range(from, to),
          descends,
          row -> each.test(new Row(row.key(), Optional.of(row.value()))));
    } catch (RocksDBException failed) {
      throw unreadable(failed);
    }
  }

  public TableFiles tables() {
    return rocks::liveTables;
  }

  private StoreFailedException unreadable(RocksDBException failed) {
    return noted(RocksFailure.of("cannot read the data in " + folder, failed));
  }

  private StoreFailedException noted(StoreFailedException failure) {
    if (failure.isForDamage()) damage.accept(failure.getMessage());
    return failure;
  }

  @Override
  public void write(List<Row> rows) {
    write(
        List.of(),
        rows.stream()
            .map(row -> new SyncedRocks.Row(row.key(), row.value().orElse(null)))
            .toList());
  }

  @Override
  public void delete(byte[] from, byte[] to) {
    write(List.of(new SyncedRocks.Range(from, to)), List.of());
  }

  private void write(List<SyncedRocks.Range> deleted, List<SyncedRocks.Row> rows) {
    try {
      rocks.write(deleted, rows);
    } catch (RocksDBException failed) {
      throw noted(RocksFailure.of("cannot write the data in " + folder, failed));
    }
  }

  @Override
  public void close() {
    rocks.close();
  }
}
