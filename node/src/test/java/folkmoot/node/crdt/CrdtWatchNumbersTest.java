package folkmoot.node.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads one node with many keys and many watchers. {@link CrdtBenchmark} times the same work. */
@Tag("slow")
@Tag("long")
class CrdtWatchNumbersTest {
  @TempDir Path folder;

  @Test
  void aWatchAndAScanGetAllKeysAndManyWatchersFailNoUpdate() throws IOException {
    int keys = 5000;
    try (Peers peers = new Peers(folder, 1, CrdtSettings.DEFAULT)) {
      CrdtLoad load = new CrdtLoad(peers.start("a"));
      load.incrementKeys(keys);
      assertThat(load.countByWatch()).isEqualTo(keys);
      assertThat(load.countByScan()).isEqualTo(keys);
      load.addWatchers(256);
      load.incrementKeys(200);
    }
  }
}
