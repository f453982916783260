package folkmoot.node.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.CountedHeap;
import folkmoot.protocol.heap.HeapShares;
import folkmoot.protocol.pbft.ClientOperation;
import folkmoot.protocol.pbft.OperationResult;
import folkmoot.protocol.pbft.PbftMessage.Reply;
import folkmoot.protocol.pbft.PbftMessage.Request;
import folkmoot.protocol.pbft.Signed;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tables of all replicas of a node share their limits. */
class RequestTableTest {
  private static final byte[] MIB = new byte[1 << 20];

  private final ReplicaMemory.Limits limits =
      new ReplicaMemory.Limits(new CountedHeap(new HeapShares(144 << 20)), () -> 1);

  private static Signed<Request> request(String client, long incarnation, long number) {
    Request request = new Request(incarnation, number, List.of(new ClientOperation.Write(MIB)));
    return new Signed<>(client, request, new byte[64]);
  }

  /** Returns how many of 100 large requests the table takes. */
  private static long fill(RequestTable table, long incarnation) {
    return IntStream.range(0, 100).filter(i -> table.add(request("a", incarnation, i), 0)).count();
  }

  @Test
  void oneClientTakesHalfOfTheRoomAndLeavesRoomForOthers() {
    RequestTable table = new RequestTable(limits.newReplica());

    assertThat(fill(table, 1)).isEqualTo(3);
    assertThat(fill(new RequestTable(limits.newReplica()), 1)).as("another group").isEqualTo(2);
    assertThat(table.add(request("b", 1, 1), 0)).isTrue();
  }

  @Test
  void theRoomComesBackWhenRequestsAreOrderedOrTheClientOrTheReplicaEnds() {
    ReplicaMemory memory = limits.newReplica();
    RequestTable table = new RequestTable(memory);
    fill(table, 1);

    for (int i = 0; i < 3; i++) table.ordered(request("a", 1, i));
    assertThat(fill(table, 1)).isEqualTo(3);
    assertThat(fill(table, 2)).isEqualTo(3);
    memory.close();
    assertThat(fill(new RequestTable(limits.newReplica()), 1)).isEqualTo(3);
  }

  @Test
  void aRequestWithALargeReplyIsNotExecutedAgainAtOnce() {
    RequestTable table = new RequestTable(limits.newReplica());
    table.answered(
        request("a", 1, 7), new Reply(0, 1, 7, 1, List.of(new OperationResult.Found(1, MIB))), 0);
    long second = 1_000_000_000;

    assertThat(table.isJustAnswered(request("a", 1, 7), true, second - 1)).isTrue();
    assertThat(table.isJustAnswered(request("a", 1, 7), true, second)).isFalse();
    assertThat(table.isJustAnswered(request("a", 1, 7), false, second)).as("a backup").isTrue();
    assertThat(table.isJustAnswered(request("a", 1, 8), true, 0)).isFalse();
    assertThat(table.isJustAnswered(request("a", 2, 7), true, 0)).isFalse();
  }

  @Test
  void theOldestRepliesGoWhenAllGroupsTogetherHaveTooMany() {
    List<RequestTable> tables =
        Stream.generate(() -> new RequestTable(limits.newReplica())).limit(8).toList();
    List<OperationResult> results = List.of(new OperationResult.Found(1, new byte[30_000]));
    for (int i = 0; i < 128; i++)
      for (RequestTable table : tables)
        table.answered(request("a", 1, i), new Reply(0, 1, i, i, results), 0);

    long kept = 0;
    for (RequestTable table : tables) {
      assertThat(table.reply(request("a", 1, 127))).isPresent();
      kept +=
          IntStream.range(0, 128).filter(i -> table.reply(request("a", 1, i)).isPresent()).count();
    }
    assertThat(kept * 30_000).isLessThan(5 << 18);
  }
}
