package folkmoot.node.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.MemoryUsage;
import org.junit.jupiter.api.Test;

class PauseForecastTest {
  private final PauseForecast forecast = new PauseForecast();

  private boolean isNear(long used, long survivors) {
    return forecast.isNear(new MemoryUsage(0, used, 100, 200), survivors);
  }

  @Test
  void itWarnsOnlyWhileTheNextPromotionMayNotFit() {
    for (int used = 60; used <= 94; used += 2) assertThat(isNear(used, 4)).isFalse();
    assertThat(isNear(96, 4)).isTrue();
    assertThat(isNear(40, 0)).isFalse();
  }

  @Test
  void largePromotionsBringTheWarningForward() {
    assertThat(isNear(60, 4)).isFalse();
    assertThat(isNear(80, 4)).isTrue();
  }

  @Test
  void anIdleNodeWithAFullOldGenerationStopsWarning() {
    for (int beat = 0; beat < 40; beat++) assertThat(isNear(99, 4)).isTrue();
    assertThat(isNear(99, 4)).isFalse();
    assertThat(isNear(99, 3)).isTrue();
  }
}
