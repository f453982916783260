package folkmoot.node.raft;

import static folkmoot.node.raft.ReplicaRig.SECOND;
import static folkmoot.node.raft.ReplicaRig.THIRD;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.Journal;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.raft.RaftMessage.AppendEntries;
import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** At a busy node with many groups, entries stand in for heartbeats. These are due every 50 ms. */
class CrowdedLeaderTest {
  private final ReplicaRig rig = new ReplicaRig(ReplicaRig.SETTINGS, new WriteLoad(1, 0));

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
  void recentEntriesReplaceOneHeartbeat() {
    rig.pass(Duration.ofMillis(40));
    commit(2);
    rig.pass(Duration.ofMillis(60));
    assertThat(nextHeartbeatAfterTheEntry().round()).isEqualTo(3);
  }

  @Test
  void olderEntriesDoNot() {
    rig.pass(Duration.ofMillis(10));
    commit(2);
    rig.pass(Duration.ofMillis(40));
    assertThat(nextHeartbeatAfterTheEntry().round()).isEqualTo(2);
  }

  @Test
  void theNextEntriesBearTheRoundOfTheReplacedHeartbeat() {
    rig.pass(Duration.ofMillis(40));
    commit(2);
    rig.pass(Duration.ofMillis(10));
    commit(3);
    AppendEntries next = next(message -> message.previousIndex() == 2);
    assertThat(next.entries()).hasSize(1);
    assertThat(next.round()).isEqualTo(2);
  }

  private void commit(long index) {
    rig.ask(index, new Operation.Put("k", new byte[] {'1'}, new WriteConcern.Majority()));
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
    rig.acknowledge(SECOND, index, 1);
  }

  private AppendEntries nextHeartbeatAfterTheEntry() {
    return next(message -> message.previousIndex() == 2 && message.entries().isEmpty());
  }

  private AppendEntries next(Predicate<AppendEntries> wanted) {
    while (true) {
      Transport.Send send = rig.send(AppendEntries.class);
      AppendEntries message = (AppendEntries) send.message();
      if (send.toNode().equals(SECOND.nodeId()) && wanted.test(message)) return message;
    }
  }
}
