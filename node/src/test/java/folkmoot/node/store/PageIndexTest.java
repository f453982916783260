package folkmoot.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.store.HistoryPage;
import folkmoot.protocol.watch.Position;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PageIndexTest {
  @Test
  void agreesWithASortedMapWhileItGrowsAndShrinks() {
    Random random = new Random(1);
    PageIndex index = new PageIndex();
    TreeMap<Position, PageIndex.Page> expected = new TreeMap<>();
    Position last = Position.START;
    for (int step = 0; step < 6000; step++) {
      boolean grows = step / 1000 % 2 == 0;
      if (expected.isEmpty() || random.nextInt(4) < (grows ? 3 : 1)) {
        Position first = after(last, random);
        last = after(first, random);
        expected.put(
            first,
            new PageIndex.Page(
                first,
                new HistoryPage.Extent(1 + random.nextInt(8), random.nextInt(1 << 21), last)));
        index.add(expected.get(first));
      } else {
        assertThat(index.removeOldest()).isEqualTo(expected.pollFirstEntry().getValue());
      }
      Position asked =
          new Position(Math.max(1, last.index() - random.nextInt(1200)), random.nextInt(3));
      assertThat(index.floor(asked))
          .isEqualTo(Optional.ofNullable(expected.floorEntry(asked)).map(Map.Entry::getValue));
      assertThat(index.size()).isEqualTo(expected.size());
    }
  }

  private static Position after(Position position, Random random) {
    int entries = random.nextInt(3);
    return new Position(position.index() + entries, entries == 0 ? position.count() + 1 : 1);
  }
}
