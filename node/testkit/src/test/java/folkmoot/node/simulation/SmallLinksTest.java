package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.machine.SmallLinks;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The random faults reach flow control on the seeds with small links, and only on those. */
@Tag("slow")
@Tag("long")
class SmallLinksTest {
  private static final long SEED = 3 * SmallLinks.EVERY;

  @Test
  void theLinksOfEveryEngineFillAndNothingIsViolated() {
    List<Simulation.Report> reports =
        List.of(
            Simulation.run(SEED, Simulation.Plan.small()),
            PbftSimulation.run(SEED, PbftSimulation.Plan.usual()),
            QuorumSimulation.run(SEED, QuorumSimulation.Plan.usual()),
            GroupsSimulation.run(SEED, GroupsSimulation.Plan.usual()));

    assertThat(reports)
        .allSatisfy(report -> {
          assertThat(report.violations()).isEmpty();
          assertThat(report.faults()).containsKeys("narrow_link", "full_link");
        });
  }

  @Test
  void anotherSeedHasNoNarrowLink() {
    assertThat(Simulation.run(SEED + 1, Simulation.Plan.small()).faults())
        .doesNotContainKeys("narrow_link", "full_link");
  }

  static Stream<MutantHunt> hunts() {
    SmallLinks unlimited =
        new SmallLinks() {
          @Override
          public boolean hasWindow() {
            return false;
          }
        };
    return Stream.of(
        new MutantHunt(
            "flow control: a link has no limit",
            seed -> seed % SmallLinks.EVERY == 0,
            seed -> violations(seed, unlimited),
            seed -> violations(seed, new SmallLinks())));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    assertThat(hunt.run().violation()).startsWith("flow control:");
  }

  private static List<String> violations(long seed, SmallLinks rule) {
    GroupsSimulation simulation =
        new GroupsSimulation(seed, GroupsSimulation.Plan.withBundles(), Optional.empty());
    simulation.world.network().smallLinks(Optional.of(rule));
    return simulation.runSeed().violations();
  }
}
