package folkmoot.node.raft;

import static folkmoot.node.raft.ReplicaRig.GROUP;
import static folkmoot.node.raft.ReplicaRig.SECOND;
import static folkmoot.node.raft.ReplicaRig.THIRD;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.Journal;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.RaftMessage.AppendEntries;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The second node has answered first, so the third is spare. Time passes only where it is said. */
class SpareFollowerTest {
  private static final int MESSAGE_BYTES = 64 << 10;

  private final ReplicaRig rig =
      new ReplicaRig(ReplicaRig.settings(MESSAGE_BYTES), new WriteLoad(1));

  @BeforeEach
  void commitTheFirstEntry() {
    rig.leading();
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
    rig.acknowledge(SECOND, 1, 1);
    rig.acknowledge(THIRD, 1, 1);
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  @Test
  void itGetsSeveralBatchesInOneMessageAtTheNextHeartbeat() {
    commitWithTheSecond(2);
    commitWithTheSecond(3);
    rig.pass(Duration.ofMillis(50));
    assertThat(nextEntriesOfTheThird()).containsExactly(2L, 3L);
  }

  @Test
  void itGetsTheEntriesBeforeAHeartbeatIfTheOtherFollowerIsSilent() {
    put(2, new WriteConcern.Majority());
    rig.pass(Duration.ofMillis(10));
    assertThat(nextEntriesOfTheThird()).containsExactly(2L);
    rig.acknowledge(THIRD, 2, 1);
    rig.client.expectMessageClass(ClientReply.Written.class);

    put(3, new WriteConcern.Majority());
    assertThat(nextEntriesOfTheThird()).containsExactly(3L);
  }

  @Test
  void itGetsFiveHundredEntriesWithoutWaitingLonger() {
    for (long index = 2; index <= 501; index++) commitWithTheSecond(index);
    assertThat(nextEntriesOfTheThird()).hasSize(500);
  }

  @Test
  void itGetsEntriesThatNearlyFillAMessageWithoutWaitingLonger() {
    commitWithTheSecond(2);
    rig.ask(
        3, new Operation.Put("k", new byte[MESSAGE_BYTES * 3 / 4], new WriteConcern.Majority()));
    assertThat(nextEntriesOfTheThird()).containsExactly(2L, 3L);
  }

  @Test
  void theLogKeepsTheEntriesThatItHasNotGot() {
    commitWithTheSecond(2);
    commitWithTheSecond(3);
    rig.pin(3);
    assertThat(nextBaseOfTheLog()).isEqualTo(1);

    rig.pass(Duration.ofMillis(50));
    assertThat(nextEntriesOfTheThird()).containsExactly(2L, 3L);
    rig.pin(3);
    assertThat(nextBaseOfTheLog()).isEqualTo(3);
  }

  @Test
  void itGetsAWriteToAllAtOnce() {
    commitWithTheSecond(2);
    put(3, new WriteConcern.All());
    assertThat(nextEntriesOfTheThird()).containsExactly(2L, 3L);
  }

  @Test
  void itGetsEntriesAtOnceWhileItServesReads() {
    rig.hear(new RaftMessage.RequestReadIndex(GROUP, 1, THIRD, 7));
    put(2, new WriteConcern.Majority());
    assertThat(nextEntriesOfTheThird()).containsExactly(2L);
  }

  @Test
  void itLearnsOfACommitAtOnceWhileItServesReads() {
    rig.hear(new RaftMessage.RequestReadIndex(GROUP, 1, THIRD, 7));
    rig.pass(Duration.ofMillis(100));
    commitWithTheSecond(2);
    rig.acknowledge(THIRD, 2, 1);
    commitWithTheSecond(3);
    rig.acknowledge(THIRD, 3, 1);
    assertThat(next(THIRD, message -> message.commitIndex() == 3).entries()).isEmpty();
  }

  @Test
  void itConfirmsAReadOnlyIfTheOtherFollowerIsSilent() {
    rig.ask(1, new Operation.Read("k", ReadLevel.STRONG, 0));
    next(THIRD, message -> message.round() == 2);
    rig.acknowledge(SECOND, 1, 2);
    rig.client.expectMessageClass(ClientReply.Absent.class);

    rig.ask(2, new Operation.Read("k", ReadLevel.STRONG, 0));
    next(SECOND, message -> message.round() == 3);
    rig.pass(Duration.ofMillis(10));
    assertThat(next(THIRD, message -> message.round() > 2).round()).isEqualTo(4);
    rig.acknowledge(THIRD, 1, 4);
    rig.client.expectMessageClass(ClientReply.Absent.class);
  }

  /** As on a WAN: the answers take longer than the leader waits for a majority. */
  @Test
  void aRoundThatAllHaveGotIsNotRepeatedBeforeTheNextHeartbeat() {
    rig.ask(1, new Operation.Read("k", ReadLevel.STRONG, 0));
    next(THIRD, message -> message.round() == 2);
    put(2, new WriteConcern.Majority());
    rig.pass(Duration.ofMillis(10));
    assertThat(nextEntriesOfTheThird()).containsExactly(2L);
    put(3, new WriteConcern.All());
    assertThat(next(THIRD, message -> message.previousIndex() == 2).round()).isEqualTo(2);
  }

  private void commitWithTheSecond(long index) {
    put(index, new WriteConcern.Majority());
    rig.acknowledge(SECOND, index, 1);
    rig.client.expectMessageClass(ClientReply.Written.class);
  }

  private void put(long index, WriteConcern concern) {
    rig.ask(index, new Operation.Put("k", new byte[] {'1'}, concern));
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
  }

  private long nextBaseOfTheLog() {
    return rig.journal.expectMessageClass(Journal.Write.class).base().orElseThrow().index();
  }

  private List<Long> nextEntriesOfTheThird() {
    AppendEntries sent =
        next(THIRD, message -> message.previousIndex() > 0 && !message.entries().isEmpty());
    return sent.entries().stream().map(LogEntry::index).toList();
  }

  private AppendEntries next(Voter to, Predicate<AppendEntries> wanted) {
    while (true) {
      Transport.Send send = rig.send(AppendEntries.class);
      AppendEntries message = (AppendEntries) send.message();
      if (send.toNode().equals(to.nodeId()) && wanted.test(message)) return message;
    }
  }
}
