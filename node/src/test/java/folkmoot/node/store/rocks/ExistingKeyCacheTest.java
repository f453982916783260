package folkmoot.node.store.rocks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExistingKeyCacheTest {
  private final ExistingKeyCache.Table table = new ExistingKeyCache.Table(64, 1024, new Random(1));
  private final ExistingKeyCache cache = new ExistingKeyCache(table);

  @Test
  void aKeyThatWasAddedTwiceIsRemovedAtOnce() {
    cache.add(key(1), 1);
    cache.add(key(1), 1);
    cache.add(key(2), 1);
    cache.remove(key(1));
    assertThat(known(0, 10)).containsExactly(2);
  }

  @Test
  void anotherGroupOrAnotherStateDoesNotHaveTheKeys() {
    cache.add(key(1), 1);
    assertThat(new ExistingKeyCache(table).contains(key(1))).isFalse();
    assertThat(cache.contains(key(1))).isTrue();
    cache.clear();
    assertThat(cache.contains(key(1))).isFalse();
  }

  @Test
  void aFullTableTakesNewKeysAndInventsNone() {
    for (int number = 0; number < 20_000; number++) cache.add(key(number), 1);
    assertThat(known(0, 20_000)).hasSize(1024).contains(19_999);
    assertThat(known(20_000, 100_000)).isEmpty();
  }

  @Test
  void growingBringsNoRemovedKeyBack() {
    for (int number = 0; number < 2000; number++) {
      cache.add(key(number), 1);
      cache.add(key(-1 - number), 1);
      cache.remove(key(number));
    }
    assertThat(known(0, 2000)).isEmpty();
  }

  private List<Integer> known(int from, int to) {
    return IntStream.range(from, to).filter(number -> cache.contains(key(number))).boxed().toList();
  }

  private static byte[] key(int number) {
    return ("key-" + number).getBytes(UTF_8);
  }
}
