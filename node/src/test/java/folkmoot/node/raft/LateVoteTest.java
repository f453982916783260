package folkmoot.node.raft;

import static folkmoot.node.raft.ReplicaRig.GROUP;
import static folkmoot.node.raft.ReplicaRig.SECOND;
import static folkmoot.node.raft.ReplicaRig.THIRD;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.Journal;
import folkmoot.protocol.raft.RaftMessage;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A voter needs longer than an election timeout to store its vote. */
class LateVoteTest {
  private final ReplicaRig rig = new ReplicaRig().opened();

  @AfterEach
  void stop() {
    rig.close();
  }

  private void standInVain(long term) {
    rig.hear(new RaftMessage.PreVoteReply(GROUP, term, SECOND, true, Optional.empty()));
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
    rig.sent(RaftMessage.RequestVote.class);
    rig.standsForElection();
  }

  @Test
  void itsVoteStillWinsTheTerm() {
    rig.standsForElection();
    standInVain(1);
    rig.pass(Duration.ofSeconds(1));
    rig.hear(new RaftMessage.VoteReply(GROUP, 1, SECOND, true));
    assertThat(rig.sent(RaftMessage.AppendEntries.class).term()).isEqualTo(1);
  }

  @Test
  void aTermIsWonOnlyOnce() {
    rig.standsForElection();
    standInVain(1);
    rig.hear(new RaftMessage.VoteReply(GROUP, 1, SECOND, true));
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
    rig.pass(Duration.ofSeconds(5));
    rig.sent(RaftMessage.RequestPreVote.class);
    rig.hear(new RaftMessage.VoteReply(GROUP, 1, THIRD, true));
    rig.hear(new RaftMessage.PreVoteReply(GROUP, 2, SECOND, true, Optional.empty()));
    assertThat(rig.journal.expectMessageClass(Journal.Write.class).hardState())
        .hasValueSatisfying(state -> assertThat(state.term()).isEqualTo(2));
  }

  @Test
  void itsVoteDoesNotWinALaterTerm() {
    rig.standsForElection();
    standInVain(1);
    standInVain(2);
    rig.hear(new RaftMessage.VoteReply(GROUP, 1, SECOND, true));
    rig.hear(new RaftMessage.VoteReply(GROUP, 2, THIRD, false));
    rig.hear(new RaftMessage.PreVoteReply(GROUP, 3, SECOND, true, Optional.empty()));
    assertThat(rig.journal.expectMessageClass(Journal.Write.class).hardState().orElseThrow().term())
        .isEqualTo(3);
  }
}
