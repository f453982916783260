package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.client.BundleRule;
import folkmoot.protocol.once.Digest;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Bundles are sent and repeated under all faults. {@code -Dfolkmoot.bundles.seeds=N} runs the first
 * so many seeds.
 */
@Tag("slow")
@Tag("long")
class BundleSimulationTest {
  private static final int SEEDS = Integer.getInteger("folkmoot.bundles.seeds", 6);
  private static final GroupsSimulation.Plan PLAN = GroupsSimulation.Plan.withBundles();

  @Test
  void eachCallIsAppliedOnceAndIsToldItsOwnOutcome() {
    List<Simulation.Report> reports =
        LongStream.rangeClosed(1, SEEDS)
            .parallel()
            .mapToObj(seed -> GroupsSimulation.run(seed, PLAN))
            .toList();
    assertThat(reports)
        .allSatisfy(
            report -> assertThat(report.violations()).as("seed %d", report.seed()).isEmpty());
    assertThat(reports.stream().flatMap(report -> report.faults().keySet().stream()))
        .contains(
            "crash",
            "bundle_repeated",
            "bundle_judged",
            "late_attempt",
            "clock_jump",
            "stamp_too_old");
    assertThat(GroupsSimulation.run(1, PLAN)).as("the same seed").isEqualTo(reports.get(0));
  }

  static Stream<MutantHunt> hunts() {
    var simulation =
        new MutationTarget<>(PLAN, (seed, plan) -> GroupsSimulation.run(seed, plan).violations());
    return Stream.of(
        simulation.hunt(
            "bundle: two writes to a key share an entry",
            new BundleRule() {
              @Override
              public int round(int earlierWrites) {
                return 0;
              }
            }),
        simulation.hunt(
            "bundle: a repetition is split without the calls that are done",
            new BundleRule() {
              @Override
              public boolean countsOmitted() {
                return false;
              }
            }),
        simulation.hunt(
            "bundle: the entries of a partition have one idempotency key",
            new BundleRule() {
              @Override
              public Digest name(Digest ofBundle, int round, boolean deletes) {
                return STANDARD.name(ofBundle, 0, deletes);
              }
            }),
        simulation.hunt(
            "bundle: deletes have the idempotency key of the other writes",
            new BundleRule() {
              @Override
              public Digest name(Digest ofBundle, int round, boolean deletes) {
                return STANDARD.name(ofBundle, round, false);
              }
            }),
        simulation.hunt(
            "bundle: an idempotency key does not say which calls its entry has",
            new BundleRule() {
              @Override
              public Digest request(Digest ofBundle, int[] positions) {
                return ofBundle;
              }
            }));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
