package folkmoot.node.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.MemoryUsage;
import org.junit.jupiter.api.Test;

class PauseForecastTest {
  private final PauseForecast forecast = new PauseForecast();

  private boolean isNear(long used, long survivors) {
    return forecast.isNear(new MemoryUsage(0, used << 20, 100 << 20, 100 << 20), survivors << 20);
  }

  @Test
  void itWarnsOnlyWhileTheNextPromotionMayNotFit() {
    for (int used = 60; used <= 92; used += 2) assertThat(isNear(used, 4)).isFalse();
    assertThat(isNear(94, 4)).isTrue();
    assertThat(isNear(40, 0)).isFalse();
  }

  @Test
  void largePromotionsBringTheWarningForward() {
    assertThat(isNear(60, 4)).isFalse();
    assertThat(isNear(80, 4)).isTrue();
  }

  @Test
  void anIdleNodeWithAFullOldGenerationStopsWarning() {
    for (int beat = 0; beat < 40; beat++) assertThat(isNear(100, 4)).isTrue();
    assertThat(isNear(100, 4)).isFalse();
    assertThat(isNear(100, 3)).isTrue();
  }

  @Test
  void theOldGenerationExpandsWithoutAPause() {
    assertThat(forecast.isNear(new MemoryUsage(0, 100 << 20, 100 << 20, 200 << 20), 4 << 20))
        .isFalse();
  }

  @Test
  void survivorsThatDieYoungCauseNoWarning() {
    for (int beat = 0; beat < 9; beat++) assertThat(isNear(98, 4 + beat % 2)).isFalse();
  }
}
