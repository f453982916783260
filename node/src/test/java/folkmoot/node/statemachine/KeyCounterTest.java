package folkmoot.node.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStoreContract;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.Effect;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The size of a state lags behind many puts, and is exact soon after them. */
class KeyCounterTest {
  private static final int OLD_KEYS = 5000;

  private final SortedMapStateStore.Medium medium = new SortedMapStateStore.Medium();
  private StateStore store;
  private BehaviorTestKit<StateMachine.Command> machine;
  private boolean mayLag = true;

  @BeforeEach
  void fill() {
    medium.makeLookupsSlow();
    start();
    put("old", OLD_KEYS);
    assertThat(store.isSizeExact()).as("new keys cost no slow lookup").isTrue();
  }

  private void start() {
    store = SortedMapStateStore.open(medium);
    store.letSizeLag(() -> mayLag);
    TestInbox<StateMachine.Event> replica = TestInbox.create();
    machine =
        BehaviorTestKit.create(
            StateMachine.create(() -> store, StateMachineSettings.DEFAULT, replica.getRef()));
  }

  private void put(String prefix, int keys) {
    List<LogEntry> entries =
        IntStream.range(0, keys)
            .mapToObj(key ->
                LogEntry.of(
                    1,
                    store.appliedIndex() + 1 + key,
                    0,
                    LogEntry.Kind.COMMAND,
                    "",
                    0,
                    StoreCommandCodec.encode(new StoreCommand.Put(prefix + key, new byte[] {'1'}))))
            .toList();
    machine.run(new StateMachine.Apply(entries));
  }

  private void fallBehind() {
    put("old", OLD_KEYS);
    put("new", 10);
    assertThat(store.size()).isEqualTo(OLD_KEYS);
  }

  /** Fails unless the timer is set. */
  private void passASecond() {
    assertThat(machine.getAllEffects())
        .anyMatch(effect ->
            effect instanceof Effect.TimerScheduled<?> timer
                && timer.msg() instanceof StateMachine.CountDue);
    machine.run(new StateMachine.CountDue());
  }

  private void runAllSteps() {
    while (machine.selfInbox().hasMessages()) machine.runOne();
  }

  @Test
  void theCountBeginsWhenThePutsRestAndFollowsLaterOnes() {
    fallBehind();
    passASecond();
    assertThat(machine.selfInbox().hasMessages()).as("right after the puts").isFalse();
    passASecond();
    put("a", 3);
    put("z", 4);
    assertThat(store.isSizeExact()).isFalse();
    runAllSteps();
    assertThat(store.isSizeExact()).isTrue();
    assertThat(store.size()).isEqualTo(OLD_KEYS + 17);
  }

  @Test
  void aLoadWithoutAnEndIsCountedNowAndThen() {
    fallBehind();
    for (int second = 0; second < 10 && store.size() == OLD_KEYS; second++) {
      put("old", OLD_KEYS);
      passASecond();
      put("unseen", 1);
      runAllSteps();
    }
    assertThat(store.size()).isEqualTo(OLD_KEYS + 11);
    assertThat(store.isSizeExact()).as("a put has skipped its lookup during the count").isFalse();
  }

  @Test
  void aRestartKnowsThatItMustCount() {
    fallBehind();
    machine.run(new StateMachine.Close());
    start();
    passASecond();
    runAllSteps();
    assertThat(store.size()).isEqualTo(OLD_KEYS + 10);
  }

  @Test
  void theReceiverOfASnapshotHasTheExactSize() {
    fallBehind();
    try (StateStore other = SortedMapStateStore.open(new SortedMapStateStore.Medium())) {
      StateStoreContract.stage(other, StateStoreContract.bytesOf(store), 10_000);
      other.install();
      assertThat(other.isSizeExact()).isTrue();
      assertThat(other.size()).isEqualTo(OLD_KEYS + 10);
    }
  }

  @Test
  void anOlderFormatKeepsTheExactSize() {
    mayLag = false;
    put("old", OLD_KEYS);
    put("new", 10);
    assertThat(store.isSizeExact()).isTrue();
    assertThat(store.size()).isEqualTo(OLD_KEYS + 10);
  }
}
