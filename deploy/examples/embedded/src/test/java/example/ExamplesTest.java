package example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExamplesTest {
  @TempDir Path folder;

  @Test
  void oneNode() {
    assertEquals(List.of("User[city=Oslo]"), printed(() -> OneNode.run(folder)));
  }

  @Test
  void threeNodes() {
    int first =
        IntStream.range(2000, 3000)
            .filter(
                port ->
                    IntStream.of(0, 1, 2, 10_000, 10_001, 10_002)
                        .allMatch(more -> isFree(port + more)))
            .findFirst()
            .orElseThrow();
    assertEquals(
        List.of("Ann buys: true", "Bob buys: false"), printed(() -> ThreeNodes.run(folder, first)));
  }

  private static boolean isFree(int port) {
    try (ServerSocket probe = new ServerSocket(port)) {
      return probe.isBound();
    } catch (IOException taken) {
      return false;
    }
  }

  private static List<String> printed(Runnable example) {
    PrintStream usual = System.out;
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    System.setOut(new PrintStream(lines, true, UTF_8));
    try {
      example.run();
    } finally {
      System.setOut(usual);
    }
    return lines.toString(UTF_8).lines().toList();
  }
}
