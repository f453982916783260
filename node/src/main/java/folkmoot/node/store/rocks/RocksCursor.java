package folkmoot.node.store.rocks;

import folkmoot.node.store.RecordCursor;
import folkmoot.node.store.StoreFailedException;
import java.util.List;
import java.util.function.BiFunction;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** The records of a column family as they were when its iterator was made. */
final class RocksCursor implements RecordCursor {
  private final RocksIterator records;
  private final RocksCalls calls;
  private final boolean descends;
  private final BiFunction<String, RocksDBException, StoreFailedException> failure;
  private List<AbstractNativeReference> alsoClosed = List.of();
  private boolean begun;

  /** Takes the iterator over, and closes it. */
  RocksCursor(
      RocksCalls calls,
      RocksIterator records,
      byte[] from,
      boolean descends,
      BiFunction<String, RocksDBException, StoreFailedException> failure) {
    this.calls = calls;
    this.failure = failure;
    this.records = records;
    this.descends = descends;
    seek(from);
  }

  /** Takes over what the iterator needs while it is open. */
  RocksCursor closing(AbstractNativeReference... needed) {
    alsoClosed = List.of(needed);
    return this;
  }

  @Override
  public void seek(byte[] from) {
    if (descends) calls.move(() -> records.seekForPrev(from));
    else calls.move(() -> records.seek(from));
    begun = false;
  }

  @Override
  public boolean next() {
    if (begun && descends) calls.move(records::prev);
    else if (begun) calls.move(records::next);
    begun = true;
    if (records.isValid()) return true;
    try {
      // An iterator that meets damage is merely "not valid"; only its status tells.
      records.status();
      return false;
    } catch (RocksDBException failed) {
      throw failure.apply("cannot scan", failed);
    }
  }

  @Override
  public byte[] key() {
    return records.key();
  }

  @Override
  public byte[] value() {
    return records.value();
  }

  @Override
  public void close() {
    records.close();
    alsoClosed.forEach(AbstractNativeReference::close);
  }
}
