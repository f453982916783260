package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.raft.RaftRules;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every simulated seed shows that the order check raises no false alarm. This test shows that it
 * finds a broken read.
 */
@Tag("slow")
@Tag("long")
class RealTimeOrderJudgeTest {
  @Test
  void itFindsALeaderThatReadsWithoutARound() {
    Simulation.Plan broken =
        Simulation.Plan.small().by(RaftRules.paper().with(ReadMutants.rounds(-1_000_000)));
    assertThat(
            LongStream.rangeClosed(1, 200)
                .anyMatch(seed ->
                    Simulation.run(seed, broken)
                        .violations()
                        .toString()
                        .contains(RealTimeOrderJudge.NAME + ": ")))
        .isTrue();
  }
}
