package folkmoot.node.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class EmptyRangesTest {
  private static final int END = 200;

  private final EmptyRanges empty = new EmptyRanges();

  private static byte[] key(int number) {
    return new byte[] {(byte) number};
  }

  private int skip(int from) {
    return Byte.toUnsignedInt(empty.skip(key(from))[0]);
  }

  @Test
  void aScanBeginsBehindWhatWasTrimmed() {
    empty.add(key(10), key(50));
    empty.add(key(20), key(90));
    assertThat(skip(9)).isEqualTo(9);
    assertThat(skip(10)).isEqualTo(90);
    empty.put(key(30));
    assertThat(skip(10)).isEqualTo(30);
  }

  @Test
  void noRecordIsEverSkipped() {
    Random random = new Random(1);
    TreeSet<Integer> records = new TreeSet<>();
    records.add(END);
    for (int step = 0; step < 20_000; step++) {
      int at = random.nextInt(END);
      int first = records.ceiling(at);
      assertThat(skip(at)).isBetween(at, first);
      switch (random.nextInt(4)) {
        case 0 -> {
          records.add(at);
          empty.put(key(at));
        }
        case 1 -> empty.add(key(at), key(first));
        default -> records.remove(at);
      }
    }
  }
}
