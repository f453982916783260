package folkmoot.node.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedParentTest {
  private static final int NODES = 4;

  /** Each of the many missing parents is a chance for two nodes to meet. */
  @Test
  void nodesThatStartTogetherMakeTheirCommonParents(@TempDir Path root) throws Exception {
    Path parent = root.resolve("a/".repeat(30));
    CyclicBarrier together = new CyclicBarrier(NODES);
    List<Callable<Path>> starts =
        IntStream.range(0, NODES)
            .mapToObj(node -> open(parent.resolve("node-" + node), together))
            .toList();
    ExecutorService threads = Executors.newFixedThreadPool(NODES);
    try {
      for (Future<Path> opened : threads.invokeAll(starts)) assertThat(opened.get()).isDirectory();
    } finally {
      threads.shutdown();
    }
  }

  private static Callable<Path> open(Path folder, CyclicBarrier together) {
    return () -> {
      together.await();
      FileDisk.open(folder).close();
      return folder;
    };
  }
}
