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
import folkmoot.protocol.watch.HistoryBounds;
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
  private static final byte[] ONE = {'1'};

  @TempDir private Path folder;

  private static void apply(StateStore store, StoreCommand command) {
    store.apply(List.of(new Change(store.appliedIndex() + 1, 1, 0, Optional.of(command))));
  }

  private static void flush(StateStore store, StoreCommand command) {
    apply(store, command);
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
  void filesOfKeysWaitOnlyAboveMuchDataAndAmongPartitionsThatAllHaveRoom() {
    assertThat(CompactionDelays.filesOfKeys(2, 2 * GIB, GIB)).isEqualTo(12);
    assertThat(CompactionDelays.filesOfKeys(2, 2 * GIB, 40 << 20)).isEqualTo(2);
    assertThat(CompactionDelays.filesOfKeys(24, 24 * GIB, GIB)).isEqualTo(4);
    assertThat(CompactionDelays.filesOfKeys(24, 23 * GIB, GIB)).isZero();
  }

  @Test
  void aBusyPartitionOfSixtyFourMebibytesKeepsSevenFlushedFiles() {
    assumeTrue(folder.toFile().getUsableSpace() > 4 * GIB);
    Random random = new Random(1);
    try (RocksStores stores = RocksStores.open(folder, RocksSettings.DEFAULT, random);
        StateStore store = stores.store("group", StateRules.paper())) {
      apply(store, new StoreCommand.KeepHistory(new HistoryBounds(1, 1)));
      for (int key = 0; key < 5200; key++) {
        byte[] value = new byte[15_000];
        random.nextBytes(value);
        apply(store, new StoreCommand.Put("key-" + key, value));
      }
      // The garbage of these deletions has the reclaimer compact all files.
      for (int key = 0; key < 20_000; key++) apply(store, new StoreCommand.Put("gone-" + key, ONE));
      for (int key = 0; key < 20_000; key++) apply(store, new StoreCommand.Delete("gone-" + key));
      store.flush();
      stores.reclaimer().reclaimNow();
      long compacted = files();
      for (int file = 1; file <= 7; file++) {
        apply(store, new StoreCommand.Put("key", ONE));
        store.startFlush();
        store.flush();
        stores.reclaimer().reclaimNow();
      }
      assertThat(files()).isEqualTo(compacted + 7);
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
