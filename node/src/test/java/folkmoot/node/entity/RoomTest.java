package folkmoot.node.entity;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.CountedHeap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoomTest {
  private static final int LARGE = 100_000;

  private final HeapAccount share =
      CountedHeap.smallest().account(Share.ENTITY_TURNS).limitTo(LARGE);
  private final Room room = new Room(share);
  private final List<String> granted = new ArrayList<>();

  private Room.Claim claim(String name) {
    return room.claim(() -> granted.add(name));
  }

  @Test
  void largeWorkGetsRoomInItsOrderAndSmallWorkNeverWaits() {
    Room.Claim holder = claim("holder");
    Room.Claim stopped = claim("stopped");
    Room.Claim next = claim("next");
    assertThat(holder.holdOrWait(LARGE)).isTrue();
    assertThat(stopped.holdOrWait(LARGE)).isFalse();
    assertThat(next.holdOrWait(LARGE)).isFalse();
    assertThat(claim("small").holdOrWait(Room.SMALL_BYTES)).isTrue();

    stopped.release();
    assertThat(holder.holdOrWait(2 * LARGE)).as("it gives its room back, and waits").isFalse();
    assertThat(granted).containsExactly("next");
    assertThat(next.holdOrWait(LARGE)).isTrue();
    next.release();
    assertThat(granted).containsExactly("next", "holder");
    holder.release();
    assertThat(share.used()).isZero();
  }

  @Test
  void oneActorGoesOnWhileAnotherRoomFillsTheShare() {
    assertThat(new Room(share).claim(() -> {}).holdOrWait(LARGE)).isTrue();
    Room.Claim first = claim("first");
    assertThat(first.holdOrWait(LARGE)).isTrue();
    assertThat(claim("second").holdOrWait(LARGE)).isFalse();

    first.release();

    assertThat(granted).containsExactly("second");
  }
}
