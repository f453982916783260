package folkmoot.node.raft;

import static folkmoot.node.raft.ReplicaRig.GROUP;
import static folkmoot.node.raft.ReplicaRig.SECOND;
import static folkmoot.node.raft.ReplicaRig.THIRD;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.Journal;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A leader has a reason to hand over. No follower stands when it is asked to. */
class LeadershipTransferTest {
  private static final Transport.Command MARKER =
      new Transport.Send("marker", new RaftMessage.TimeoutNow(GROUP, 0, SECOND, Optional.empty()));

  private final ReplicaRig rig = new ReplicaRig().leading();
  private long round = 1;

  @AfterEach
  void stop() {
    rig.close();
  }

  @Test
  void onlyTheNodeThatTheBalancerNamesIsAskedToStand() {
    persistTheFirstEntry();
    answerFor(100, SECOND, THIRD);
    rig.tell(new RaftReplica.Balance(THIRD.nodeId()));
    assertThat(answerFor(400, SECOND, THIRD)).containsOnly(THIRD.nodeId());
    assertThat(role()).isEqualTo(Role.LEADER);
  }

  @Test
  void aLeaderIgnoresTheBalancerIfTheNamedNodeHasNoEntry() {
    persistTheFirstEntry();
    answerFor(100, SECOND);
    rig.tell(new RaftReplica.Balance(THIRD.nodeId()));
    assertThat(answerFor(100, SECOND, THIRD)).isEmpty();
  }

  @Test
  void aRecoveringFollowerGetsALaterTermOnlyIfTheOthersAreAMajority() {
    persistTheFirstEntry();
    answerFor(700, THIRD);
    rig.hear(new RaftMessage.Recovering(GROUP, 1, THIRD, 1, true));
    assertThat(answerFor(100, SECOND, THIRD)).isEmpty();

    rig.hear(new RaftMessage.Recovering(GROUP, 1, THIRD, 1, true));
    assertThat(answerFor(100, SECOND, THIRD)).contains(SECOND.nodeId());
  }

  @Test
  void aLeaderWhoseDiskHangsStepsDownAlthoughNobodyStands() {
    assertThat(answerFor(1100, SECOND, THIRD)).isEmpty();
    assertThat(answerFor(300, SECOND, THIRD)).contains(SECOND.nodeId(), THIRD.nodeId());
    answerFor(300, SECOND, THIRD);
    assertThat(role()).isEqualTo(Role.FOLLOWER);
  }

  private void persistTheFirstEntry() {
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
  }

  /**
   * Lets time pass, in which these followers have the first entry and answer each heartbeat.
   * Returns the nodes that were asked to stand.
   */
  private List<String> answerFor(int millis, Voter... followers) {
    List<String> asked = new ArrayList<>();
    for (int passed = 0; passed < millis; passed += 50) {
      for (Voter follower : followers) rig.acknowledge(follower, 1, round);
      rig.pass(Duration.ofMillis(50));
      for (Transport.Command command : rig.drain(rig.transport, MARKER)) {
        if (!(command instanceof Transport.Send send)) continue;
        if (send.message() instanceof RaftMessage.TimeoutNow) asked.add(send.toNode());
        if (send.message() instanceof RaftMessage.AppendEntries append)
          round = Math.max(round, append.round());
      }
    }
    return asked;
  }

  private Role role() {
    rig.ask(0, new Operation.Describe(0));
    return rig.client.expectMessageClass(NodeStatus.class).role();
  }
}
