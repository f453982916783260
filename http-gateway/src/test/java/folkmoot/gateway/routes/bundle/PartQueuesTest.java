package folkmoot.gateway.routes.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartQueuesTest {
  @Test
  void aPartitionThatNeverAnswersKeepsOnlyItsShare() {
    List<String> begun = new ArrayList<>();
    PartQueues queues = new PartQueues();
    for (int part = 0; part < 100; part++) {
      queues.add("silent", onEnd -> begun.add("silent"));
      queues.add(
          "healthy",
          onEnd -> {
            begun.add("healthy");
            onEnd.run();
          });
    }
    queues.start();
    assertThat(Collections.frequency(begun, "healthy")).isEqualTo(100);
    assertThat(Collections.frequency(begun, "silent")).isEqualTo(PartQueues.MAX_OPEN / 2);
  }
}
