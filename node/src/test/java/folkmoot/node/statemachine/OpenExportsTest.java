package folkmoot.node.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.lang.reflect.Proxy;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.Effect;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

/** A state machine serves exports while it goes on applying entries. */
class OpenExportsTest {
  private static final byte[] LARGE = new byte[ExportRequest.PAGE_BYTES];

  private final TestInbox<StateMachine.Event> replica = TestInbox.create();
  private final BehaviorTestKit<StateMachine.Command> machine =
      BehaviorTestKit.create(
          StateMachine.create(this::openStore, StateMachineSettings.DEFAULT, replica.getRef()));
  private long index;
  private long logTime = 1000;
  private boolean isDamaged;

  private StateStore openStore() {
    StateStore store = SortedMapStateStore.open(new SortedMapStateStore.Medium());
    return (StateStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {StateStore.class},
            (proxy, method, arguments) -> {
              if (isDamaged && method.getName().equals("snapshot"))
                throw StoreFailedException.forDamage("a block has a wrong checksum", null);
              return method.invoke(store, arguments);
            });
  }

  private void apply(StoreCommand command) {
    machine.run(
        new StateMachine.Apply(
            List.of(
                LogEntry.of(
                    1,
                    ++index,
                    logTime,
                    LogEntry.Kind.COMMAND,
                    "",
                    0,
                    StoreCommandCodec.encode(command)))));
  }

  private ExportPage read(ExportRequest request) {
    return read(request.asScan());
  }

  private ExportPage read(ScanRange scan) {
    TestInbox<StateMachine.RangeScanned> reader = TestInbox.create();
    machine.run(new StateMachine.ScanKeys(0, scan, reader.getRef()));
    return ExportPage.of(reader.receiveMessage().page().items().get(0));
  }

  @Test
  void allPagesAreOfOneStateAndCanBeRepeated() {
    apply(new StoreCommand.Put("a", LARGE));
    apply(
        new StoreCommand.Transact(
            new Transaction(
                List.of(),
                List.of(
                    new Transaction.Step.Marker("a-step", 0, 1, 0, 70),
                    new Transaction.Step.PutFor("b", new byte[1], 50)),
                List.of(),
                0)));
    ExportPage first = read(ExportRequest.first(7));
    apply(new StoreCommand.Delete("b"));
    apply(new StoreCommand.Put("c", LARGE));

    assertThat(first.records()).extracting(BackupRecord::key).containsExactly("a");
    for (int attempt = 0; attempt < 2; attempt++) {
      ExportPage second = read(new ExportRequest(7, first.index(), first.next()));
      assertThat(second.records())
          .extracting(each -> each.key() + "," + each.type() + "," + each.expiresAt())
          .containsExactly("b,,1050", "a-step,saga_marker,1070");
      assertThat(second.next()).isEqualTo(ExportRequest.END);
    }
  }

  @Test
  void aPageHasTheSizeThatItsScanAsksForUpToALimit() {
    for (int key = 0; key < 8; key++)
      apply(new StoreCommand.Put("k" + key, new byte[ExportRequest.PAGE_BYTES - 100]));
    ExportRequest first = ExportRequest.first(7);

    assertThat(read(first).records()).hasSize(1);
    assertThat(read(first.asScan(2 * ExportRequest.PAGE_BYTES)).records()).hasSize(2);
    assertThat(read(first.asScan(Integer.MAX_VALUE)).records()).hasSize(4);
  }

  @Test
  void anIdleExportIsLostAlsoIfItsIdIsOpenedAgain() {
    apply(new StoreCommand.Put("a", LARGE));
    apply(new StoreCommand.Put("b", LARGE));
    ExportRequest second = new ExportRequest(7, 2, read(ExportRequest.first(7)).next());
    for (Effect effect : machine.getAllEffects())
      if (effect instanceof Effect.TimerScheduled<?> timer
          && timer.msg() instanceof StateMachine.ExportIdle idle) machine.run(idle);
    assertThat(read(second).status()).isEqualTo(ExportPage.Status.LOST);

    apply(new StoreCommand.Delete("b"));
    read(ExportRequest.first(7));
    assertThat(read(second).status()).isEqualTo(ExportPage.Status.LOST);
  }

  @Test
  void theLastRequestMakesRoomForAnotherExport() {
    for (int id = 0; id < OpenExports.MOST; id++) read(ExportRequest.first(id));
    assertThat(read(ExportRequest.first(-1)).status()).isEqualTo(ExportPage.Status.BUSY);
    read(new ExportRequest(0, 0, ExportRequest.END));
    assertThat(read(ExportRequest.first(-1)).status()).isEqualTo(ExportPage.Status.READ);
  }

  @Test
  void snapshotsThatAReplayOpensMakeRoomUnlessTheyAreRead() {
    for (int id = 1; id <= OpenExports.MOST; id++) apply(new StoreCommand.Checkpoint(id));
    read(new ExportRequest(1, 1, ExportRequest.START));

    for (int id = 11; id < 10 + OpenExports.MOST; id++)
      assertThat(read(ExportRequest.first(id)).status()).isEqualTo(ExportPage.Status.READ);
    assertThat(read(ExportRequest.first(20)).status()).isEqualTo(ExportPage.Status.BUSY);
    assertThat(read(new ExportRequest(1, 1, ExportRequest.START)).status())
        .isEqualTo(ExportPage.Status.READ);
  }

  @Test
  void aCopyThatCannotOpenASnapshotForDamageLacksItAndGoesOn() {
    isDamaged = true;
    apply(new StoreCommand.Checkpoint(7));

    assertThat(read(new ExportRequest(7, 1, ExportRequest.START)).status())
        .isEqualTo(ExportPage.Status.LOST);
  }

  @Test
  void noKeyExpiresInASnapshotThatAnEntryHasOpened() {
    apply(
        new StoreCommand.Transact(
            new Transaction(
                List.of(),
                List.of(new Transaction.Step.PutFor("a", new byte[1], 50)),
                List.of(),
                0)));
    apply(new StoreCommand.Checkpoint(7));
    logTime += 100;
    apply(new StoreCommand.Delete("b"));

    assertThat(read(new ExportRequest(7, 2, ExportRequest.START)).records())
        .extracting(BackupRecord::key)
        .containsExactly("a");
  }
}
