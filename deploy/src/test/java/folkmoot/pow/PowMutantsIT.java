package folkmoot.pow;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.EngineSimulation;
import folkmoot.node.simulation.Simulation;
import folkmoot.pow.rules.DifficultyRule;
import folkmoot.pow.rules.PowRules;
import folkmoot.protocol.Rules;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simulation finds each broken rule, by the invariant that the rule is there for. */
@Tag("long")
class PowMutantsIT {
  private static final int MUTANT_SEEDS = 100;

  private enum Mutant {
    LONGEST_CHAIN("most work", (PowRules.ForkRule) (other, tip) -> other.height() > tip.height()),
    NEVER_REORGANISES(
        "liveness|convergence|common prefix",
        (PowRules.ForkRule) (other, tip) -> other.parent().equals(tip.hash())),
    FORGETS_UNDONE_WRITES("lost", (PowRules.ReturnRule) write -> false),
    MINES_A_WRITE_AGAIN("once", (PowRules.OnceRule) last -> true),
    SKIPS_UNDONE_WRITES("state", (PowRules.OnceRule) Optional::isEmpty),
    CONFIRMS_ONE_BLOCK_EARLY(
        "confirmations",
        (PowRules.ConfirmationRule) (at, tip) -> at.isUndone() ? 0 : tip - at.height() + 2),
    CONFIRMS_UNDONE_WRITES(
        "confirmations", (PowRules.ConfirmationRule) (at, tip) -> tip - at.height() + 1),
    IGNORES_PARTITIONS("undo chance", (PowRules.RivalRule) (assumed, without) -> assumed),
    KEEPS_THE_DIFFICULTY("pace", (DifficultyRule) (parent, millis) -> parent.difficulty());

    private final String invariant;
    private final PowRules rules;

    Mutant(String invariant, Object rule) {
      this.invariant = invariant;
      this.rules = Rules.replace(PowRules.standard(), rule);
    }
  }

  private static Simulation.Report run(long seed, PowRules rules) {
    return EngineSimulation.run(seed, EngineSimulation.Plan.of(new ProofOfWork(rules)));
  }

  @ParameterizedTest
  @EnumSource(Mutant.class)
  void itFinds(Mutant mutant) {
    Pattern expected = Pattern.compile("(" + mutant.invariant + "): ");
    boolean isFound = false;
    for (long seed = 1; seed <= MUTANT_SEEDS && !isFound; seed++)
      isFound = run(seed, mutant.rules).violations().stream().anyMatch(expected.asPredicate());
    assertThat(isFound).as("%s violates %s", mutant, mutant.invariant).isTrue();
  }
}
