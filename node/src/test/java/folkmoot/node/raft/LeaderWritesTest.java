package folkmoot.node.raft;

import static folkmoot.node.Poll.PATIENCE;
import static folkmoot.node.raft.ReplicaRig.GROUP;
import static folkmoot.node.raft.ReplicaRig.SECOND;
import static folkmoot.node.raft.ReplicaRig.THIRD;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.Journal;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldReplies;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A leader answers a put early only if no hold can stop it. */
class LeaderWritesTest {
  private static final byte[] VALUE = {'1'};

  /**
   * The replica of the rig has not heard of the format of holds, like one that has just started.
   */
  @Test
  void aNewLeaderAnswersNoPutEarlyBeforeItKnowsTheHoldsInItsLog() {
    try (ReplicaRig rig = new ReplicaRig().opened()) {
      rig.hearLeader(SECOND, 1, List.of(holdOf("key")));
      persistThrough(rig, 1);
      rig.standsForElection();
      rig.hear(new RaftMessage.PreVoteReply(GROUP, 2, THIRD, true, Optional.empty()));
      rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
      rig.hear(new RaftMessage.VoteReply(GROUP, 2, THIRD, true));
      persistThrough(rig, 2);

      rig.ask(1, new Operation.Put("key", VALUE, new WriteConcern.Copies(1)));
      rig.pass(Duration.ofMillis(60));
      persistThrough(rig, 3);
      rig.hear(new RaftMessage.AppendEntriesReply(GROUP, 2, THIRD, true, 3, 0, 0, 0, 1));

      assertThat(rig.client.receiveMessage(PATIENCE))
          .isInstanceOfSatisfying(
              ClientReply.Unavailable.class,
              refusal -> assertThat(refusal.reason()).isEqualTo(HoldReplies.KEY_HELD_REASON));
    }
  }

  private static LogEntry holdOf(String key) {
    Transaction share =
        new Transaction(List.of(), List.of(new Transaction.Step.Put(key, VALUE)), List.of(), 100);
    HoldCommand hold = new HoldCommand.Hold(1, share, Optional.empty(), "node-2", 60_000, true);
    byte[] command = StoreCommandCodec.encode(new StoreCommand.Holding(hold));
    return LogEntry.of(1, 1, 0, LogEntry.Kind.COMMAND, "gateway", 1, command);
  }

  private static void persistThrough(ReplicaRig rig, long index) {
    Journal.Write write;
    do {
      write = rig.journal.expectMessageClass(Journal.Write.class);
      rig.persist(write);
    } while (write.entries().stream().noneMatch(entry -> entry.index() == index));
  }
}
