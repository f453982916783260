package folkmoot.node.raft;

import static folkmoot.node.raft.ReplicaRig.GROUP;
import static folkmoot.node.raft.ReplicaRig.SECOND;
import static folkmoot.node.raft.ReplicaRig.THIRD;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.Journal;
import folkmoot.node.statemachine.WriteCommands;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.store.StoreCommandCodec;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a replica holds in the heap while its disk or its state machine is slow. */
class ReplicaMemoryTest {
  private static final Operation.Put LARGE = put(200_000);
  private static final long ENTRY_BYTES = entry(1, 1, LARGE).encodedBytes();

  private final ReplicaRig rig = new ReplicaRig(settings(), WriteLoad.standard());
  private final HeapAccount unsynced = rig.heap.account(Share.UNSYNCED_WRITES);
  private final HeapAccount unapplied = rig.heap.account(Share.UNAPPLIED_ENTRIES);

  @AfterEach
  void close() {
    rig.close();
  }

  @Test
  void aFollowerTakesOneLargeEntryAtATimeWhileTheShareIsFull() {
    follow();
    unsynced.add(unsynced.limit());

    for (long index = 1; index <= 3; index++) hear(entry(1, index, LARGE), 0);
    assertThat(unsynced.used()).isEqualTo(unsynced.limit() + ENTRY_BYTES);

    rig.persist(nextWrite());
    hear(entry(1, 2, LARGE), 0);
    assertThat(nextWrite().entries()).extracting(LogEntry::index).containsExactly(2L);
  }

  @Test
  void smallEntriesDoNotWaitForAFullShare() {
    follow();
    unsynced.add(unsynced.limit());

    for (long index = 1; index <= 20; index++) {
      hear(entry(1, index, put(100)), 0);
      assertThat(nextWrite().entries()).hasSize(1);
    }
  }

  @Test
  void anAnswerThatWaitsForTheDiskDoesNotKeepARepeatedEntry() {
    follow();
    hear(entry(1, 1, LARGE), 0);

    WeakReference<LogEntry> repeated = hearAndForget();
    System.gc();

    assertThat(repeated.get()).isNull();
  }

  private WeakReference<LogEntry> hearAndForget() {
    LogEntry entry = entry(1, 1, LARGE);
    hear(entry, 0);
    hear(entry(1, 1, LARGE), 0);
    return new WeakReference<>(entry);
  }

  @Test
  void truncatedEntriesCountUntilTheJournalHasWrittenThem() {
    follow();
    hear(entry(1, 1, LARGE), 0);
    rig.hearLeader(THIRD, 2, List.of(entry(2, 1, LARGE)));
    assertThat(unsynced.used()).isEqualTo(2 * ENTRY_BYTES);

    for (int write = 0; write < 3; write++) rig.persist(nextWrite());
    assertThat(unsynced.used()).isZero();
  }

  @Test
  void aStateMachineGetsNoFurtherBatchWhileTheShareIsFull() {
    follow();
    rig.stateMachineHangs = true;
    unapplied.limitTo(2 * ENTRY_BYTES);

    for (long index = 1; index <= 6; index++) commit(index);

    assertThat(unapplied.used()).isEqualTo(2 * ENTRY_BYTES);
  }

  @Test
  void allEntriesAreAppliedWhileOtherGroupsFillTheShare() {
    follow();
    unapplied.add(unapplied.limit());

    for (long index = 1; index <= 3; index++) commit(index);

    assertThat(unapplied.used()).isEqualTo(unapplied.limit());
    rig.ask(1, new Operation.Read("key", ReadLevel.EVENTUAL, 0));
    assertThat(rig.client.expectMessageClass(ClientReply.Found.class).version()).isEqualTo(3);
  }

  @ParameterizedTest(name = "it fails: {0}")
  @ValueSource(booleans = {false, true})
  void aReplicaThatStopsGivesItsBytesBack(boolean fails) {
    follow();
    rig.stateMachineHangs = true;
    commit(1);
    hear(entry(1, 2, LARGE), 1);
    assertThat(List.of(unsynced.used(), unapplied.used())).containsOnly(ENTRY_BYTES);

    if (fails) hearSecondLeaderOfTheTerm();
    else rig.tell(new RaftReplica.Close());

    rig.client.expectTerminated(rig.replica);
    assertThat(List.of(unsynced.used(), unapplied.used())).containsOnly(0L);
  }

  private void hearSecondLeaderOfTheTerm() {
    rig.hearLeader(THIRD, 1, List.of());
  }

  /** No other disk is ahead, so the leader stays, and its clients may give up and send more. */
  @Test
  void aLeaderWhoseDiskHangsRefusesWritesWhileTheShareIsFull() {
    rig.leading();
    rig.ask(1, LARGE);
    for (int beat = 0; beat < 26; beat++) {
      rig.pass(Duration.ofMillis(50));
      rig.acknowledge(SECOND, 0, rig.sentRound(beat + 1));
    }
    unsynced.limitTo(ENTRY_BYTES / 2);

    rig.ask(2, LARGE);

    rig.client.expectMessage(ClientReply.Overloaded.of(2, Share.UNSYNCED_WRITES));
  }

  private void follow() {
    rig.opened().hearLeader(SECOND, 1, List.of());
    rig.persist(nextWrite());
  }

  private void commit(long index) {
    hear(entry(1, index, LARGE), index);
    rig.persist(nextWrite());
  }

  private void hear(LogEntry entry, long commitIndex) {
    long previous = entry.index() - 1;
    rig.hear(
        new RaftMessage.AppendEntries(
            GROUP, 1, SECOND, previous, Math.min(1, previous), List.of(entry), commitIndex, 1));
  }

  private Journal.Write nextWrite() {
    return rig.journal.expectMessageClass(Journal.Write.class);
  }

  private static Operation.Put put(int bytes) {
    return new Operation.Put("key", new byte[bytes], new WriteConcern.Majority());
  }

  private static LogEntry entry(long term, long index, Operation.Put put) {
    byte[] command = StoreCommandCodec.encode(WriteCommands.change(put));
    return LogEntry.of(term, index, 0, LogEntry.Kind.COMMAND, "", 0, command);
  }

  private static RaftSettings settings() {
    RaftSettings usual = ReplicaRig.SETTINGS;
    return new RaftSettings(
        GROUP,
        usual.self(),
        usual.incarnation(),
        usual.configuration(),
        usual.timing(),
        new RaftSettings.Limits(128 << 10, 64, 8 << 20, 16 << 20, 1000, 4 << 20, 4 << 20, 1000),
        usual.memory(),
        RaftSettings.Snapshots.DEFAULT);
  }
}
