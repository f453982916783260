package folkmoot.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldReplies;
import folkmoot.testkit.Moot;
import folkmoot.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A cut pauses all writes, so a leader leaves them a second before it takes the next one. */
class TimeBetweenCutsTest {
  private static ClientReply ask(TestCluster cluster, HoldCommand command) {
    Operation.Holding write = new Operation.Holding(command, new WriteConcern.Majority());
    return cluster.client("backup").ask(write).atLeader().await().orElseThrow();
  }

  @Test
  void aCutIsRefusedForASecondAfterTheLastOne() {
    try (TestCluster cluster = Moot.of(3).seed(1).start()) {
      ClientReply frozen = ask(cluster, new HoldCommand.Freeze(7, 1000));
      HoldId freeze = HoldReplies.frozen(((ClientReply.Ran) frozen).results()).id();
      assertThat(ask(cluster, new HoldCommand.Thaw(freeze, List.of(), Optional.of(7L))))
          .isInstanceOf(ClientReply.Written.class);

      cluster.run(Duration.ofMillis(800));
      assertThat(ask(cluster, new HoldCommand.Probe(true)))
          .isInstanceOfSatisfying(
              ClientReply.Overloaded.class, busy -> assertThat(busy.limit()).isEqualTo("exports"));

      cluster.run(Duration.ofMillis(200));
      assertThat(ask(cluster, new HoldCommand.Probe(true))).isInstanceOf(ClientReply.Written.class);
    }
  }
}
