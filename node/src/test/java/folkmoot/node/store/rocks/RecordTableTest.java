package folkmoot.node.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordTableTest {
  private static final byte[] BYTES = {0, 1, (byte) 0xff};

  private final Random random = new Random(1);

  /** Many keys are prefixes of others, or differ only far behind. */
  private byte[] key() {
    byte[] key = new byte[1 + random.nextInt(12)];
    key[0] = (byte) random.nextInt(10);
    for (int at = Math.max(1, key.length - 3); at < key.length; at++)
      key[at] = BYTES[random.nextInt(BYTES.length)];
    return key;
  }

  private Optional<byte[]> value() {
    if (random.nextInt(5) == 0) return Optional.empty();
    byte[] value = new byte[random.nextInt(random.nextInt(100) == 0 ? 100_000 : 600)];
    random.nextBytes(value);
    return Optional.of(value);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itIsASortedMapAlsoWhenItIsUsedAgain(boolean isLarge) {
    RecordTable table = new RecordTable(KeyHash.of(random));
    for (int life = 0; life < 2; life++) {
      try (RecordTable _ = isLarge ? table.enlarged() : table) {
        NavigableMap<byte[], Optional<byte[]>> model = new TreeMap<>(Arrays::compareUnsigned);
        for (int step = 0; step < 3000; step++) {
          byte[] key = key();
          assertThat(text(table.get(key, Integer.MAX_VALUE))).isEqualTo(text(model.get(key)));
          model.put(key, value());
          table.putAll(Map.of(ByteBuffer.wrap(key), model.get(key)));
          if (random.nextInt(60) == 0) assertSameRange(table, model);
        }
      }
    }
  }

  private void assertSameRange(RecordTable table, NavigableMap<byte[], Optional<byte[]>> model) {
    byte[][] ends = {key(), key()};
    Arrays.sort(ends, Arrays::compareUnsigned);
    boolean descends = random.nextBoolean();
    var within = model.subMap(ends[0], true, ends[1], descends);
    List<String> expected = new ArrayList<>();
    (descends ? within.descendingMap() : within)
        .forEach((key, value) -> expected.add(HexFormat.of().formatHex(key) + text(value)));
    List<String> found = new ArrayList<>();
    TableCursor changes =
        new TableCursor(table, new KeyRange(ends[0], ends[1], descends), ends[descends ? 1 : 0]);
    while (changes.next())
      found.add(
          HexFormat.of().formatHex(changes.key()) + text(Optional.ofNullable(changes.value())));
    assertThat(found).isEqualTo(expected);
  }

  private static String text(Optional<byte[]> value) {
    if (value == null) return " unknown";
    return value.map(bytes -> " " + bytes.length + " " + Arrays.hashCode(bytes)).orElse(" deleted");
  }

  @Test
  void valuesThatAreReplacedTakeNoFurtherMemory() {
    try (RecordTable table = new RecordTable(KeyHash.of(random)).enlarged()) {
      for (int step = 0; step < 20_000; step++) {
        byte[] key = {1, (byte) (step % 10)};
        table.putAll(Map.of(ByteBuffer.wrap(key), Optional.of(new byte[random.nextInt(1000)])));
      }
      assertThat(table.bytes()).isLessThan(200_000);
    }
  }
}
