package folkmoot.node.raft;

import static folkmoot.node.raft.ReplicaRig.GROUP;
import static folkmoot.node.raft.ReplicaRig.SECOND;
import static folkmoot.node.raft.ReplicaRig.THIRD;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The process of the leader ends, and the two followers learn of it at different times. This
 * replica is the second in the order, and its log has one entry. Time passes only where it is said.
 */
class LeaderDownTest {
  private final ReplicaRig rig = new ReplicaRig();

  @BeforeEach
  void followTheSecond() {
    rig.opened();
    rig.hearLeader(
        SECOND, 1, List.of(LogEntry.of(1, 1, 0, LogEntry.Kind.NO_OP, "", 0, new byte[0])));
    rig.journal.expectMessageClass(Journal.Write.class);
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
    rig.sent(RaftMessage.AppendEntriesReply.class);
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  @Test
  void aPreVoteThatCameTooEarlyIsGrantedWithoutAnotherQuestion() {
    assertThat(preVote(1)).isFalse();
    leaderEnds();
    assertThat(rig.sent(RaftMessage.PreVoteReply.class).granted()).isTrue();
  }

  @Test
  void aFollowerGivesUpItsTurnOnlyForOneElectionTimeout() {
    leaderEnds();
    assertThat(preVote(1)).isTrue();
    rig.pass(Duration.ofMillis(100));
    assertThat(role()).isEqualTo(Role.FOLLOWER);

    assertThat(preVote(1)).isTrue();
    rig.pass(Duration.ofMillis(200));
    assertThat(role()).isEqualTo(Role.CANDIDATE);
  }

  @Test
  void aFollowerDoesNotWaitForACandidateWithAShorterLog() {
    leaderEnds();
    assertThat(role()).isEqualTo(Role.FOLLOWER);
    assertThat(preVote(0)).isFalse();
    assertThat(role()).isEqualTo(Role.CANDIDATE);
  }

  @Test
  void ofTwoPreCandidatesTheOneWithTheShorterLogOrTheHigherIdGivesWay() {
    standInTurn();
    assertThat(preVote(1)).isTrue();
    assertThat(role()).isEqualTo(Role.CANDIDATE);
    assertThat(preVote(2)).isTrue();
    assertThat(role()).isEqualTo(Role.FOLLOWER);
  }

  @Test
  void aVoterThatHasRefusedMayStillGrant() {
    standInTurn();
    rig.hear(new RaftMessage.PreVoteReply(GROUP, 1, THIRD, false, Optional.empty()));
    rig.hear(new RaftMessage.PreVoteReply(GROUP, 2, THIRD, true, Optional.empty()));
    assertThat(rig.journal.expectMessageClass(Journal.Write.class).hardState().orElseThrow().term())
        .isEqualTo(2);
  }

  private void leaderEnds() {
    rig.tell(new RaftReplica.PeerDown(SECOND.nodeId()));
  }

  private void standInTurn() {
    leaderEnds();
    assertThat(role()).isEqualTo(Role.FOLLOWER);
    rig.pass(Duration.ofMillis(50));
    rig.sent(RaftMessage.RequestPreVote.class);
  }

  /** Returns whether the third node gets a pre-vote for a log that ends at this index. */
  private boolean preVote(long lastIndex) {
    rig.hear(new RaftMessage.RequestPreVote(GROUP, 2, THIRD, Math.min(1, lastIndex), lastIndex));
    return rig.sent(RaftMessage.PreVoteReply.class).granted();
  }

  private Role role() {
    rig.ask(0, new Operation.Describe(0));
    return rig.client.expectMessageClass(NodeStatus.class).role();
  }
}
