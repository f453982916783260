package folkmoot.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ResultRoomTest {
  private static final int RESULT_BYTES = 256 << 10;

  private final Heap heap = CountedHeap.smallest();
  private final HeapAccount account = heap.account(Share.TRANSACTION_RESULTS);
  private final ResultRoom room = new ResultRoom(heap);

  @Test
  void thePartitionsOfAKeyspaceTakeTurnsAndLeaveRoomForAnotherKeyspace() {
    for (int partition = 0; partition < 32; partition++) add("busy.1." + partition, 100);

    List<PendingRequest> started = start();
    assertThat(started).extracting(reader -> reader.client().group()).doesNotHaveDuplicates();
    assertThat(account.used()).isBetween(account.limit() / 2, account.limit() - RESULT_BYTES);

    add("other.1.0", 1);
    assertThat(start()).hasSize(1);
  }

  @Test
  void allKeyspacesTogetherStayWithinTheShareAndAllGetTheirTurn() {
    for (int keyspace = 0; keyspace < 20; keyspace++) add("k" + keyspace + ".1.0", 50);
    int ended = 0;

    for (List<PendingRequest> started = start(); !started.isEmpty(); started = start()) {
      assertThat(account.used()).isLessThan(account.limit() + RESULT_BYTES);
      started.forEach(room::release);
      ended += started.size();
    }

    assertThat(ended).isEqualTo(20 * 50);
    assertThat(account.used()).isZero();
  }

  private void add(String groupId, int readers) {
    GroupState group = new GroupState(groupId, new GatewaySession(100));
    Transaction get =
        new Transaction(List.of(), List.of(new Transaction.Step.Get("k")), List.of(), RESULT_BYTES);
    RequestState state =
        RequestState.begin(
            new Operation.Transact(get, new WriteConcern.Majority()), false, true, 0);
    for (int reader = 0; reader < readers; reader++)
      room.add(
          new PendingRequest(
              state, new PendingRequest.Client(group, answer -> {}), Optional.empty()));
  }

  private List<PendingRequest> start() {
    List<PendingRequest> started = new ArrayList<>();
    for (var next = room.next(); next.isPresent(); next = room.next()) started.add(next.get());
    return started;
  }
}
