package folkmoot.node.store;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps rows in the order of the bytes of their keys, without a log. Any thread may read; one may
 * write at a time. All methods throw {@link StoreFailedException} if the disk fails.
 */
public interface RowStore extends AutoCloseable {
  /**
   * A row to write, or one that was read.
   *
   * @param value empty to delete the row
   */
  record Row(byte[] key, Optional<byte[]> value) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Row row
          && Arrays.equals(key, row.key)
          && value.isPresent() == row.value.isPresent()
          && Arrays.equals(value.orElse(null), row.value.orElse(null));
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(key);
    }
  }

  Optional<byte[]> get(byte[] key);

  /**
   * Reads rows in their order.
   *
   * @param from the first key that is read
   * @param to the first key that is not read
   * @param each returns false to end
   */
  void forEach(byte[] from, byte[] to, Predicate<Row> each);

  /** Reads the same rows as {@link #forEach}, the last one first. */
  default void forEachDescending(byte[] from, byte[] to, Predicate<Row> each) {
    Deque<Row> rows = new ArrayDeque<>();
    forEach(from, to, rows::offerFirst);
    for (Row row : rows) if (!each.test(row)) return;
  }

  /** Writes all of it, or nothing; durable when this returns. */
  void write(List<Row> rows);

  /** Deletes all rows from the first key to the one before the second. */
  void delete(byte[] from, byte[] to);

  @Override
  void close();
}
