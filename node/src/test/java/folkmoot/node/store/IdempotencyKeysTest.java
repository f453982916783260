package folkmoot.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.StateStore.Change;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A group has more idempotency keys than its share of the heap holds. */
class IdempotencyKeysTest {

  @Test
  void theShareChangesNoAnswerAndNoRecord() {
    for (int seed = 0; seed < 20; seed++) {
      Random random = new Random(seed);
      try (StateStore small = withShare(1 + seed % 4);
          StateStore large = withShare(Integer.MAX_VALUE)) {
        long index = 0;
        long millis = 0;
        for (int batch = 0; batch < 60; batch++) {
          List<Change> changes = new ArrayList<>();
          for (int left = 1 + random.nextInt(20); left > 0; left--) {
            millis += random.nextInt(100) == 0 ? 150 : random.nextInt(3);
            int most = random.nextInt(50) == 0 ? 10 : 40;
            Keeping keeping = new Keeping(most, 20 + random.nextInt(200));
            changes.add(increment(++index, millis, random.nextInt(60), keeping));
          }
          assertThat(small.apply(changes)).as("seed %d", seed).isEqualTo(large.apply(changes));
          assertThat(small.contentHash()).as("seed %d", seed).isEqualTo(large.contentHash());
        }
      }
    }
  }

  @Test
  void theHeapHoldsTheShareOrOneKeyInSixteen() {
    assertThat(inHeapOf(100, 10)).isEqualTo(10);
    assertThat(inHeapOf(320, 10)).isEqualTo(20);
  }

  private static int inHeapOf(int keys, int share) {
    try (StateStore store = withShare(share)) {
      for (int key = 1; key <= keys; key++)
        store.apply(List.of(increment(key, 0, key, new Keeping(1000, 1000))));
      return new IdempotencyKeys(
              StateRules.paper().once().idempotency(),
              HoldRules.STANDARD.hold(),
              (RecordStateStore) store)
          .inHeap();
    }
  }

  private static StateStore withShare(int share) {
    SortedMapStateStore.Medium medium = new SortedMapStateStore.Medium();
    medium.idempotencyKeysInHeap = share;
    return SortedMapStateStore.open(medium);
  }

  private static Change increment(long index, long millis, int key, Keeping keeping) {
    Keyed keyed = new Keyed(new Digest(0, key), new Digest(0, 0), 2, "node-1", keeping);
    StoreCommand once =
        new StoreCommand.Once(
            Optional.empty(), Optional.of(keyed), new StoreCommand.Increment("count", 1));
    return new Change(index, 1, millis, Optional.of(once));
  }
}
