package folkmoot.crdt.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.crdt.GCounter;
import folkmoot.crdt.ReplicaId;
import folkmoot.crdt.update.ReplicatedType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class GenerationsTest {
  private static final ReplicatedType<GCounter> TYPE = ReplicatedType.G_COUNTER;

  @Test
  void mergesWithDeletionsObeyTheirLawsAndTheHighestGenerationWins() {
    for (int seed = 1; seed <= 300; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      List<Bucket> copies = new ArrayList<>(Collections.nCopies(3, Bucket.empty(TYPE)));
      SortedMap<Long, Long> sums = new TreeMap<>();
      for (int step = 0; step < 20; step++) {
        int at = random.nextInt(3);
        Bucket before = copies.get(at).resetDelta();
        long generation = before.generation("k");
        Bucket after =
            switch (random.nextInt(4)) {
              case 0 -> before.mergeData(copies.get(random.nextInt(3)));
              case 1 -> {
                sums.putIfAbsent(generation + 1, 0L);
                yield before.cleared("k", generation + 1);
              }
              default -> {
                sums.merge(generation, 1L, Long::sum);
                yield LawfulBucket.increment(before, new ReplicaId("disk-" + at, 1), "k", 1);
              }
            };
        after.deltaData().ifPresent(delta -> assertThat(before.mergeData(delta)).isEqualTo(after));
        assertThat(Bucket.CODEC.decode(Bucket.CODEC.encode(after))).isEqualTo(after);
        copies.set(at, after);
      }
      Bucket a = copies.get(0);
      Bucket b = copies.get(1);
      Bucket c = copies.get(2);
      Bucket all = a.mergeData(b).mergeData(c);

      assertThat(
              List.of(c.mergeData(b.mergeData(a)), a.mergeData(b.mergeData(c)), all.mergeData(b)))
          .as("seed " + seed)
          .containsOnly(all);
      assertThat(all.generation("k")).isEqualTo(sums.lastKey());
      assertThat(all.value(TYPE, "k").map(counter -> counter.value().longValue()).orElse(0L))
          .isEqualTo(sums.get(sums.lastKey()));
    }
  }

  @Test
  void aDeletionLeavesOnlyASmallMarker() {
    Bucket full =
        LawfulBucket.increment(
            Bucket.empty(TYPE), new ReplicaId("a long name of a disk", 1), "k", 1);

    Bucket cleared = full.cleared("k", 1);

    assertThat(cleared.has("k", 1)).isFalse();
    assertThat(cleared.bytes()).isEqualTo(14).isLessThan(full.bytes());
  }
}
