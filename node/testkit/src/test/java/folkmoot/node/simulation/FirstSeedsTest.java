package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first seeds of each simulation show no violation. The long tests run many more. */
@Tag("slow")
class FirstSeedsTest {
  private static final int SEEDS = 2;

  @Test
  void raft() {
    assertSound(seed -> Simulation.run(seed, Simulation.Plan.small()).violations());
  }

  @Test
  void manyGroups() {
    assertGroupsSound(GroupsSimulation.Plan.usual());
  }

  @Test
  void membership() {
    assertGroupsSound(GroupsSimulation.Plan.withMembershipChanges());
  }

  @Test
  void services() {
    assertGroupsSound(GroupsSimulation.Plan.withServices());
  }

  @Test
  void pbft() {
    assertSound(seed -> PbftSimulation.run(seed, PbftSimulation.Plan.usual()).violations());
  }

  @Test
  void quorums() {
    assertSound(seed -> QuorumSimulation.run(seed, QuorumSimulation.Plan.usual()).violations());
  }

  @Test
  void entities() {
    assertSound(seed ->
        EntitySimulation.run(seed, EntitySimulation.Plan.USUAL, Optional.empty()).violations());
  }

  private static void assertGroupsSound(GroupsSimulation.Plan plan) {
    assertSound(seed -> GroupsSimulation.run(seed, plan).violations());
  }

  private static void assertSound(LongFunction<List<?>> violations) {
    List<String> found =
        LongStream.rangeClosed(1, SEEDS)
            .parallel()
            .boxed()
            .flatMap(seed -> violations.apply(seed).stream().map(v -> "seed " + seed + ": " + v))
            .toList();
    assertThat(found).isEmpty();
  }
}
