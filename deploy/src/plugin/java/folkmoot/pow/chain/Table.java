package folkmoot.pow.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.node.store.RowStore;
import folkmoot.node.store.RowStore.Row;
import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Gives a group its part of the database of the engine, and collects changes for one atomic write.
 * Each key begins with the storage name of the group and a zero byte.
 */
public final class Table {
  private final RowStore store;
  private final byte[] prefix;
  private final SortedMap<byte[], Row> uncommitted = new TreeMap<>(Arrays::compareUnsigned);
  private long uncommittedBytes;

  public Table(RowStore store, String storageName) {
    this.store = store;
    this.prefix = (storageName + '\0').getBytes(UTF_8);
  }

  /** Deletes the tables with these storage names. */
  public static void drop(RowStore store, Predicate<String> isDeleted) {
    byte[] end = {(byte) 0xff};
    Optional<Row> next = first(store, new byte[0], end);
    while (next.isPresent()) {
      String name = new String(next.get().key(), UTF_8).split("\0", 2)[0];
      byte[] after = (name + '\1').getBytes(UTF_8);
      synchronized (store) {
        if (isDeleted.test(name)) store.delete(next.get().key(), after);
      }
      next = first(store, after, end);
    }
  }

  private static Optional<Row> first(RowStore store, byte[] from, byte[] to) {
    List<Row> found = new ArrayList<>();
    store.forEach(
        from,
        to,
        row -> {
          found.add(row);
          return false;
        });
    return found.stream().findFirst();
  }

  /** Begins the key of a row of this kind. */
  ByteWriter key(char kind) {
    return new ByteWriter().fixed(prefix).code(kind);
  }

  /** Reads a row, committed or not. */
  <T> Optional<T> get(ByteWriter key, Function<ByteReader, T> reader) {
    Row changed = uncommitted.get(key.toBytes());
    Optional<byte[]> value = changed == null ? store.get(key.toBytes()) : changed.value();
    return value.map(bytes -> ByteReader.readAll(bytes, reader));
  }

  /** Reads the committed rows of a range until they have at least so many bytes. */
  <T> List<T> scan(ByteWriter from, ByteWriter to, int bytes, Function<ByteReader, T> reader) {
    List<T> found = new ArrayList<>();
    int[] left = {bytes};
    store.forEach(
        from.toBytes(),
        to.toBytes(),
        row -> {
          byte[] value = row.value().orElseThrow();
          found.add(ByteReader.readAll(value, reader));
          left[0] -= value.length;
          return left[0] > 0;
        });
    return found;
  }

  void put(ByteWriter key, UnaryOperator<ByteWriter> value) {
    change(key.toBytes(), Optional.of(value.apply(new ByteWriter()).toBytes()));
  }

  void delete(ByteWriter key) {
    change(key.toBytes(), Optional.empty());
  }

  private void change(byte[] key, Optional<byte[]> value) {
    uncommitted.put(key, new Row(key, value));
    uncommittedBytes += key.length + value.map(bytes -> bytes.length).orElse(0);
  }

  long uncommittedBytes() {
    return uncommittedBytes;
  }

  /** Makes all changes durable. If the disk refuses, this forgets them all and throws. */
  void commit() {
    if (uncommitted.isEmpty()) return;
    List<Row> rows = List.copyOf(uncommitted.values());
    uncommitted.clear();
    uncommittedBytes = 0;
    // All groups share the store, and it allows one writer at a time.
    synchronized (store) {
      store.write(rows);
    }
  }
}
