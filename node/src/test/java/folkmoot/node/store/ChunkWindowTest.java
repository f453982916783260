package folkmoot.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ChunkWindowTest {
  private final ChunkWindow window = new ChunkWindow(8);
  private long nanos;

  private int afterGaps(int times, int... millis) {
    for (int time = 0; time < times; time++)
      for (int gap : millis) {
        nanos += gap * 1_000_000L;
        window.onChunk(nanos);
      }
    return window.chunks();
  }

  @Test
  void itFollowsTheSpeedOfTheLink() {
    assertThat(window.chunks()).isEqualTo(2);
    assertThat(afterGaps(2, 0)).isEqualTo(8);
    assertThat(afterGaps(8, 60)).isEqualTo(5);
    assertThat(afterGaps(8, 1000)).isEqualTo(2);
    assertThat(afterGaps(1, 1)).isEqualTo(8);
  }

  @Test
  void aLongRoundTripDoesNotShrinkIt() {
    assertThat(afterGaps(5, 800, 1, 1, 1, 1, 1, 1, 1)).isEqualTo(8);
  }

  @Test
  void itStaysWithinTheSetting() {
    assertThat(new ChunkWindow(1).chunks()).isEqualTo(1);
  }
}
