package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.NonceRule;
import folkmoot.protocol.entity.RelayRule;
import folkmoot.protocol.entity.TurnRule;
import folkmoot.testkit.workflow.Programs;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random programs find each broken rule on which workflows depend. */
@Tag("slow")
@Tag("long")
class WorkflowMutantsTest {
  private static final MutationTarget<EntityRules> PROGRAMS =
      new MutationTarget<>(EntityRules.STANDARD, WorkflowMutantsTest::violations);

  private static List<String> violations(long seed, EntityRules rules) {
    try {
      Programs.judge(seed, rules);
      return List.of();
    } catch (AssertionError violated) {
      return List.of(violated.getMessage().strip().replaceAll("\\s+", " "));
    }
  }

  static Stream<MutantHunt> hunts() {
    return Stream.of(
        PROGRAMS.hunt(
            "workflows: the key of a step follows from the command that has caused it",
            new NonceRule() {
              @Override
              public long ofStep(String key, String role, Message cause) {
                return NonceRule.super.ofStep(key + cause.nonce(), role, cause);
              }
            }),
        PROGRAMS.hunt(
            "workflows: the steps of one turn have one key",
            new NonceRule() {
              @Override
              public long ofStep(String key, String role, Message cause) {
                return NonceRule.super.ofStep(Long.toString(cause.nonce()), role, cause);
              }
            }),
        PROGRAMS.hunt(
            "workflows: a turn counts before its commit",
            new TurnRule() {
              @Override
              public boolean awaitsCommit() {
                return false;
              }
            }),
        PROGRAMS.hunt(
            "workflows: a message to a child or a parent is copied again",
            new RelayRule() {
              @Override
              public List<Due> copied(byte[] watermark, List<Due> page) {
                return List.of();
              }
            }));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    assertThat(hunt.run().violation()).isNotEmpty();
  }
}
