package folkmoot.node.raft;

import static folkmoot.node.raft.ReplicaRig.SECOND;
import static folkmoot.node.raft.ReplicaRig.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.Journal;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower has just heard its leader. Each of its election timeouts is 200 ms. */
class ElectionTimerTest {
  private final ReplicaRig rig = new ReplicaRig(settings(), WriteLoad.standard()).opened();

  @BeforeEach
  void follow() {
    rig.hearLeader(SECOND, 1, List.of());
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  @Test
  void eachMessageOfTheLeaderRestartsTheTimeout() {
    for (int i = 0; i < 5; i++) {
      rig.hearLeader(SECOND, 1, List.of());
      rig.pass(Duration.ofMillis(140));
      assertThat(role()).isEqualTo(Role.FOLLOWER);
    }
    rig.pass(Duration.ofMillis(70));
    assertThat(role()).isEqualTo(Role.CANDIDATE);
  }

  @Test
  void aFollowerThatWasPausedWaitsOnceMoreButNotTwice() {
    rig.jump(Duration.ofMillis(300));
    assertThat(role()).isEqualTo(Role.FOLLOWER);
    rig.jump(Duration.ofMillis(300));
    assertThat(role()).isEqualTo(Role.CANDIDATE);
  }

  private static RaftSettings settings() {
    RaftSettings.Timing usual = SETTINGS.timing();
    Duration timeout = Duration.ofMillis(200);
    return new RaftSettings(
        SETTINGS.group(),
        SETTINGS.self(),
        1,
        SETTINGS.configuration(),
        new RaftSettings.Timing(
            usual.heartbeat(),
            timeout,
            timeout,
            usual.checkQuorum(),
            usual.diskPatience(),
            usual.batchDelay()),
        SETTINGS.limits(),
        SETTINGS.memory(),
        SETTINGS.snapshots());
  }

  private Role role() {
    rig.ask(0, new Operation.Describe(0));
    return rig.client.expectMessageClass(NodeStatus.class).role();
  }
}
