package folkmoot.node.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SmallRecordCacheTest {
  private static final byte[] KEY = {'k'};
  private static final byte[] OLD = {'1'};
  private static final byte[] NEW = {'2'};

  /** All keys of all groups meet in its one slot. */
  private final SmallRecordCache.Table table = new SmallRecordCache.Table(1);

  private final SmallRecordCache cache = new SmallRecordCache(table, 0);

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
  void anotherKeyOrGroupOrStateDoesNotHaveTheRecord() {
    cache.add(KEY, OLD);
    SmallRecordCache other = new SmallRecordCache(table, 0);
    other.update(KEY, NEW);
    assertThat(other.get(KEY)).isNull();
    assertThat(cache.get(new byte[] {'j'})).isNull();
    assertThat(cache.get(KEY)).isEqualTo(OLD);
    cache.clear();
    assertThat(cache.get(KEY)).isNull();
  }
}
