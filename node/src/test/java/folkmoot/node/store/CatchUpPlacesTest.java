package folkmoot.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.CountedHeap;
import folkmoot.node.store.CatchUpPlaces.Place;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CatchUpPlacesTest {
  private final Heap heap = CountedHeap.smallest();
  private final HeapAccount share =
      heap.account(Share.CATCH_UP).limitTo(4 * CatchUpPlaces.PLACE_BYTES);
  private final CatchUpPlaces places = new CatchUpPlaces(heap);
  private final List<String> woken = new ArrayList<>();

  @Test
  void oneKeyspaceWithOnePeerLeavesRoomForOthers() {
    assertThat(partitions().stream().map(place -> place.take("slow")))
        .containsExactly(true, true, false, false);

    assertThat(place("orders.9").take("fast")).isTrue();
    assertThat(place("users.0").take("slow")).isTrue();
  }

  @Test
  void anEndedTransferWakesTheOldestThatStillWaits() {
    List<Place> partitions = partitions();
    partitions.forEach(place -> place.take("slow"));

    partitions.get(0).release();
    assertThat(woken).containsExactly("orders.2");
    assertThat(partitions.get(2).take("slow")).isTrue();

    partitions.get(3).release();
    partitions.get(1).release();
    partitions.get(2).release();
    assertThat(woken).containsExactly("orders.2");
    assertThat(share.used()).isZero();
  }

  @Test
  void manyKeyspacesTakeTwiceTheShareAndTheCatalogStillGetsAPlace() {
    for (int number = 0; number < 20; number++) place("keyspace" + number).take("slow");

    assertThat(share.used()).isEqualTo(2 * share.limit());
    assertThat(place(Keyspace.SYSTEM).take("slow")).isTrue();
  }

  private List<Place> partitions() {
    return IntStream.range(0, 4).mapToObj(number -> place("orders." + number)).toList();
  }

  private Place place(String group) {
    return places.placeFor(group, () -> woken.add(group));
  }
}
