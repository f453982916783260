package folkmoot.deploy;

import static folkmoot.deploy.FreePorts.FORKS;
import static folkmoot.deploy.FreePorts.PORTS_OF_A_FORK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import folkmoot.deploy.cluster.Cluster;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class FreePortsTest {
  private static final int FIRST_EPHEMERAL = 32_768;

  @Test
  void mavenPassesTheNumberOfTheFork() {
    assumeTrue(System.getProperty("surefire.test.class.path") != null, "Maven runs this test");
    assertThat(Integer.getInteger("test.fork")).isBetween(1, FORKS);
  }

  @Test
  void noTwoRangesOverlapAndAllEndBelowTheEphemeralPorts() {
    BitSet taken = new BitSet();
    taken.set(23_000, 25_000); // The tests of the module node use these.
    for (boolean isFailsafe : List.of(true, false)) {
      for (int fork = 1; fork <= FORKS; fork++) {
        int http = FreePorts.first(isFailsafe, fork);
        for (int first : List.of(http, http + Cluster.REMOTE_OFFSET)) {
          assertThat(taken.get(first, first + PORTS_OF_A_FORK).cardinality()).isZero();
          taken.set(first, first + PORTS_OF_A_FORK);
        }
      }
    }
    assertThat(taken.length()).isLessThanOrEqualTo(FIRST_EPHEMERAL);
  }

  @Test
  void aForkThatHasUsedItsRangeBeginsItAgain() {
    int first = FreePorts.first(false, Integer.getInteger("test.fork", 1));
    for (int used = 0; used <= PORTS_OF_A_FORK; used += 7)
      assertThat(FreePorts.row(7)).isBetween(first, first + PORTS_OF_A_FORK - 7);
  }
}
