package folkmoot.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.HeapShares;
import folkmoot.protocol.heap.Share;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CountedHeapTest {
  private static final long ITEM_BYTES = 64 << 10;

  /** With the serial collector, a JVM with 152 MiB has 144 MiB for objects. */
  @ParameterizedTest
  @ValueSource(longs = {144, 152, 384, 1024, 65_536})
  void theSharesAddUpToTheHeap(long mebibytes) {
    HeapShares shares = new HeapShares(mebibytes << 20);

    assertThat(
            Arrays.stream(Share.values())
                .filter(share -> !share.isPartOfWork())
                .mapToLong(shares::limit)
                .sum())
        .isEqualTo(shares.heapBytes());
  }

  @ParameterizedTest(name = "copies and CRDT values are at their limits: {0}")
  @ValueSource(booleans = {false, true})
  void allPartsTogetherFillNoMoreThanTheHeap(boolean isFull) {
    Heap heap = CountedHeap.smallest();
    long total = 0;

    for (Share share : Share.values()) {
      HeapAccount account = heap.account(share);
      if (share == Share.WORK) continue;
      while ((isFull || share.isPartOfWork()) && account.hasRoom()) account.add(ITEM_BYTES);
      total += account.used();
    }

    long heapBytes = HeapShares.SMALLEST.heapBytes();
    assertThat(total).isBetween(heapBytes, heapBytes + Share.values().length * ITEM_BYTES);
  }

  @Test
  void eachKindOfWorkGetsOneItemWhileOthersFillTheHeapAndMoreAfterwards() {
    Heap heap = CountedHeap.smallest();
    HeapAccount reads = heap.account(Share.READS);
    heap.account(Share.LINKS).add(HeapShares.SMALLEST.heapBytes());

    assertThat(reads.hasRoom()).isTrue();
    reads.add(1);
    assertThat(reads.hasRoom()).isFalse();
    heap.account(Share.LINKS).add(-HeapShares.SMALLEST.heapBytes());
    assertThat(reads.hasRoom()).isTrue();
  }
}
