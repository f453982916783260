package folkmoot.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.CacheBudget;
import folkmoot.protocol.raft.LogEntry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is kept of a log in memory, alone and among others. */
class EntryCacheTest {
  private static final int SIZE = entry(1).encodedBytes();

  private static LogEntry entry(long index) {
    return LogEntry.of(1, index, 0, LogEntry.Kind.COMMAND, "client", index, new byte[100]);
  }

  private static int kept(EntryCache cache, long last) {
    int kept = 0;
    while (kept < last && !cache.read(last - kept, last, Long.MAX_VALUE).isEmpty()) kept++;
    return kept;
  }

  @Test
  void alone_it_has_all_the_room() {
    EntryCache cache = new EntryCache(new CacheBudget(10L * SIZE));
    for (long index = 1; index <= 30; index++) cache.append(entry(index));
    assertThat(kept(cache, 30)).isEqualTo(10);
  }

  @Test
  void one_that_is_larger_than_the_room_is_kept_as_long_as_it_is_the_last() {
    EntryCache cache = new EntryCache(new CacheBudget(1));
    cache.append(entry(1));
    cache.append(entry(2));
    assertThat(kept(cache, 2)).isEqualTo(1);
  }

  @Test
  void while_others_need_none_one_takes_it_all() {
    CacheBudget room = new CacheBudget(10L * SIZE);
    EntryCache busy = new EntryCache(room);
    for (int other = 0; other < 4; other++) new EntryCache(room);
    for (long index = 1; index <= 30; index++) busy.append(entry(index));
    assertThat(kept(busy, 30)).isEqualTo(10);
  }

  @Test
  void however_many_there_are_they_have_at_most_twice_of_it() {
    CacheBudget room = new CacheBudget(100L * SIZE);
    List<EntryCache> all = new ArrayList<>();
    for (int log = 0; log < 50; log++) all.add(new EntryCache(room));
    for (EntryCache cache : all)
      for (long index = 1; index <= 200; index++) cache.append(entry(index));
    int together = all.stream().mapToInt(cache -> kept(cache, 200)).sum();
    assertThat(together).isBetween(100, 200);
    for (EntryCache cache : all)
      for (long index = 201; index <= 210; index++) cache.append(entry(index));
    assertThat(all).allSatisfy(cache -> assertThat(kept(cache, 210)).isBetween(2, 3));
  }

  @Test
  void what_one_lets_go_of_is_the_others_again() {
    CacheBudget room = new CacheBudget(10L * SIZE);
    EntryCache first = new EntryCache(room);
    EntryCache second = new EntryCache(room);
    for (long index = 1; index <= 10; index++) first.append(entry(index));
    first.truncateFrom(6);
    for (long index = 1; index <= 20; index++) second.append(entry(index));
    assertThat(kept(second, 20)).isEqualTo(5);
    first.clear();
    for (long index = 21; index <= 40; index++) second.append(entry(index));
    assertThat(kept(second, 40)).isEqualTo(10);
    second.close();
    for (long index = 1; index <= 30; index++) first.append(entry(index));
    assertThat(kept(first, 30)).isEqualTo(10);
  }

  @Test
  void large_entries_stay_for_a_slow_follower_only_while_the_node_has_room() {
    LogEntry large = LogEntry.of(1, 1, 0, LogEntry.Kind.COMMAND, "client", 1, new byte[1 << 20]);
    CacheBudget room = new CacheBudget(4L * large.encodedBytes());
    List<EntryCache> all = new ArrayList<>();
    for (int log = 0; log < 85; log++) all.add(new EntryCache(room));
    for (EntryCache cache : all) {
      cache.append(large);
      cache.release(0, 0);
      assertThat(kept(cache, 1)).as("before it is applied").isEqualTo(1);
      cache.release(1, 0);
    }
    assertThat(all.stream().mapToInt(cache -> kept(cache, 1)).sum()).isEqualTo(4);
  }

  @Test
  void released_entries_go_but_for_a_short_tail() {
    EntryCache cache = new EntryCache(new CacheBudget(1000L * SIZE));
    for (long index = 1; index <= 1000; index++) cache.append(entry(index));
    cache.release(1000, 400);
    assertThat(kept(cache, 1000)).isEqualTo(600);
    cache.release(1000, 1000);
    assertThat(kept(cache, 1000)).isEqualTo((16 << 10) / SIZE);
  }
}
