package folkmoot.node.store;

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
 * The threads of RocksDB that compact are those of the process, whichever database is compacted.
 */
class CompactionPriorityTest {
  private static final int LOWEST = 19;

  @TempDir Path folder;

  @Test
  @EnabledOnOs(OS.LINUX)
  void compactionsHaveTheLowestPriority() throws Exception {
    RocksStores.open(folder.resolve("state"), RocksSettings.DEFAULT, new Random(1)).close();
    compact();
    assertThat(niceValuesOfCompactingThreads()).contains(LOWEST);
  }

  /** A thread takes the priority on with its next compaction. */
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
          // proc(5): after the name, which is field 2, nice is field 19.
          .map(stat -> Integer.valueOf(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[16]))
          .toList();
    }
  }

  private static String stat(Path thread) {
    try {
      return Files.readString(thread.resolve("stat"));
    } catch (IOException ended) {
      return "";
    }
  }
}
