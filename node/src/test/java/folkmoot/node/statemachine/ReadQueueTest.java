package folkmoot.node.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.CountedHeap;
import folkmoot.node.store.ReadBudget;
import folkmoot.protocol.heap.Share;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadQueueTest {
  private static final int MIB = 1 << 20;

  private final ReadBudget budget =
      new ReadBudget(CountedHeap.smallest().account(Share.READS).limitTo(8 * MIB));
  private final Deque<Runnable> replicas = new ArrayDeque<>();
  private final Deque<Runnable> gateway = new ArrayDeque<>();
  private final List<ReadQueue> groups = new ArrayList<>();
  private int answers;

  private void read(int groupCount, int readsOfEach, long bytes) {
    budget.countUntil(gateway::add);
    for (int added = 0; added < groupCount; added++) {
      int group = groups.size();
      groups.add(
          new ReadQueue(
              budget,
              () -> replicas.add(groups.get(group)::onPassedOn),
              () -> groups.get(group).onRoom()));
      for (int read = 0; read < readsOfEach; read++)
        groups
            .get(group)
            .add(() -> {
              answers++;
              return bytes;
            });
    }
  }

  private static void drain(Deque<Runnable> mailbox) {
    while (!mailbox.isEmpty()) mailbox.remove().run();
  }

  @Test
  void allGroupsTogetherWaitForTheGateway() {
    read(64, 3, MIB);
    int taken = 0;
    while (taken < 64 * 3) {
      drain(replicas);
      assertThat(answers - taken).isBetween(1, 8);
      taken = answers;
      List<Runnable> passed = List.copyOf(gateway);
      gateway.clear();
      passed.forEach(Runnable::run);
    }
  }

  @Test
  void oneGroupWaitsForItsReplica() {
    read(1, 6, MIB);
    drain(gateway);
    assertThat(answers).isEqualTo(4);
    drain(replicas);
    drain(gateway);
    assertThat(answers).isEqualTo(6);
  }

  @Test
  void smallReadsPassTheLargeOnesOfAnotherGroup() {
    read(1, 100, MIB);
    read(1, 10_000, 10_000);
    assertThat(answers).isEqualTo(4 + 10_000);
  }

  @Test
  void aGroupThatStopsHoldsUpNoOther() {
    read(2, 4, MIB);
    assertThat(answers).isEqualTo(5);
    groups.get(0).giveBackAll();
    drain(gateway);
    assertThat(answers).isEqualTo(8);
  }
}
