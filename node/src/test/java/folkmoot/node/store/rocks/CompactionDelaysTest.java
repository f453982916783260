package folkmoot.node.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStore.Change;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.StreamRule;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompactionDelaysTest {
  private static final long GIB = 1L << 30;
  private static final int FLUSHES = 15;

  @TempDir private Path folder;

  private static void flush(StateStore store, StoreCommand command) {
    store.apply(List.of(new Change(store.appliedIndex() + 1, 1, 0, Optional.of(command))));
    store.flush();
  }

  private static StoreCommand append(long version) {
    List<byte[]> events = List.of(StreamEvent.proposed("event", new byte[] {'1'}));
    return new StoreCommand.Transact(StreamRule.STANDARD.append("s", Optional.of(version), events));
  }

  private long files() {
    return Stream.of(folder.toFile().listFiles())
        .map(File::getName)
        .filter(name -> name.endsWith(".sst"))
        .count();
  }

  @Test
  void nothingIsDelayedOnADiskWithLittleRoom() {
    assertThat(CompactionDelays.files(1, GIB)).isEqualTo(12);
    assertThat(CompactionDelays.files(1, GIB - 1)).isZero();
    assertThat(CompactionDelays.files(4, 3 * GIB)).isZero();
  }

  @Test
  void manyPartitionsShareTheOpenFiles() {
    assertThat(CompactionDelays.files(32, 1000 * GIB)).isEqualTo(3);
    assertThat(CompactionDelays.files(256, 1000 * GIB)).isZero();
    assertThat(CompactionDelays.files(0, 1000 * GIB)).isZero();
  }

  @Test
  void filesOfKeysWaitOnlyAmongFewPartitionsThatAllHaveRoom() {
    assertThat(CompactionDelays.filesOfKeys(24, 24 * GIB)).isEqualTo(4);
    assertThat(CompactionDelays.filesOfKeys(24, 23 * GIB)).isZero();
    assertThat(CompactionDelays.filesOfKeys(25, 1000 * GIB)).isZero();
  }

  @Test
  void aBusyPartitionKeepsSevenFlushedFiles() {
    assumeTrue(folder.toFile().getUsableSpace() > 4 * GIB);
    try (RocksStores stores = RocksStores.open(folder, RocksSettings.DEFAULT, new Random(1));
        StateStore store = stores.store("group", StateRules.paper())) {
      for (int file = 1; file <= 7; file++) {
        store.apply(
            List.of(
                new Change(
                    file, 1, 0, Optional.of(new StoreCommand.Put("key", new byte[] {'1'})))));
        store.startFlush();
        store.flush();
        stores.reclaimer().reclaimNow();
      }
      assertThat(files()).isEqualTo(7);
    }
  }

  /** A store that has just been opened has the options of the releases. */
  @Test
  void filesOfEventsWaitAndOpenWithoutTheDelay() {
    assumeTrue(folder.toFile().getUsableSpace() > 2 * GIB);
    try (RocksStores stores = RocksStores.open(folder, RocksSettings.DEFAULT, new Random(1));
        StateStore store = stores.store("group", StateRules.paper())) {
      flush(store, append(0));
      stores.reclaimer().reclaimNow();
      for (int version = 1; version < FLUSHES; version++) flush(store, append(version));
      assertThat(files()).isEqualTo(FLUSHES);
    }
    try (RocksStores stores = RocksStores.open(folder, RocksSettings.DEFAULT, new Random(1));
        StateStore store = stores.store("group", StateRules.paper())) {
      for (int version = 1; version <= FLUSHES; version++)
        assertThat(store.get(StreamKeys.event("s", version))).isPresent();
    }
  }
}
