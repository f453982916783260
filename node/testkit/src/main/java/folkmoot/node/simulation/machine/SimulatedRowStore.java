package folkmoot.node.simulation.machine;

import folkmoot.node.store.RowStore;
import folkmoot.node.store.StoreFailedException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Rows that outlive crashes. What is under way to the disk when it crashes has not come here. */
public final class SimulatedRowStore implements RowStore {
  private final TreeMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
  private final BooleanSupplier refuses;

  /**
   * @param refuses whether the disk takes nothing now
   */
  SimulatedRowStore(BooleanSupplier refuses) {
    this.refuses = refuses;
  }

  @Override
  public Optional<byte[]> get(byte[] key) {
    return Optional.ofNullable(rows.get(key));
  }

  @Override
  public void forEach(byte[] from, byte[] to, Predicate<Row> each) {
    for (Map.Entry<byte[], byte[]> row : rows.subMap(from, to).entrySet())
      if (!each.test(new Row(row.getKey(), Optional.of(row.getValue())))) return;
  }

  @Override
  public void write(List<Row> changes) {
    requireRoom();
    for (Row row : changes) {
      if (row.value().isPresent()) rows.put(row.key(), row.value().get());
      else rows.remove(row.key());
    }
  }

  @Override
  public void delete(byte[] from, byte[] to) {
    requireRoom();
    rows.subMap(from, to).clear();
  }

  private void requireRoom() {
    if (refuses.getAsBoolean()) throw StoreFailedException.forWantOfRoom("no room", null);
  }

  @Override
  public void close() {}
}
