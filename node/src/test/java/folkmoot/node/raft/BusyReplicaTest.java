package folkmoot.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.Journal;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A busy replica delays work for larger batches, but never for long, and not if a read waits. */
class BusyReplicaTest {
  private static final int MANY = 50;
  private static final StoreCommand.Change PUT = new StoreCommand.Put("k", new byte[] {'1'});

  @Test
  void aQuietFollowerAppliesAtOnce() {
    try (ReplicaRig rig = following(3, 3)) {
      assertThat(applied(rig)).isEqualTo(3);
    }
  }

  @Test
  void aBusyFollowerAppliesAfterFortyMilliseconds() {
    try (ReplicaRig rig = following(MANY, 3)) {
      assertThat(applied(rig)).isZero();
      rig.pass(Duration.ofMillis(40));
      assertThat(applied(rig)).isEqualTo(3);
    }
  }

  @Test
  void aLoneWriterMakesAFollowerBatch() {
    try (ReplicaRig rig = following(10, 3)) {
      assertThat(applied(rig)).isZero();
    }
  }

  @Test
  void aFewLargeEntriesAreAppliedAtOnce() {
    try (ReplicaRig rig = following(new StoreCommand.Put("k", new byte[16 << 10]), 10, 3)) {
      assertThat(applied(rig)).isEqualTo(3);
    }
  }

  @Test
  void aFollowerThatIsReadAppliesAtOnceUntilItsNodeIsFlooded() {
    for (int puts : List.of(MANY, 4 * MANY)) {
      try (ReplicaRig rig = following(puts, 3)) {
        rig.ask(1, new Operation.Read("k", ReadLevel.EVENTUAL, 0));
        rig.client.expectMessageClass(ClientReply.Found.class);
        rig.hear(
            new RaftMessage.AppendEntries(
                ReplicaRig.GROUP, 1, ReplicaRig.SECOND, puts, 1, List.of(), 5, 2));
        assertThat(applied(rig)).isEqualTo(puts == MANY ? 5 : 3);
      }
    }
  }

  @Test
  void aBundleCountsAsItsCalls() {
    try (ReplicaRig rig =
        following(new StoreCommand.Bundle(Collections.nCopies(MANY, PUT)), 1, 1)) {
      assertThat(applied(rig)).isZero();
    }
  }

  @Test
  void aReadAtABusyFollowerSeesAllThatIsCommitted() {
    try (ReplicaRig rig = following(MANY, 3)) {
      rig.ask(1, new Operation.Read("k", ReadLevel.EVENTUAL, 0));
      assertThat(rig.client.expectMessageClass(ClientReply.Found.class).version()).isEqualTo(3);
    }
  }

  @Test
  void aWaitingReadAsksTheLeaderForItsCommitIndex() {
    try (ReplicaRig rig = following(MANY, 0)) {
      rig.ask(1, new Operation.Read("k", ReadLevel.EVENTUAL, 0));
      rig.client.expectMessageClass(ClientReply.Absent.class);
      long earlier = rig.sent(RaftMessage.RequestReadIndex.class).readId();

      rig.ask(2, new Operation.Read("k", ReadLevel.READ_YOUR_WRITES, 5));
      rig.hear(
          new RaftMessage.ReadIndexReply(
              ReplicaRig.GROUP,
              1,
              ReplicaRig.SECOND,
              earlier,
              RaftMessage.ReadVerdict.CONFIRMED,
              0));
      assertThat(rig.sent(RaftMessage.RequestReadIndex.class).readId()).isNotEqualTo(earlier);
      rig.hear(
          new RaftMessage.AppendEntries(
              ReplicaRig.GROUP, 1, ReplicaRig.SECOND, MANY, 1, List.of(), 5, 2));
      assertThat(rig.client.expectMessageClass(ClientReply.Found.class).version()).isEqualTo(5);
    }
  }

  @Test
  void aNodeIsBusyUntilTheEndOfTheNextWindow() {
    WriteLoad load = new WriteLoad(10);
    long window = WriteLoad.WINDOW.toNanos();
    load.appended(9, -1);
    load.appended(9, 0);
    assertThat(load.isBusy(0)).isFalse();
    load.appended(1, window - 1);
    assertThat(load.isBusy(2 * window - 1)).isTrue();
    assertThat(load.isBusy(2 * window)).isFalse();
  }

  private static ReplicaRig following(int puts, int committed) {
    return following(PUT, puts, committed);
  }

  private static ReplicaRig following(StoreCommand command, int count, int committed) {
    ReplicaRig rig = new ReplicaRig().opened();
    byte[] bytes = StoreCommandCodec.encode(command);
    List<LogEntry> entries =
        LongStream.rangeClosed(1, count)
            .mapToObj(index -> LogEntry.of(1, index, 0, LogEntry.Kind.COMMAND, "", 0, bytes))
            .toList();
    rig.hear(
        new RaftMessage.AppendEntries(
            ReplicaRig.GROUP, 1, ReplicaRig.SECOND, 0, 0, entries, committed, 1));
    rig.journal.expectMessageClass(Journal.Write.class);
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
    rig.sent(RaftMessage.AppendEntriesReply.class);
    return rig;
  }

  private static long applied(ReplicaRig rig) {
    rig.ask(0, new Operation.Describe(0));
    return rig.client.expectMessageClass(NodeStatus.class).appliedIndex();
  }
}
