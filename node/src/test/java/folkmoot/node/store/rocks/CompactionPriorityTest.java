package folkmoot.node.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * A compaction takes the lock of the database and writes its manifest. If it had a low priority,
 * flushes and the starts of groups would wait for seconds while the cores are busy. All databases
 * of a process share the threads that compact.
 */
class CompactionPriorityTest {
  @TempDir Path folder;

  @Test
  @EnabledOnOs(OS.LINUX)
  void compactionsHaveThePriorityOfOtherThreads() throws Exception {
    RocksStores.open(folder.resolve("state"), RocksSettings.DEFAULT, new Random(1)).close();
    compact();
    assertThat(niceValuesOfCompactingThreads())
        .containsOnly(nice(stat(Path.of("/proc/thread-self"))));
  }

  /** A thread would lower its priority only at its next compaction. */
  private void compact() throws RocksDBException {
    try (RocksDB database = RocksDB.open(folder.resolve("other").toString())) {
      database.put(new byte[] {1}, new byte[] {1});
      database.compactRange();
    }
  }

  private static List<Integer> niceValuesOfCompactingThreads() throws IOException {
    try (Stream<Path> threads = Files.list(Path.of("/proc/self/task"))) {
      return threads
          .map(CompactionPriorityTest::stat)
          .filter(stat -> stat.contains("(rocksdb:low)"))
          .map(CompactionPriorityTest::nice)
          .toList();
    }
  }

  /** In proc(5), the name is field 2, and the nice value is field 19. */
  private static int nice(String stat) {
    return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[16]);
  }

  private static String stat(Path thread) {
    try {
      return Files.readString(thread.resolve("stat"));
    } catch (IOException ended) {
      return "";
    }
  }
}
