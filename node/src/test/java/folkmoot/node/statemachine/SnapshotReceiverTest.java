package folkmoot.node.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.DiskBudget;
import folkmoot.node.store.GuardedStates;
import folkmoot.node.store.StateSnapshot;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStores;
import folkmoot.node.store.rocks.RocksSettings;
import folkmoot.node.store.rocks.RocksStores;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOPLogger;

/** A snapshot of 1 MiB comes to a disk that has a reserve of 4 MiB. */
class SnapshotReceiverTest {
  private static final long MIB = 1 << 20;
  private static final long RESERVE = 4 * MIB;
  private static final int CHUNK_BYTES = 64 << 10;

  @TempDir Path folder;
  private final TestInbox<StateMachine.Staged> replies = TestInbox.create();
  private final List<StateStore> opened = new ArrayList<>();
  private final Random random = new Random(1);
  private long freeBytes;
  private long nanos;
  private final DiskBudget disk = new DiskBudget(() -> freeBytes, RESERVE, () -> nanos);
  private RocksStores stores;
  private StateStore source;
  private StateStore copy;
  private SnapshotReceiver receiver;
  private long transfers;

  @BeforeEach
  void open() {
    stores = RocksStores.open(folder, RocksSettings.DEFAULT, random);
    source = open("source.1.0");
    fill(source, 16);
    copy = open("copy.1.0");
    receiver = new SnapshotReceiver(copy, NOPLogger.NOP_LOGGER);
  }

  private StateStore open(String group) {
    StateStores states = new GuardedStates(stores.with(StateRules.paper()), disk);
    opened.add(states.open(group));
    return opened.get(opened.size() - 1);
  }

  /** The history keeps each value once more. */
  private void fill(StateStore store, int keys) {
    for (int index = 1; index <= keys; index++) {
      byte[] value = new byte[32 << 10];
      random.nextBytes(value);
      StoreCommand put = new StoreCommand.Put("key-" + index, value);
      store.apply(List.of(new StateStore.Change(index, 1, 0, Optional.of(put))));
    }
    store.flush();
  }

  @AfterEach
  void close() {
    opened.forEach(StateStore::close);
    stores.close();
  }

  /** Sends the snapshot, and returns how many chunks were taken. A refusal frees their space. */
  private int send(boolean namesSize) {
    transfers++;
    long before = freeBytes;
    try (StateSnapshot snapshot = source.snapshot()) {
      for (int taken = 0; ; taken++) {
        byte[] chunk = snapshot.read(CHUNK_BYTES).orElseThrow();
        if (chunk.length == 0) return taken;
        long size = namesSize ? snapshot.storedBytes() : 0;
        receiver.stage(new StateMachine.Stage(transfers, chunk, replies.getRef(), size));
        if (!replies.receiveMessage().good()) {
          freeBytes = before;
          return taken;
        }
        freeBytes -= chunk.length;
      }
    }
  }

  @Test
  void aNewCopyThatDoesNotFitAboveTheReserveWritesNothingUntilItDoes() {
    freeBytes = RESERVE + MIB;
    assertThat(send(true)).isZero();
    assertThat(disk.use().waiting()).containsExactly("copy.1.0");
    assertThat(copy.room().mayFetch()).isFalse();

    freeBytes += MIB;
    assertThat(copy.room().mayFetch()).isTrue();
    assertThat(send(true)).isGreaterThan(15);
    assertThat(disk.use().waiting()).isEmpty();
  }

  @Test
  void oneOfUnknownSizeStopsAboveTheReserveAndDoesNotBeginAgainAtOnce() {
    freeBytes = RESERVE + MIB;
    assertThat(send(false)).isEqualTo(9);
    nanos += Duration.ofMinutes(9).toNanos();
    assertThat(copy.room().mayFetch()).isFalse();

    nanos += Duration.ofMinutes(1).toNanos();
    assertThat(copy.room().mayFetch()).as("the source may have shrunk").isTrue();
  }

  @Test
  void twoTransfersDoNotCountOnTheSameSpace() {
    freeBytes = RESERVE + 2 * MIB;
    DiskBudget.Room other = disk.roomOf("other.1.0");
    assertThat(other.claim(MIB, DiskBudget.Purpose.NEW_COPY)).isTrue();
    assertThat(send(true)).isZero();

    other.release();
    assertThat(send(true)).isGreaterThan(15);
  }

  @Test
  void aCopyThatIsBehindMayGrowIntoHalfOfTheReserve() {
    fill(copy, 1);
    freeBytes = RESERVE / 2 + MIB / 2;
    assertThat(send(true)).isZero();
    freeBytes = RESERVE;
    assertThat(send(true)).isGreaterThan(15);
  }

  @Test
  void aSnapshotThatFreesSpaceIsTakenEvenBelowThat() {
    fill(copy, 32);
    freeBytes = RESERVE / 2 - 1;
    assertThat(send(true)).isGreaterThan(15);
  }

  @Test
  void theWaitEndsWhenTheCopyGoesOnByItsLogOrIsClosed() {
    send(true);
    receiver.onApplied();
    assertThat(disk.use().waiting()).isEmpty();

    send(true);
    assertThat(disk.use().waiting()).isNotEmpty();
    copy.close();
    assertThat(disk.use().waiting()).isEmpty();
  }
}
