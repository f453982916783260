package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.transport.SpeaksSamples;
import folkmoot.protocol.membership.NodeRoster;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.raft.Voter;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TokenCheckTest {
  /** A node without an access file says this, and so does each node of 1.1.0. */
  private static final Speaks OPEN = SpeaksSamples.withKey("disk", 1, 21, "release", "00");

  private static NodeRoster roster(String... members) {
    return NodeRoster.ofFounders(
        Stream.of(members)
            .map(id -> new Voter(id, "disk"))
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  private static TokenCheck node(String id, boolean hasTokens) {
    TokenCheck check = new TokenCheck(id, hasTokens, false);
    check.onMembers(roster("a", "b", "c"));
    return check;
  }

  private final TokenCheck guarded = node("a", true);

  @Test
  void aNewNodeOrAMemberIsRefusedIfAllOtherMembersHaveTokens() {
    guarded.refusesAfter("b", node("b", true).addTo(OPEN), true);
    guarded.refusesAfter("spare", OPEN, true);
    assertThat(node("d", false).refusesAfter("a", guarded.addTo(OPEN), true)).isTrue();
    guarded.refusesAfter("c", OPEN, true);
    assertThat(node("c", false).refusesAfter("a", guarded.addTo(OPEN), true)).isTrue();
  }

  @Test
  void aNodeStartsWhileTokensAreTurnedOnAndNeverStopsAfterwards() {
    assertThat(guarded.refusesAfter("b", OPEN, true)).isFalse();
    TokenCheck last = node("c", false);
    assertThat(last.refusesAfter("a", guarded.addTo(OPEN), true)).isFalse();

    guarded.refusesAfter("b", node("b", true).addTo(OPEN), true);
    assertThat(last.refusesAfter("a", guarded.addTo(OPEN), true)).isFalse();
  }

  @Test
  void aFounderCountsAllThatItHasHeard() {
    TokenCheck founder = new TokenCheck("c", false, false);
    assertThat(founder.refusesAfter("a", guarded.addTo(OPEN), true)).isFalse();
    assertThat(founder.refusesAfter("b", OPEN, false)).isFalse();
    founder.onMembers(roster("a", "b", "c"));
    assertThat(founder.refusesAfter("a", guarded.addTo(OPEN), true)).isFalse();
  }

  @Test
  void theOnlyMemberGoesOnWhenANodeWithTokensComes() {
    TokenCheck only = new TokenCheck("c", false, false);
    only.onMembers(roster("c"));
    assertThat(only.refusesAfter("a", guarded.addTo(OPEN), true)).isFalse();

    TokenCheck later = new TokenCheck("c", false, false);
    later.onMembers(roster("c"));
    later.onMembers(roster("a", "c"));
    assertThat(later.refusesAfter("a", guarded.addTo(OPEN), true)).as("a has joined").isTrue();
  }
}
