package folkmoot.node.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.pbft.Adversary.Draft;
import folkmoot.node.time.PreciseTimer;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.faults.ByzantineMode;
import folkmoot.protocol.pbft.Batch;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.OperationResult;
import folkmoot.protocol.pbft.PbftMessage;
import folkmoot.protocol.pbft.PbftMessage.Checkpoint;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.PbftMessage.Reply;
import folkmoot.protocol.pbft.PbftMessage.Resign;
import folkmoot.protocol.pbft.SignedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.Test;

/** What a faulty member sends instead of the truth. */
class FaultyMemberTest {
  private static final List<String> OTHERS = List.of("node-2", "node-3", "node-4");
  private static final byte[] BATCH = MessageCodec.encode(new Batch(1000, List.of()));
  private static final Hash DIGEST = Hash.of(BATCH);
  private static final Reply REPLY =
      new Reply(0, 1, 2, 3, List.of(new OperationResult.Absent(), new OperationResult.Absent()));

  private final FaultyMember member = new FaultyMember(new PreciseTimer("late"));

  private void become(ByzantineMode... modes) {
    member.become(new TreeSet<>(List.of(modes)));
  }

  /** What each of the others is told. */
  private List<Draft> tellAll(PbftMessage message, byte[] attachment) {
    List<Draft> told = new ArrayList<>();
    for (String other : OTHERS) told.addAll(member.alter(new Draft(other, message, attachment)));
    assertThat(told).extracting(Draft::nodeId).isEqualTo(OTHERS);
    return told;
  }

  private List<PbftMessage> tellAll(PbftMessage message) {
    return tellAll(message, SignedMessage.NOTHING).stream().map(Draft::message).toList();
  }

  @Test
  void a_correct_one_changes_nothing() {
    Draft draft = new Draft("node-2", new Commit(0, 1, DIGEST), SignedMessage.NOTHING);
    assertThat(member.alter(draft).get(0)).isSameAs(draft);
    become(ByzantineMode.LIE);
    assertThat(member.alter(draft).get(0)).isNotEqualTo(draft);
    become();
    assertThat(member.alter(draft).get(0)).isSameAs(draft);
  }

  @Test
  void an_equivocating_primary_proposes_two_batches() {
    become(ByzantineMode.EQUIVOCATE);
    Prepare honest = new Prepare(0, 1, DIGEST);
    List<Draft> told = tellAll(honest, BATCH);
    assertThat(told.get(1).message()).isEqualTo(honest);
    for (int deceived : List.of(0, 2)) {
      Draft draft = told.get(deceived);
      assertThat(MessageCodec.decodeBatch(draft.attachment()).timeMillis()).isEqualTo(1001);
      assertThat(draft.message()).isEqualTo(new Prepare(0, 1, Hash.of(draft.attachment())));
    }
  }

  @Test
  void an_equivocating_backup_votes_for_two_batches() {
    become(ByzantineMode.EQUIVOCATE);
    for (PbftMessage vote : List.of(new Prepare(0, 1, DIGEST), new Commit(0, 1, DIGEST))) {
      List<PbftMessage> told = tellAll(vote);
      assertThat(told.get(1)).isEqualTo(vote);
      assertThat(told.get(0)).isNotEqualTo(vote).isEqualTo(told.get(2));
    }
    assertThat(tellAll(REPLY)).containsOnly(REPLY);
  }

  @Test
  void a_liar_tells_everybody_something_wrong() {
    become(ByzantineMode.LIE);
    List<PbftMessage> truths =
        List.of(
            new Prepare(0, 1, DIGEST), new Commit(0, 1, DIGEST), new Checkpoint(32, DIGEST), REPLY);
    for (PbftMessage truth : truths) assertThat(tellAll(truth)).doesNotContain(truth);
    Reply wrong = (Reply) tellAll(REPLY).get(0);
    assertThat(wrong.results()).hasSize(2);
    assertThat(wrong.results()).isNotEqualTo(REPLY.results());
    assertThat(tellAll(new Resign(0))).containsOnly(new Resign(0));
  }

  @Test
  void messages_are_late_in_their_order_or_never_sent() {
    ActorTestKit kit = ActorTestKit.create();
    try {
      TestProbe<Transport.Command> transport = kit.createTestProbe();
      become(ByzantineMode.SILENT);
      member.send(transport.getRef(), message("never"));
      become(ByzantineMode.DELAY);
      long begun = System.nanoTime();
      for (String each : OTHERS) member.send(transport.getRef(), message(each));
      for (String each : OTHERS) transport.expectMessage(message(each));
      assertThat(System.nanoTime() - begun).isGreaterThanOrEqualTo(FaultyMember.DELAY.toNanos());
      become();
      member.send(transport.getRef(), message("at once"));
      transport.expectMessage(message("at once"));
    } finally {
      kit.shutdownTestKit();
    }
  }

  private static Transport.Send message(String toNode) {
    byte[] nothing = SignedMessage.NOTHING;
    return new Transport.Send(
        toNode, new SignedMessage("g", false, "node-1", nothing, nothing, nothing));
  }
}
