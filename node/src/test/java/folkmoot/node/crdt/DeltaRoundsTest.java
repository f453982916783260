package folkmoot.node.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DeltaRoundsTest {
  private final AtomicInteger flushes = new AtomicInteger();
  private final DeltaRounds rounds = new DeltaRounds(flushes::incrementAndGet);

  @Test
  void whatFitsIntoAFrameWaitsForTheReplicator() {
    for (int i = 0; i < 100; i++) rounds.add("entry", 1000);
    assertThat(flushes).hasValue(0);
  }

  @Test
  void beforeItIsMoreAllIsSent() {
    rounds.add("entry", 100_000);
    rounds.add("entry", 60_000);
    assertThat(flushes).hasValue(1);
    rounds.add("entry", 60_000);
    assertThat(flushes).as("counted anew").hasValue(1);
    rounds.add("entry", 60_000);
    assertThat(flushes).hasValue(2);
  }

  /** Each takes its name and more. */
  @Test
  void manySmallChangesAreMuchToo() {
    for (int i = 0; i < 1000; i++) rounds.add("entry", 0);
    assertThat(flushes).hasValue(1);
  }
}
