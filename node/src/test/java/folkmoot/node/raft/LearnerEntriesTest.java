package folkmoot.node.raft;

import static folkmoot.node.raft.ReplicaRig.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.Journal;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * A learner must not be the only survivor with entries of the latest term. It cannot stand, and
 * would refuse a candidate whose uncommitted configuration needs its vote.
 */
class LearnerEntriesTest {
  private static final Voter LEARNER = new Voter("node-4", "disk-4");

  @Test
  void aLearnerGetsOnlyHeartbeatsUntilTheLeaderHasCommittedInItsTerm() {
    try (ReplicaRig rig = new ReplicaRig().leading()) {
      rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
      rig.tell(new RaftReplica.SetLearners(new TreeSet<>(List.of(LEARNER))));
      rig.hear(new RaftMessage.AppendEntriesReply(GROUP, 1, LEARNER, false, 0, 1, 0, 1, 1));
      assertThat(nextMessages(rig)).isNotEmpty().allMatch(sent -> sent.entries().isEmpty());

      rig.acknowledge(ReplicaRig.SECOND, 1, 1);
      assertThat(nextMessages(rig)).anyMatch(sent -> sent.entries().size() == 1);
    }
  }

  private static List<RaftMessage.AppendEntries> nextMessages(ReplicaRig rig) {
    rig.pass(Duration.ofMillis(100));
    return rig
        .drain(rig.transport, new Transport.Register("marker", rig.kit.system().ignoreRef()))
        .stream()
        .filter(
            sent -> sent instanceof Transport.Send send && send.toNode().equals(LEARNER.nodeId()))
        .map(sent -> (RaftMessage.AppendEntries) ((Transport.Send) sent).message())
        .toList();
  }
}
