package folkmoot.node.raft;

import static folkmoot.node.raft.ReplicaRig.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.Journal;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.raft.RaftMessage;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A write is committed between a read and its round, so the answer shows when the key was read. */
class EarlyReadsTest {
  private static final int VALUE_BYTES = 10_000;

  private final ReplicaRig rig =
      new ReplicaRig(ReplicaRig.settings(64 << 10), WriteLoad.standard());

  @BeforeEach
  void commitAValue() {
    rig.leading();
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
    rig.acknowledge(SECOND, 1, 1);
    commitPut(2);
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  @Test
  void theAnswerIsOfTheArrivalAndWaitsForTheRound() {
    rig.ask(1, new Operation.ReadMany(List.of("k"), 1 << 20));
    commitPut(3);
    rig.acknowledge(SECOND, 3, 2);
    assertThat(versionOfNextAnswer()).isEqualTo(2);
  }

  @Test
  void anAnswerThatIsTooLargeToHoldIsReadAgain() {
    rig.ask(1, new Operation.ReadMany(Collections.nCopies(500, "k"), 500 * VALUE_BYTES));
    commitPut(3);
    rig.acknowledge(SECOND, 3, 2);
    assertThat(versionOfNextAnswer()).isEqualTo(3);
  }

  @Test
  void aLeaderThatIsDeposedDropsTheAnswer() {
    rig.ask(1, new Operation.ReadMany(List.of("k"), 1 << 20));
    rig.hear(new RaftMessage.AppendEntries(ReplicaRig.GROUP, 2, SECOND, 2, 1, List.of(), 2, 1));
    rig.client.expectMessageClass(ClientReply.NotLeader.class);
    rig.ask(2, new Operation.Describe(0));
    rig.client.expectMessageClass(NodeStatus.class);
  }

  private void commitPut(long index) {
    rig.ask(index, new Operation.Put("k", new byte[VALUE_BYTES], new WriteConcern.Majority()));
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
    rig.acknowledge(SECOND, index, 1);
    rig.client.expectMessageClass(ClientReply.Written.class);
  }

  private long versionOfNextAnswer() {
    return rig.client.expectMessageClass(ClientReply.Page.class).items().getFirst().version();
  }
}
