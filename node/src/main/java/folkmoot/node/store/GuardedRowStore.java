package folkmoot.node.store;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Refuses to store rows as a full disk would, but before the disk is full. It always deletes. */
public record GuardedRowStore(RowStore rows, BooleanSupplier hasRoom) implements RowStore {
  @Override
  public Optional<byte[]> get(byte[] key) {
    return rows.get(key);
  }

  @Override
  public void forEach(byte[] from, byte[] to, Predicate<Row> each) {
    rows.forEach(from, to, each);
  }

  @Override
  public void forEachDescending(byte[] from, byte[] to, Predicate<Row> each) {
    rows.forEachDescending(from, to, each);
  }

  @Override
  public void write(List<Row> written) {
    if (!hasRoom.getAsBoolean() && written.stream().anyMatch(row -> row.value().isPresent()))
      throw StoreFailedException.forWantOfRoom("the disk is full up to its reserve", null);
    rows.write(written);
  }

  @Override
  public void delete(byte[] from, byte[] to) {
    rows.delete(from, to);
  }

  @Override
  public void close() {
    rows.close();
  }
}
