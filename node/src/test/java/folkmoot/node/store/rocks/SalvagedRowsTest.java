package folkmoot.node.store.rocks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

@Tag("long")
class SalvagedRowsTest {
  @TempDir private Path folder;
  @TempDir private Path scratch;
  private final Random random = new Random(Long.getLong("folkmoot.seed", 1));
  private final SortedMap<String, String> latest = new TreeMap<>();

  /** The next opening moves these rows into a table. */
  private void write(int step, String... prefixes) throws RocksDBException {
    List<SyncedRocks.Row> rows = new ArrayList<>();
    for (String prefix : prefixes) {
      for (int number = 100; number < 400; number += step) {
        byte[] value = new byte[40];
        random.nextBytes(value);
        latest.put(prefix + number, new String(value, ISO_8859_1));
        rows.add(new SyncedRocks.Row((prefix + number).getBytes(ISO_8859_1), value));
      }
    }
    try (SyncedRocks rocks = new SyncedRocks(folder)) {
      rocks.write(List.of(), rows);
    }
  }

  @Test
  void aBitInATableTakesNoRowOutsideItAndNoneThatIsNewer() throws IOException, RocksDBException {
    write(1, "a", "b", "c");
    write(1, "b");
    write(10, "b");
    Path table;
    try (Stream<Path> files = Files.list(folder)) {
      table = files.filter(file -> file.toString().endsWith(".sst")).sorted().toList().get(1);
    }
    byte[] whole = Files.readAllBytes(table);
    int withGaps = 0;
    // The end of a table has its filter, its index, its properties and its footer.
    for (int fromEnd = 1; fromEnd < whole.length; fromEnd += 1 + fromEnd / 3) {
      byte[] damaged = whole.clone();
      damaged[whole.length - fromEnd] ^= (byte) (1 << random.nextInt(8));
      Files.write(table, damaged);
      Map<String, String> found = new TreeMap<>();
      List<String> gaps = new ArrayList<>();
      try (SalvagedRows rows = SalvagedRows.open(folder, scratch)) {
        rows.forEach(
            new byte[] {0},
            new byte[] {(byte) 0xff},
            (key, value) -> found.put(new String(key, ISO_8859_1), new String(value, ISO_8859_1)),
            (from, to) -> gaps.add(new String(from, ISO_8859_1)));
      }
      String about = "byte " + fromEnd + " from the end";
      assertThat(latest.entrySet().containsAll(found.entrySet())).as(about).isTrue();
      assertThat(latest.keySet().stream().filter(key -> !found.containsKey(key)))
          .as(about)
          .allMatch(key -> !gaps.isEmpty() && key.startsWith("b") && !key.endsWith("0"));
      if (!gaps.isEmpty()) withGaps++;
    }
    assertThat(withGaps).isGreaterThan(10);
  }
}
