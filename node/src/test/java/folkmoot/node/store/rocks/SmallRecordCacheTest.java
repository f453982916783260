package folkmoot.node.store.rocks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class SmallRecordCacheTest {
  private static final byte[] KEY = {'k'};
  private static final byte[] OLD = {'1'};
  private static final byte[] NEW = {'2'};

  private final SmallRecordCache.Table table =
      new SmallRecordCache.Table(1, 64 << 10, KeyHash.of(new Random(1)));
  private final SmallRecordCache cache = new SmallRecordCache(table);

  @Test
  void aRecordFollowsItsWrites() {
    cache.update(KEY, OLD);
    assertThat(cache.get(KEY)).as("a record that was never read").isNull();
    cache.add(KEY, OLD);
    cache.update(KEY, NEW);
    assertThat(cache.get(KEY)).isEqualTo(NEW);
    cache.update(KEY, null);
    assertThat(cache.get(KEY)).isNull();
  }

  @Test
  void aRecordThatGrowsIsForgotten() {
    cache.add(KEY, OLD);
    cache.update(KEY, new byte[SmallRecordCache.MOST_BYTES]);
    assertThat(cache.get(KEY)).isNull();
  }

  @Test
  void aFullCacheKeepsTheLatestRecordsAndNeverGivesAnOldOne() {
    Random random = new Random(1);
    byte[][] records = new byte[1000][];
    for (int step = 0; step < 50_000; step++) {
      int number = random.nextInt(records.length);
      byte[] key = ("key-" + number).getBytes(UTF_8);
      byte[] kept = cache.get(key);
      if (kept != null) assertThat(kept).isEqualTo(records[number]);
      records[number] = new byte[50 * random.nextInt(8)];
      random.nextBytes(records[number]);
      if (random.nextBoolean()) {
        cache.update(key, records[number]);
      } else {
        cache.add(key, records[number]);
        assertThat(cache.get(key)).isEqualTo(records[number]);
      }
    }
  }

  @Test
  void anotherKeyOrGroupOrStateDoesNotHaveTheRecord() {
    cache.add(KEY, OLD);
    SmallRecordCache other = new SmallRecordCache(table);
    other.add(new byte[] {'j'}, NEW);
    other.update(KEY, NEW);
    assertThat(other.get(KEY)).isNull();
    assertThat(cache.get(new byte[] {'j'})).isNull();
    assertThat(cache.get(KEY)).isEqualTo(OLD);
    cache.clear();
    assertThat(cache.get(KEY)).isNull();
  }
}
