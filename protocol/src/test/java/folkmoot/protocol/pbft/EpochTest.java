package folkmoot.protocol.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.engine.pbft.PbftStrategy;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The node e replaces the node a. */
class EpochTest {
  private static final Keyspace.Group FOUNDED = new Keyspace.Group("g", copies("a", 0));
  private static final Keyspace.Group MOVING = FOUNDED.movingTo(copies("e", 1));

  private static SortedSet<Voter> copies(String fourth, long revision) {
    SortedSet<Voter> copies = new TreeSet<>();
    for (String node : List.of("b", "c", "d")) copies.add(new Voter(node, "disk"));
    copies.add(new Voter(fourth, "disk").since(revision));
    return copies;
  }

  /** Earlier releases sign with this name, and write this term. */
  @Test
  void theFirstEpochHasTheNameOfItsGroup() {
    assertThat(Epoch.of(FOUNDED).name()).isEqualTo("g");
    assertThat(Epoch.of(FOUNDED).firstTerm()).isEqualTo(1);
  }

  @Test
  void theNextEpochBeginsWhenTheMoveEnds() {
    assertThat(Epoch.of(MOVING.nextStep())).isEqualTo(Epoch.of(FOUNDED));
    assertThat(Epoch.of(MOVING.nextStep().moved()))
        .isEqualTo(new Epoch("g", 1, Members.of(List.of("b", "c", "d", "e"))));
  }

  @Test
  void aMoveThatIsTakenBackKeepsTheEpoch() {
    Keyspace.Group undone = MOVING.movingTo(FOUNDED.members());
    assertThat(Exchange.of(undone).orElseThrow().joining()).isEmpty();
    assertThat(Epoch.of(undone.moved())).isEqualTo(Epoch.of(FOUNDED));
  }

  @Test
  void oldMessagesAreVoidWhenTheSameMembersMeetAgain() {
    Epoch again = Epoch.of("g", copies("a", 4));
    byte[] old = MessageCodec.encode(Epoch.of(FOUNDED).name(), Samples.COMMIT);
    assertThat(MessageCodec.isOf("g", old)).isTrue();
    assertThat(MessageCodec.isOf(again.name(), old)).isFalse();
  }

  @Test
  void aDecidedExchangeCannotBeRedirected() {
    assertThat(PbftStrategy.PBFT.canRedirect(MOVING)).isTrue();
    assertThat(PbftStrategy.PBFT.canRedirect(MOVING.nextStep())).isFalse();
  }

  /** The monitor takes two primaries with one number for a split brain. */
  @Test
  void viewsOfLaterEpochsHaveHigherNumbers() {
    assertThat(Epoch.of(FOUNDED).overall(5)).isEqualTo(5);
    assertThat(Epoch.of(MOVING.nextStep().moved()).overall(2)).isEqualTo(1_000_000_002);
  }
}
