package folkmoot.node.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.store.rocks.SyncedRocks.Range;
import folkmoot.node.store.rocks.SyncedRocks.Row;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

class SyncedRocksTest {
  @TempDir Path folder;

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static Row row(String key, String value) {
    return new Row(bytes(key), bytes(value));
  }

  private static List<String> all(SyncedRocks rocks) throws RocksDBException {
    List<String> all = new ArrayList<>();
    rocks.forEach(row -> all.add(new String(row.key(), StandardCharsets.UTF_8)));
    return all;
  }

  @Test
  void aBatchDeletesItsRangesBeforeItWritesItsRows() throws RocksDBException {
    try (SyncedRocks rocks = new SyncedRocks(folder)) {
      rocks.write(List.of(), List.of(row("b2", "x"), row("a", "x"), row("b1", "x"), row("c", "x")));
      assertThat(all(rocks)).containsExactly("a", "b1", "b2", "c");
      rocks.write(List.of(new Range(bytes("b"), bytes("c"))), List.of(row("b2", "new")));
    }
    try (SyncedRocks again = new SyncedRocks(folder)) {
      assertThat(all(again)).containsExactly("a", "b2", "c");
      assertThat(again.get(bytes("b2"))).isEqualTo(bytes("new"));
      assertThat(again.get(bytes("b1"))).isNull();
    }
  }

  @Test
  void aClosedOneRefusesInsteadOfCrashingTheProcess() throws RocksDBException {
    SyncedRocks rocks = new SyncedRocks(folder);
    rocks.close();
    assertThatThrownBy(() -> rocks.get(bytes("a"))).hasMessageContaining(folder.toString());
    assertThatThrownBy(() -> rocks.write(List.of(), List.of(row("a", "x"))))
        .hasMessageContaining("closed");
  }
}
