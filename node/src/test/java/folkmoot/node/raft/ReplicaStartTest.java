package folkmoot.node.raft;

import static folkmoot.node.raft.ReplicaRig.GROUP;
import static folkmoot.node.raft.ReplicaRig.SECOND;
import static folkmoot.node.raft.ReplicaRig.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.Journal;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.RaftMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A replica that has just started stands in its turn, and tells when it has caught up. */
class ReplicaStartTest {

  private final AtomicInteger upToDate = new AtomicInteger();

  private ReplicaRig started(Optional<String> plannedLeader) {
    return new ReplicaRig(
            ReplicaRig.SETTINGS,
            WriteLoad.standard(),
            Standalone.start(plannedLeader, upToDate::incrementAndGet))
        .opened();
  }

  @Test
  void thePlannedLeaderOfANewGroupStandsAtOnce() {
    try (ReplicaRig rig = started(Optional.of(SELF.nodeId()))) {
      rig.pass(Duration.ofMillis(20));
      assertThat(role(rig)).isEqualTo(Role.CANDIDATE);
    }
  }

  @Test
  void theOthersStandIfItDoesNot() {
    try (ReplicaRig rig = started(Optional.of(SECOND.nodeId()))) {
      rig.pass(Duration.ofMillis(400));
      assertThat(role(rig)).isEqualTo(Role.FOLLOWER);
      rig.pass(Duration.ofMillis(220));
      assertThat(role(rig)).isEqualTo(Role.CANDIDATE);
    }
  }

  @Test
  void aFollowerIsUpToDateAtTheFirstCommitIndexThatItHeard() {
    try (ReplicaRig rig = started(Optional.empty())) {
      rig.hear(new RaftMessage.AppendEntries(GROUP, 1, SECOND, 2, 1, List.of(), 2, 1));
      rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
      append(rig, 1);
      assertThat(upToDate).hasValue(0);
      append(rig, 2);
      assertThat(upToDate).hasValue(1);
      append(rig, 3);
      assertThat(upToDate).hasValue(1);
    }
  }

  @Test
  void aGroupWithoutALeaderIsSkippedAfterTenSeconds() {
    try (ReplicaRig rig = started(Optional.empty())) {
      rig.jump(Duration.ofSeconds(9));
      assertThat(upToDate).hasValue(0);
      rig.jump(Duration.ofSeconds(1));
      assertThat(upToDate).hasValue(1);
    }
  }

  /** The leader has committed far more meanwhile. */
  private static void append(ReplicaRig rig, long index) {
    LogEntry entry = LogEntry.of(1, index, 0, LogEntry.Kind.NO_OP, "", 0, new byte[0]);
    rig.hear(
        new RaftMessage.AppendEntries(
            GROUP, 1, SECOND, index - 1, Math.min(1, index - 1), List.of(entry), 100, 1));
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
    rig.pass(Duration.ofMillis(20));
  }

  private static Role role(ReplicaRig rig) {
    rig.ask(0, new Operation.Describe(0));
    return rig.client.expectMessageClass(NodeStatus.class).role();
  }
}
