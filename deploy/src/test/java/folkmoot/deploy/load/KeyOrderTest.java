package folkmoot.deploy.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class KeyOrderTest {
  private static Batch batch(String key) {
    Line line = new Line(1, key, "1".repeat(600).getBytes(UTF_8));
    return new Batch(0, Map.of(key, line), LineReader.Position.START, 1);
  }

  @Test
  void aBatchWaitsWhileTooManyBytesAreUnderWay() throws InterruptedException {
    KeyOrder order = new KeyOrder(100, 1000);
    order.begin(batch("a"));
    order.begin(batch("b"));
    // Only a call that waits notices this.
    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(() -> order.begin(batch("c"))).isInstanceOf(InterruptedException.class);
      order.end(batch("a"));
      Thread.currentThread().interrupt();
      order.begin(batch("c"));
    } finally {
      Thread.interrupted();
    }
  }
}
