package folkmoot.node.store.rocks;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStore.Change;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.hold.Branch;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.watch.HistoryBounds;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/** Deleted data leave the disk although nothing more is written. */
@Tag("slow")
@Tag("long")
class ReclaimerTest {
  private static final int VALUES = 40;
  private static final int VALUE_BYTES = 100_000;
  private static final long ALL = (long) VALUES * VALUE_BYTES;
  private static final SyncedRocks.Range GROUP_ONE =
      new SyncedRocks.Range(new byte[] {1}, new byte[] {2});

  @TempDir private Path folder;

  private static byte[] value(int number) {
    byte[] value = new byte[VALUE_BYTES];
    new Random(number).nextBytes(value);
    return value;
  }

  private long dataBytes() {
    return Stream.of(folder.toFile().listFiles())
        .filter(file -> file.getName().matches(".*[.](sst|blob|log)"))
        .mapToLong(File::length)
        .sum();
  }

  private static void apply(StateStore store, StoreCommand command) {
    store.apply(List.of(new Change(store.appliedIndex() + 1, 1, 0, Optional.of(command))));
    store.afterApply();
  }

  @Test
  void deletedKeysOfAGroup() {
    try (RocksStores stores = RocksStores.open(folder, RocksSettings.DEFAULT, new Random(1));
        StateStore store = stores.store("group", StateRules.paper())) {
      apply(store, new StoreCommand.KeepHistory(new HistoryBounds(1, 1)));
      for (int i = 0; i < VALUES; i++) apply(store, new StoreCommand.Put("key-" + i, value(i)));
      store.flush();
      stores.reclaimer().reclaimNow();
      assertThat(dataBytes()).isGreaterThan(ALL);

      for (int i = 1; i < VALUES; i++) apply(store, new StoreCommand.Delete("key-" + i));
      stores.reclaimer().reclaimNow();
      assertThat(dataBytes()).isLessThan(ALL / 5);
      assertThat(store.get("key-0").orElseThrow().value()).isEqualTo(value(0));
    }
  }

  @Test
  void holdsThatHaveEndedRewriteNothing() {
    try (RocksStores stores = RocksStores.open(folder, RocksSettings.DEFAULT, new Random(1));
        StateStore store = stores.store("group", StateRules.paper())) {
      apply(store, new StoreCommand.Put("key", value(0)));
      store.flush();
      stores.reclaimer().reclaimNow();
      Transaction share =
          new Transaction(List.of(), List.of(new Transaction.Step.Get("key")), List.of(), 0);
      for (int nonce = 0; nonce < 300; nonce++) {
        apply(
            store,
            new StoreCommand.Holding(
                new HoldCommand.Hold(nonce, share, Optional.empty(), "node-1", 1000, true)));
        HoldId id = new HoldId(1, store.appliedIndex(), nonce);
        apply(store, new StoreCommand.Holding(new HoldCommand.EndHold(id, Branch.ABORT)));
      }
      store.flush();
      String[] files = folder.toFile().list();

      stores.reclaimer().reclaimNow();

      assertThat(folder.toFile().list()).containsExactlyInAnyOrder(files);
    }
  }

  @Test
  void valuesThatAreReplacedByAWord() {
    try (RocksStores stores = RocksStores.open(folder, RocksSettings.DEFAULT, new Random(1));
        StateStore store = stores.store("group", StateRules.paper())) {
      apply(store, new StoreCommand.KeepHistory(new HistoryBounds(1, 1)));
      for (int i = 0; i < VALUES; i++) apply(store, new StoreCommand.Put("key-" + i, value(i)));
      store.flush();
      stores.reclaimer().reclaimNow();

      for (int i = 0; i < VALUES; i++) apply(store, new StoreCommand.Put("key-" + i, new byte[4]));
      stores.reclaimer().reclaimNow();
      assertThat(dataBytes()).isLessThan(ALL / 5);
    }
  }

  /** Each file keeps one value, so RocksDB would delete none of them. */
  @Test
  void replacedLargeValues() {
    try (RocksStores stores = RocksStores.open(folder, RocksSettings.DEFAULT, new Random(1));
        StateStore store = stores.store("group", StateRules.paper())) {
      apply(store, new StoreCommand.KeepHistory(new HistoryBounds(1, 1).withReferences()));
      for (int file = 0; file < 4; file++) {
        apply(store, new StoreCommand.Put("cold-" + file, value(file)));
        for (int i = 0; i < VALUES; i++) apply(store, new StoreCommand.Put("hot-" + i, value(i)));
        store.flush();
      }
      // RocksDB learns of the garbage in a compaction, which it starts at the fourth file.
      long deadline = System.nanoTime() + PATIENCE.toNanos();
      while (dataBytes() >= 3 * ALL / 2 && System.nanoTime() - deadline < 0)
        stores.reclaimer().reclaimNow();
      assertThat(dataBytes()).isLessThan(3 * ALL / 2);
      for (int file = 0; file < 4; file++)
        assertThat(store.get("cold-" + file).orElseThrow().value()).isEqualTo(value(file));
    }
  }

  @Test
  void blobFilesAreRewrittenOnlyIfThatFreesMuchAndFits() {
    long mib = 1 << 20;
    assertThat(new BlobFiles(100, 800 * mib, 100 * mib, mib).dueFiles(1L << 40)).isZero();
    assertThat(new BlobFiles(100, 800 * mib, 200 * mib, mib).dueFiles(1L << 40)).isEqualTo(16);
    assertThat(new BlobFiles(100, 2 * mib, 0, mib).dueFiles(1L << 40))
        .as("many small files")
        .isEqualTo(100);
    assertThat(new BlobFiles(1132, 1030 * mib, 0, 0).dueFiles(400 * mib))
        .as("the oldest may be the largest")
        .isEqualTo(6);
    assertThat(new BlobFiles(100, 800 * mib, 400 * mib, 0).dueFiles(10 * mib)).isZero();
    assertThat(new BlobFiles(2000, 50_000 * mib, 100 * mib, 0).dueFiles(6000 * mib))
        .as("too little for a short disk")
        .isZero();
  }

  @Test
  void forgottenChangesAndIdempotencyKeysRewriteNothing() {
    try (RocksStores stores = RocksStores.open(folder, RocksSettings.DEFAULT, new Random(1));
        StateStore store = stores.store("group", StateRules.paper())) {
      apply(store, new StoreCommand.KeepHistory(new HistoryBounds(1, 1)));
      for (int i = 0; i < 4000; i++) {
        Keyed keyed =
            new Keyed(
                new Digest(0, i),
                new Digest(0, i),
                2,
                "node-1",
                new Keeping(10, 10_000),
                Optional.empty(),
                Optional.empty(),
                false);
        apply(
            store,
            new StoreCommand.Once(
                Optional.empty(), Optional.of(keyed), new StoreCommand.Put("key", new byte[1])));
        if (i == 0) stores.reclaimer().reclaimNow();
      }
      store.flush();
      apply(store, new StoreCommand.Put("other", new byte[1]));
      store.flush();
      String[] flushed = folder.toFile().list((in, name) -> name.endsWith(".sst"));
      stores.reclaimer().reclaimNow();
      assertThat(folder.toFile().list((in, name) -> name.endsWith(".sst")))
          .hasSizeGreaterThan(1)
          .containsExactlyInAnyOrder(flushed);
    }
  }

  @Test
  void aKeyThatIsPutAmongTombstonesIsFoundByTheNextScan() {
    try (RocksStores stores = RocksStores.open(folder, RocksSettings.DEFAULT, new Random(1));
        StateStore store = stores.store("group", StateRules.paper())) {
      for (int i = 100; i <= 200; i++) apply(store, new StoreCommand.Put("k" + i, new byte[1]));
      for (int i = 100; i < 200; i++) apply(store, new StoreCommand.Delete("k" + i));
      store.flush();
      assertThat(store.firstKeys(1)).containsExactly("k200");
      apply(store, new StoreCommand.Put("k150", new byte[1]));
      assertThat(store.firstKeys(2)).containsExactly("k150", "k200");
      store.flush();
      assertThat(store.firstKeys(2)).containsExactly("k150", "k200");
    }
  }

  /** Returns rows that are in files, because an opening flushes the log. */
  private SyncedRocks filledRows() throws RocksDBException {
    try (SyncedRocks rocks = new SyncedRocks(folder)) {
      rocks.write(List.of(), List.of(new SyncedRocks.Row(new byte[] {2}, value(0))));
      rocks.write(
          List.of(),
          IntStream.range(0, VALUES)
              .mapToObj(i -> new SyncedRocks.Row(new byte[] {1, (byte) i}, value(i)))
              .toList());
    }
    assertThat(dataBytes()).isGreaterThan(ALL);
    return new SyncedRocks(folder);
  }

  private void assertOnlyOtherRowsRemain(SyncedRocks rocks) throws RocksDBException {
    rocks.reclaimer().reclaimNow();
    assertThat(dataBytes()).isLessThan(ALL / 5);
    assertThat(rocks.get(new byte[] {2})).isEqualTo(value(0));
  }

  @Test
  void aDeletedRangeOfRows() throws RocksDBException {
    try (SyncedRocks rocks = filledRows()) {
      rocks.write(List.of(GROUP_ONE), List.of());
      assertOnlyOtherRowsRemain(rocks);
    }
  }

  @Test
  void aRangeThatWasDeletedBeforeARestart() throws RocksDBException {
    try (SyncedRocks rocks = filledRows()) {
      rocks.write(List.of(GROUP_ONE), List.of());
    }
    try (SyncedRocks rocks = new SyncedRocks(folder)) {
      assertOnlyOtherRowsRemain(rocks);
    }
  }

  @Test
  void rowsThatAreReplacedByMarksOfDeletion() throws RocksDBException {
    try (SyncedRocks rocks = filledRows()) {
      rocks.write(
          List.of(),
          IntStream.range(0, VALUES)
              .mapToObj(i -> new SyncedRocks.Row(new byte[] {1, (byte) i}, new byte[20]))
              .toList());
      assertOnlyOtherRowsRemain(rocks);
    }
  }

  @Test
  void aLargeFamilyIsRewrittenForLittleOnlyIfTheDiskIsShortAndHasRoomForIt() {
    Garbage.Amount little = new Garbage.Amount(2 << 20, 4);
    assertThat(little.isWorthRewriting(50 << 20, 1 << 30)).isFalse();
    assertThat(little.isWorthRewriting(50 << 20, 60 << 20)).isTrue();
    assertThat(little.fits(50 << 20, 60 << 20, false)).isTrue();
    assertThat(little.fits(90 << 20, 60 << 20, false)).isFalse();
    assertThat(little.fits(20L << 30, 5L << 30, false)).as("in steps").isTrue();
    assertThat(little.fits(20L << 30, 5L << 30, true)).as("beside a snapshot").isFalse();
  }
}
