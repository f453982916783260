package folkmoot.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class EncodedCountsTest {
  private static final long[] COUNTS = {
    1, 2, 127, 128, 255, 256, 300, 32_767, 32_768, Long.MAX_VALUE
  };
  private static final List<ReplicaId> NAMES =
      List.of(new ReplicaId("a", 1), new ReplicaId("a", 200), new ReplicaId("é".repeat(70), 1));

  @Test
  void itGivesTheBytesOfTheMergeOfPekko() {
    Random random = new Random(1);
    int changed = 0;
    for (int round = 0; round < 20_000; round++) {
      PnCounter one = PnCounter.of(counts(random, 0.9), counts(random, 0.7));
      PnCounter other = PnCounter.of(counts(random, 0.5), counts(random, 0.3));
      byte[] left = PnCounter.CODEC.encode(one);
      Optional<byte[]> merged = EncodedCounts.merge(left, PnCounter.CODEC.encode(other));
      assertThat(left).isEqualTo(PnCounter.CODEC.encode(one));
      if (merged.isEmpty()) continue;
      assertThat(merged.get()).isEqualTo(PnCounter.CODEC.encode(one.mergeData(other)));
      assertThat(merged.get() == left).isEqualTo(one.mergeData(other).equals(one));
      if (merged.get() != left) changed++;
    }
    assertThat(changed).isGreaterThan(500);
  }

  private static SortedMap<ReplicaId, BigInteger> counts(Random random, double share) {
    SortedMap<ReplicaId, BigInteger> counts = new TreeMap<>();
    for (ReplicaId name : NAMES)
      if (random.nextDouble() < share)
        counts.put(name, BigInteger.valueOf(COUNTS[random.nextInt(COUNTS.length)]));
    return counts;
  }
}
