package folkmoot.protocol.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.quorum.KeyState.Siblings;
import folkmoot.protocol.quorum.QuorumModel.Mistake;
import folkmoot.protocol.quorum.QuorumModel.Violation;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Random histories of three members: the rules hold, and each broken one is found. */
@Tag("slow")
@Tag("long")
class QuorumRulesTest {
  private static final int HISTORIES = 300;

  /** The first of these histories that finds a broken rule is the last that is played. */
  private static final int MOST_HISTORIES = 20_000;

  private static final QuorumRules STANDARD = QuorumRules.standard();
  private static final MergeRule JOIN = MergeRule.join();

  @ParameterizedTest
  @EnumSource(names = {"SIBLINGS", "LWW"})
  void nothingIsLostAndNothingComesBack(ConflictPolicy policy) {
    int kept = 0;
    for (long seed = 1; seed <= HISTORIES; seed++)
      kept += QuorumHistory.play(seed, policy, STANDARD, Mistake.NONE);
    assertThat(kept).as("deleted keys that are kept for ever").isZero();
  }

  private record Broken(String rule, ConflictPolicy policy, QuorumRules rules, Mistake mistake) {
    @Override
    public String toString() {
      return rule;
    }
  }

  private static Broken broken(String rule, ConflictPolicy policy, Object mutant) {
    return new Broken(rule, policy, STANDARD.with(mutant), Mistake.NONE);
  }

  private static Broken broken(String rule, ConflictPolicy policy, Mistake mistake) {
    return new Broken(rule, policy, STANDARD, mistake);
  }

  static Stream<Broken> aHistoryShowsIt() {
    return Stream.of(
        broken("a merge ignores what was seen", ConflictPolicy.SIBLINGS, forgetful()),
        broken("a merge ignores what was seen, latest", ConflictPolicy.LWW, forgetful()),
        broken("what comes last overwrites", ConflictPolicy.SIBLINGS, overwriting()),
        broken("what comes last overwrites, latest", ConflictPolicy.LWW, overwriting()),
        broken("the latest of the siblings is kept", ConflictPolicy.SIBLINGS, pruning()),
        broken(
            "a write is timed by the clock alone",
            ConflictPolicy.LWW,
            (TimeRule) (wall, highest, context) -> Math.max(wall, highest + 1)),
        broken(
            "a deletion is forgotten at once",
            ConflictPolicy.SIBLINGS,
            (CollectRule) (deleted, reports) -> true),
        broken(
            "a deletion is forgotten at once, latest",
            ConflictPolicy.LWW,
            (CollectRule) (deleted, reports) -> true),
        broken("an empty store keeps its name", ConflictPolicy.SIBLINGS, Mistake.KEEPS_NAME),
        broken(
            "deleted keys are not compared",
            ConflictPolicy.SIBLINGS,
            Mistake.COMPARES_WITHOUT_DELETED));
  }

  @ParameterizedTest
  @MethodSource
  void aHistoryShowsIt(Broken mutant) {
    assertThat(isFound(mutant)).as("%s", mutant).isTrue();
  }

  private static boolean isFound(Broken mutant) {
    for (long seed = 1; seed <= MOST_HISTORIES; seed++) {
      try {
        QuorumHistory.play(seed, mutant.policy(), mutant.rules(), mutant.mistake());
      } catch (Violation found) {
        assertThat(QuorumHistory.play(seed, mutant.policy(), STANDARD, Mistake.NONE))
            .as("deleted keys that the standard rules keep for ever in history %d", seed)
            .isZero();
        return true;
      }
    }
    return false;
  }

  private static MergeRule forgetful() {
    return (own, other, seen) -> JOIN.merge(own, other, SeenWrites.NONE);
  }

  private static MergeRule overwriting() {
    return (own, other, seen) ->
        other instanceof KeyState.Nothing ? JOIN.merge(own, other, seen) : Optional.of(other);
  }

  private static MergeRule pruning() {
    return (own, other, seen) -> JOIN.merge(own, other, seen).map(QuorumRulesTest::latestOnly);
  }

  private static KeyState latestOnly(KeyState state) {
    Siblings siblings = (Siblings) state;
    SortedMap<Dot, Version> left = new TreeMap<>(siblings.versions());
    siblings.versions().entrySet().stream()
        .max((one, other) ->
            Long.compare(one.getValue().timeMicros(), other.getValue().timeMicros()))
        .ifPresent(latest -> left.keySet().removeIf(dot -> !dot.equals(latest.getKey())));
    return new Siblings(left, siblings.past());
  }

  @Test
  void aClientThatWritesTwiceMakesNoConflict() {
    QuorumModel model =
        new QuorumModel(1, ConflictPolicy.SIBLINGS, STANDARD, Mistake.NONE, List.of("a"));
    ModelMember member = model.members.get(0);
    member.write("a", false, Optional.empty());
    member.write("a", false, Optional.empty());
    assertThat(member.shown("a")).hasSize(1);
    member.write("a", false, Optional.of(QuorumModel.Read.NOTHING));
    assertThat(member.shown("a")).as("a client that has read nothing").hasSize(2);
    member.write("a", false, Optional.of(member.read("a")));
    assertThat(member.shown("a")).as("a client that has read both").hasSize(1);
  }
}
