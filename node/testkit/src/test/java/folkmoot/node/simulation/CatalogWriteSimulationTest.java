package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.node.simulation.CatalogWriteStories.Story;
import folkmoot.protocol.catalog.CatalogWriteRule;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A node has one write of the catalog under way, and each rule of that is needed. */
@Tag("slow")
@Tag("long")
class CatalogWriteSimulationTest {
  @ParameterizedTest
  @EnumSource
  void changesTakeTurns(Story story) {
    assertThat(story.run(1, NodeRules.STANDARD)).isEmpty();
  }

  static Stream<MutantHunt> hunts() {
    return Stream.of(
        hunt(
            Story.FORTY_CREATIONS,
            "each request writes by itself",
            new CatalogWriteRule() {
              @Override
              public boolean waitsForTurn(Kind kind) {
                return false;
              }
            }),
        hunt(
            Story.LOST_AND_SLOW_DISK,
            "no write waits after an unknown outcome",
            new CatalogWriteRule() {
              @Override
              public Duration waitAfterUnknownOutcome() {
                return Duration.ZERO;
              }
            }),
        hunt(
            Story.STEP_AMONG_REQUESTS,
            "steps wait for all requests",
            new CatalogWriteRule() {
              @Override
              public List<Kind> order(Kind last) {
                return STANDARD.order(Kind.STEP);
              }
            }),
        hunt(
            Story.REQUEST_AMONG_STEPS,
            "an operator waits for all steps",
            new CatalogWriteRule() {
              @Override
              public List<Kind> order(Kind last) {
                return STANDARD.order(Kind.OPERATOR);
              }
            }),
        hunt(
            Story.EQUAL_REQUESTS,
            "few requests may wait for a format",
            new CatalogWriteRule() {
              @Override
              public int mostWaiting(Kind kind) {
                return STANDARD.mostWaiting(Kind.OPERATOR);
              }
            }),
        hunt(
            Story.LAGGING_LEADER,
            "a change reads only at its own node",
            new CatalogWriteRule() {
              @Override
              public Duration ownReadPatience(boolean hasLostRace) {
                return Duration.ofHours(1);
              }
            }));
  }

  private static MutantHunt hunt(Story story, String mistake, CatalogWriteRule broken) {
    return new MutationTarget<>(NodeRules.STANDARD, story::run).hunt("catalog: " + mistake, broken);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
