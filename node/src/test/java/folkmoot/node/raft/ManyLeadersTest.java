package folkmoot.node.raft;

import static folkmoot.node.raft.ReplicaRig.SECOND;
import static folkmoot.node.raft.ReplicaRig.SELF;
import static folkmoot.node.raft.ReplicaRig.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.Journal;
import folkmoot.node.time.Clock;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.BackOffRule;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.RaftMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The only voter leads at a node that leads many other groups, and a learner hears it. */
class ManyLeadersTest {

  @Test
  void anIdleLeaderRestsSoonAndDoesNotTakeItsRestForAPause() {
    try (ReplicaRig rig = leadingBeside(100)) {
      long first = rig.sent(RaftMessage.AppendEntries.class).round();
      rig.pass(Duration.ofMillis(400));
      RaftMessage.AppendEntries heartbeat;
      do heartbeat = rig.sent(RaftMessage.AppendEntries.class);
      while (!heartbeat.rests());
      assertThat(heartbeat.round() - first).isLessThan(8);

      for (int step = 0; step < 30; step++) rig.jump(Duration.ofMillis(50));
      assertThat(role(rig)).isEqualTo(Role.LEADER);

      rig.jump(Duration.ofMillis(1200));
      assertThat(role(rig)).as("after a pause of the collector").isEqualTo(Role.LEADER);
    }
  }

  private static ReplicaRig leadingBeside(int otherLeaders) {
    Timeouts timeouts =
        new Timeouts(BackOffRule.DOUBLING, SETTINGS.timing(), Clock.system(), Meters.NONE);
    timeouts.countLeader(otherLeaders);
    RaftSettings alone =
        new RaftSettings(
            ReplicaRig.GROUP,
            SELF,
            1,
            Configuration.of(new TreeSet<>(List.of(SELF))),
            SETTINGS.timing(),
            SETTINGS.limits(),
            SETTINGS.memory(),
            RaftSettings.Snapshots.DEFAULT);
    StartSupport first = Standalone.start(Optional.of(SELF.nodeId()), () -> {});
    ReplicaRig rig =
        new ReplicaRig(alone, WriteLoad.standard(), first, Optional.of(timeouts)).opened();
    rig.tell(new RaftReplica.SetLearners(new TreeSet<>(List.of(SECOND))));
    rig.pass(Duration.ofMillis(20));
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
    return rig;
  }

  private static Role role(ReplicaRig rig) {
    rig.ask(0, new Operation.Describe(0));
    return rig.client.expectMessageClass(NodeStatus.class).role();
  }
}
