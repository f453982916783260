package folkmoot.node.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.RowStore;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.Dot;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.KeyStateCodec;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.quorum.Roster;
import folkmoot.protocol.quorum.Version;
import folkmoot.protocol.quorum.Writer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Counts the bytes that a partition reads from its store. */
class PartitionCostTest {
  private static final int MIB = 1 << 20;
  private static final int KEYS = 120;
  private static final Writer SELF = new Writer("n1", 1);

  private static final class CountingStore implements RowStore {
    final TreeMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
    long bytesRead;
    long rowsRead;

    @Override
    public Optional<byte[]> get(byte[] key) {
      Optional<byte[]> value = Optional.ofNullable(rows.get(key));
      bytesRead += value.map(bytes -> bytes.length).orElse(0);
      rowsRead++;
      return value;
    }

    @Override
    public void forEach(byte[] from, byte[] to, Predicate<Row> each) {
      for (byte[] key : rows.subMap(from, to).keySet())
        if (!each.test(new Row(key, get(key)))) return;
    }

    @Override
    public void write(List<Row> changes) {
      for (Row row : changes) rows.compute(row.key(), (key, old) -> row.value().orElse(null));
    }

    @Override
    public void delete(byte[] from, byte[] to) {
      rows.subMap(from, to).clear();
    }

    @Override
    public void close() {}
  }

  private final CountingStore store = new CountingStore();
  private final Rows rows = new Rows("g");
  private final QuorumRules rules = QuorumRules.standard();
  private final Roster roster = new Roster(1, new TreeMap<>(Map.of("n1", SELF)));
  private final Partition partition =
      new Partition(
          "g",
          store,
          ConflictPolicy.LWW,
          rules,
          Progress.begin(SELF, roster, true, rules.fill()).withKeys(KEYS, 0),
          () -> 0);

  private void fill(String prefix, int keys, Optional<Version> version) {
    byte[] state =
        KeyStateCodec.encode(new KeyState.Latest(1, new Dot(SELF, 1), Optional.empty(), version));
    for (int i = 0; i < keys; i++) store.rows.put(rows.state(prefix + i), state);
  }

  private PartitionReader.Found scan(Optional<String> after) {
    store.bytesRead = 0;
    return partition
        .reader()
        .scan(
            new ScanRange("", after, 1000, MIB)
                .within(ScanRange.Bounds.NONE.with(ScanRange.Content.KEYS)),
            0);
  }

  @Test
  void aScanOfKeysEndsItsPagesEarlyAndMissesNone() {
    fill("k", KEYS, Optional.of(new Version(1, new byte[MIB])));
    List<String> keys = new ArrayList<>();
    Optional<String> after = Optional.empty();
    for (boolean more = true; more; ) {
      PartitionReader.Found page = scan(after);
      assertThat(store.bytesRead).isLessThan(18 * MIB);
      page.items().forEach(item -> keys.add(item.key()));
      after = Optional.of(page.items().get(page.items().size() - 1).key());
      more = page.hasMore();
    }
    assertThat(keys).hasSize(KEYS).doesNotHaveDuplicates();
  }

  @Test
  void deletedKeysEndAPageOrLeaveARestToRead() {
    fill("a", 1, Optional.of(new Version(1, new byte[1])));
    fill("b", 40_000, Optional.empty());
    fill("c", 1, Optional.of(new Version(1, new byte[1])));
    PartitionReader.Found found = scan(Optional.empty());
    assertThat(found.hasMore()).isTrue();
    assertThat(found.rest()).isEmpty();
    assertThat(store.rowsRead).isLessThan(20_000);
    Optional<String> after = Optional.of("a0");
    do {
      store.rowsRead = 0;
      found = scan(after);
      assertThat(store.rowsRead).isLessThan(20_000);
      after = found.rest().flatMap(ScanRange::after);
    } while (after.isPresent());
    assertThat(found.items()).extracting(ScanRange.Item::key).containsExactly("c0");
  }

  @Test
  void aStatusReadsFewValues() {
    fill("k", KEYS, Optional.of(new Version(1, new byte[MIB])));
    Members members = new Members("n1", () -> roster, rules, node -> "dc", TreeSet::new);
    assertThat(ReplicaStatus.of(1, partition, members, true, 1, 100, 0).firstKeys()).isNotEmpty();
    assertThat(store.bytesRead).isLessThan(18 * MIB);
  }

  @Test
  void expiredValuesAreRemovedInParts() {
    fill("k", KEYS, Optional.of(new Version(1, new byte[MIB], 5)));
    for (int i = 0; i < KEYS; i++) store.write(List.of(rows.expiry(5, "k" + i, true)));
    for (int part = 0; part < 2; part++) {
      store.bytesRead = 0;
      partition.removeExpired(5, Optional.empty());
      assertThat(store.bytesRead).isLessThan(66 * MIB);
      store.write(partition.take().rows());
      partition.synced();
    }
    assertThat(partition.reader().expired(5, 1)).isEmpty();
  }
}
