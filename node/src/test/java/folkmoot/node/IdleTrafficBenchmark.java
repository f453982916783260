package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Prints what idle nodes send to each other. They share one JVM, so that two cores can run fifteen.
 */
class IdleTrafficBenchmark {
  private static final Duration SETTLE = Duration.ofSeconds(20);
  private static final Duration WINDOW = Duration.ofSeconds(25);

  @TempDir private Path folder;

  private static void let(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    Poll.until("the end of the window", () -> System.nanoTime() - end >= 0);
  }

  /** Returns the messages and the bytes that a node has sent, and the time. */
  private static double[] sent(LocalNodes nodes, int node) {
    String metrics = nodes.send("GET", node, "/metrics", "").body();
    return new double[] {
      total(metrics, "folkmoot_link_sent_messages_total"),
      total(metrics, "folkmoot_link_sent_bytes_total"),
      System.nanoTime() / 1e9
    };
  }

  private static double total(String metrics, String name) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 10, 15})
  void measure(int count) throws IOException {
    try (LocalNodes nodes = new LocalNodes(count, folder)) {
      let(SETTLE);
      double[][] before =
          IntStream.range(0, count).mapToObj(node -> sent(nodes, node)).toArray(double[][]::new);
      let(WINDOW);
      double[] messages = new double[count];
      double[] bytes = new double[count];
      for (int node = 0; node < count; node++) {
        double[] after = sent(nodes, node);
        double seconds = after[2] - before[node][2];
        messages[node] = (after[0] - before[node][0]) / seconds;
        bytes[node] = (after[1] - before[node][1]) / seconds;
      }
      Arrays.sort(messages);
      Arrays.sort(bytes);
      System.out.printf(
          Locale.ROOT,
          "%d nodes: the median node sends %.0f messages and %.0f bytes a second, the busiest %.0f and %.0f%n",
          count,
          messages[count / 2],
          bytes[count / 2],
          messages[count - 1],
          bytes[count - 1]);
      for (int node = 0; node < count; node++)
        assertThat(nodes.send("GET", node, "/health/ready", "").statusCode()).isEqualTo(200);
    }
  }
}
