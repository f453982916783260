package folkmoot.node.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.RecordCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GapCursorTest {
  private final EmptyRanges empty = new EmptyRanges();

  /** A deleted key stays as a tombstone, with the value false. */
  private final TreeMap<byte[], Boolean> family = new TreeMap<>(Arrays::compareUnsigned);

  private long passedTombstones;

  private static byte[] key(int number) {
    return ByteBuffer.allocate(4).putInt(number).array();
  }

  private void put(int number) {
    family.put(key(number), true);
    empty.put(key(number));
  }

  private RecordCursor open(NavigableMap<byte[], Boolean> range, byte[] first) {
    RecordCursor cursor =
        new RecordCursor() {
          private Iterator<Map.Entry<byte[], Boolean>> rest;
          private byte[] key;

          @Override
          public void seek(byte[] from) {
            rest =
                range.entrySet().stream()
                    .dropWhile(entry -> range.comparator().compare(entry.getKey(), from) < 0)
                    .iterator();
          }

          @Override
          public boolean next() {
            while (rest.hasNext()) {
              Map.Entry<byte[], Boolean> entry = rest.next();
              key = entry.getKey();
              if (entry.getValue()) return true;
              passedTombstones++;
            }
            return false;
          }

          @Override
          public byte[] key() {
            return key;
          }

          @Override
          public byte[] value() {
            return key;
          }

          @Override
          public void close() {}
        };
    cursor.seek(first);
    return cursor;
  }

  private NavigableMap<byte[], Boolean> range(int lower, int upper, boolean descends) {
    NavigableMap<byte[], Boolean> range = family.subMap(key(lower), true, key(upper), false);
    return descends ? range.descendingMap() : range;
  }

  /** Each tombstone takes a tenth of a millisecond. */
  private List<byte[]> read(int lower, int upper, boolean descends, int limit) {
    List<byte[]> keys = new ArrayList<>();
    try (RecordCursor cursor =
        new GapCursor(
            empty,
            key(lower),
            key(upper),
            descends,
            first -> open(range(lower, upper, descends), first),
            () -> 100_000 * passedTombstones)) {
      while (keys.size() < limit && cursor.next()) keys.add(cursor.key());
    }
    return keys;
  }

  @ParameterizedTest
  @CsvSource({"0, 1000", "10, 1000", "0, 990", "10, 990"})
  void tombstonesArePassedOnlyOnce(int firstGone, int endOfGone) {
    for (boolean descends : new boolean[] {false, true}) {
      empty.clear();
      for (int number = 0; number < 1000; number++)
        family.put(key(number), number < firstGone || number >= endOfGone);
      List<byte[]> first = read(0, 1000, descends, 100);
      long passed = passedTombstones;
      assertThat(read(0, 1000, !descends, 100)).hasSameSizeAs(first);
      put(500);
      assertThat(read(0, 1000, descends, 100)).hasSize(first.size() + 1);
      // A descent lands on the first key of a gap.
      assertThat(passedTombstones).isBetween(passed, passed + 2);
    }
  }

  @Test
  void noRecordIsEverSkipped() {
    Random random = new Random(1);
    for (int step = 0; step < 20_000; step++) {
      int at = random.nextInt(60);
      if (random.nextInt(4) == 0) put(at);
      else family.put(key(at), false);
      int lower = random.nextInt(60);
      int upper = lower + 1 + random.nextInt(60 - lower);
      boolean descends = random.nextBoolean();
      int limit = 1 + random.nextInt(8);
      assertThat(read(lower, upper, descends, limit))
          .containsExactlyElementsOf(
              range(lower, upper, descends).entrySet().stream()
                  .filter(Map.Entry::getValue)
                  .map(Map.Entry::getKey)
                  .limit(limit)
                  .toList());
    }
  }
}
