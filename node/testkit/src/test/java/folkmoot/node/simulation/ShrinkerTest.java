package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.raft.RaftRules;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A story of failure is told with fewer faults and operations, and ends the same way. */
@Tag("slow")
@Tag("long")
class ShrinkerTest {
  private static final int MOST_OPERATIONS = 400;

  /** A leader answers reads without a round. */
  private static final Simulation.Plan BROKEN =
      Simulation.Plan.small().by(RaftRules.paper().with(ReadMutants.rounds(-1_000_000)));

  private static Shrinker.Limits runs(int most) {
    return new Shrinker.Limits(most, Duration.ofMinutes(5), () -> 0);
  }

  @Test
  void whatDoesNotMatterIsLeftOut() {
    Simulation.Report failed = firstWithFaults(30, 23);

    Shrinker.Shrunk shrunk = Shrinker.shrink(failed, BROKEN, runs(300));

    assertThat(shrunk.faults().before()).isGreaterThanOrEqualTo(30);
    assertThat(shrunk.faults().left()).isLessThanOrEqualTo(shrunk.faults().before() / 3);
    assertThat(shrunk.operations().left()).isLessThanOrEqualTo(shrunk.operations().before() / 3);
    assertThat(shrunk.report().kind()).isEqualTo(failed.kind());
    assertThat(Simulation.run(failed.seed(), BROKEN.only(shrunk.selection())))
        .isEqualTo(shrunk.report());
  }

  @Test
  void aBoundOnTheRunsIsKept() {
    Simulation.Report failed = firstWithFaults(3, 6);
    Shrinker.Shrunk shrunk = Shrinker.shrink(failed, BROKEN, runs(5));
    assertThat(shrunk.runs()).isLessThanOrEqualTo(5);
    assertThat(shrunk.report().kind()).isEqualTo(failed.kind());
  }

  /** One that is not so long that the runs do not suffice to look at all of it. */
  private static Simulation.Report firstWithFaults(int least, long knownSeed) {
    for (long seed = knownSeed; seed < knownSeed + 1000; seed++) {
      Simulation.Report report = Simulation.run(seed, BROKEN);
      boolean isLong = report.operations() > MOST_OPERATIONS;
      if (!report.violations().isEmpty() && report.events().size() >= least && !isLong)
        return report;
    }
    throw new AssertionError("no seed of a thousand finds it after " + least + " faults");
  }
}
