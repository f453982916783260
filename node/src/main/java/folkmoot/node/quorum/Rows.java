package folkmoot.node.quorum;

import folkmoot.node.store.RowStore;
import folkmoot.node.store.RowStore.Row;
import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.KeyStateCodec;
import folkmoot.protocol.quorum.Writer;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Names the rows of a partition. Each key begins with the id of the group, a zero byte, and a
 * letter for the kind:
 *
 * <ul>
 *   <li>{@code p}: the {@link Progress};
 *   <li>{@code s}, key: the state of a key;
 *   <li>{@code d}, key: the key is deleted, and that is kept;
 *   <li>{@code w}, writer, count: the keys of consecutive writes, the last of which has this count;
 *   <li>{@code x}, time, key: a version of the key expires then.
 * </ul>
 */
final class Rows {
  private static final byte[] NOTHING = {};

  /** The keys of consecutive writes of one writer. */
  record Writes(Writer writer, long first, List<String> keys) {
    long last() {
      return first + keys.size() - 1;
    }
  }

  private final byte[] group;

  Rows(String group) {
    this.group = bytes(group + '\0');
  }

  /** The groups that have rows. */
  static SortedSet<String> groups(RowStore store) {
    SortedSet<String> groups = new TreeSet<>();
    byte[] last = {(byte) 0xff};
    byte[][] next = {new byte[0]};
    while (next[0] != null) {
      byte[] from = next[0];
      next[0] = null;
      store.forEach(
          from,
          last,
          row -> {
            String key = new String(row.key(), StandardCharsets.UTF_8);
            String group = key.substring(0, key.indexOf('\0'));
            groups.add(group);
            next[0] = new Rows(group).end();
            return false;
          });
    }
    return groups;
  }

  /** The first key of the rows of this group. */
  byte[] begin() {
    return group;
  }

  /** The first key after them. */
  byte[] end() {
    return after(group);
  }

  byte[] progress() {
    return key('p');
  }

  Row progress(Progress progress) {
    return new Row(progress(), Optional.of(progress.toBytes()));
  }

  byte[] state(String key) {
    return key('s', bytes(key));
  }

  byte[] state(byte[] key) {
    return key('s', key);
  }

  Row state(String key, Optional<KeyState> state) {
    return new Row(state(key), state.map(KeyStateCodec::encode));
  }

  byte[] endOfStates() {
    return key('t');
  }

  Row deleted(String key, boolean isDeleted) {
    return new Row(deleted(key), isDeleted ? Optional.of(NOTHING) : Optional.empty());
  }

  byte[] deleted(String key) {
    return key('d', bytes(key));
  }

  Row expiry(long micros, String key, boolean isSet) {
    return new Row(
        join(expiries(micros), bytes(key)), isSet ? Optional.of(NOTHING) : Optional.empty());
  }

  /** Returns the first key of the rows of this time of expiry. */
  byte[] expiries(long micros) {
    return key('x', ByteBuffer.allocate(Long.BYTES).putLong(micros).array());
  }

  String nameInExpiry(Row row) {
    int start = group.length + 1 + Long.BYTES;
    return new String(row.key(), start, row.key().length - start, StandardCharsets.UTF_8);
  }

  byte[] endOfDeleted() {
    return key('e');
  }

  /** The name of the key in the row of a state or of a deletion. */
  String nameIn(Row row) {
    int start = group.length + 1;
    return new String(row.key(), start, row.key().length - start, StandardCharsets.UTF_8);
  }

  Row writes(Writes writes) {
    ByteWriter into = new ByteWriter();
    into.number(writes.first()).list(writes.keys(), into::text);
    return new Row(writes(writes.writer(), writes.last()), Optional.of(into.toBytes()));
  }

  byte[] writes(Writer writer, long count) {
    byte[] number = ByteBuffer.allocate(Long.BYTES).putLong(count).array();
    return key('w', writer(writer), number);
  }

  byte[] endOfWrites(Writer writer) {
    return after(key('w', writer(writer)));
  }

  private static byte[] writer(Writer writer) {
    byte[] life = ByteBuffer.allocate(Long.BYTES).putLong(writer.life()).array();
    return join(bytes(writer.nodeId() + '\0'), life);
  }

  static Writes readWrites(Writer writer, Row row) {
    return ByteReader.readAll(
        row.value().orElseThrow(),
        from -> new Writes(writer, from.number(), from.list(from::text)));
  }

  private byte[] key(char kind, byte[]... parts) {
    byte[] head = Arrays.copyOf(group, group.length + 1);
    head[group.length] = (byte) kind;
    return join(head, join(parts));
  }

  private static byte[] join(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (byte[] part : parts) all.writeBytes(part);
    return all.toByteArray();
  }

  /** The first key that does not begin with this one. */
  private static byte[] after(byte[] key) {
    byte[] next = key.clone();
    int at = next.length - 1;
    while (next[at] == (byte) 0xff) at--;
    next[at]++;
    return Arrays.copyOf(next, at + 1);
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
