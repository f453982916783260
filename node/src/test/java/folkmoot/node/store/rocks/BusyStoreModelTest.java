package folkmoot.node.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.StateSnapshot;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStore.Change;
import folkmoot.node.store.StateStoreContract;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.watch.HistoryBounds;
import folkmoot.protocol.watch.Position;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs so many random commands against RocksDB that its group is busy, and compares it with the
 * store on a sorted map. The process ends at each step of a flush.
 */
@Tag("slow")
@Tag("computing")
@Tag("long")
class BusyStoreModelTest {
  private static final int KEYS = 20_000;

  /** One busy group gets the smallest of the large tables. */
  private static final RocksSettings SETTINGS = new RocksSettings(6 << 20, 4 << 20, 2);

  private enum Crash {
    BEFORE_THE_FLUSH,
    BEFORE_THE_FILE,
    IN_THE_FILE,
    BEFORE_THE_OLD_NAME_IS_REMOVED,
    BEFORE_THE_STORE_HEARS_OF_IT
  }

  @TempDir private Path folder;
  private final StateStore model = SortedMapStateStore.open(new SortedMapStateStore.Medium());
  private final List<Change> log = new ArrayList<>();

  /** The hashes at the ends of the batches. */
  private final Map<Long, Long> hashes = new HashMap<>(Map.of(0L, model.contentHash()));

  private Random random;
  private int batchesWithLaggingSize;

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Integer.getInteger("folkmoot.seeds", 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void itKeepsWholeBatchesAndAnswersLikeTheModel(int seed) throws IOException {
    random = new Random(seed);
    long durable = 0;
    for (Crash crash : Crash.values()) {
      Semaphore background = new Semaphore(0);
      try (RocksStores stores = RocksStores.open(folder, SETTINGS, new Random(seed))) {
        try (StateStore disk = reopened(stores, durable)) {
          stores.ingestions().run(background::acquireUninterruptibly);
          durable = liveUntil(crash, stores, disk, background);
        } finally {
          background.release();
        }
      }
      leaveTemporaryFile(crash);
    }
    try (RocksStores stores = RocksStores.open(folder, SETTINGS, new Random(seed));
        StateStore disk = reopened(stores, durable)) {
      assertSameSizeAtRest(disk);
      assertSameBytes(StateStoreContract.bytesOf(disk), StateStoreContract.bytesOf(model));
    }
    assertThat(batchesWithLaggingSize).isPositive();
  }

  private StateStore reopened(RocksStores stores, long durable) {
    StateStore disk = stores.store("group", StateRules.paper());
    disk.letSizeLag(() -> true);
    assertThat(disk.appliedIndex()).isGreaterThanOrEqualTo(durable);
    assertThat(disk.contentHash()).isEqualTo(hashes.get(disk.appliedIndex()));
    disk.apply(log.subList((int) disk.appliedIndex(), log.size()));
    return disk;
  }

  /** Returns the index that must survive. */
  private long liveUntil(Crash crash, RocksStores stores, StateStore disk, Semaphore background) {
    apply(disk, List.of(new StoreCommand.KeepHistory(HistoryBounds.of(3000, 1 << 20))));
    work(disk, 30);
    assertSameSizeAtRest(disk);
    byte[] before = StateStoreContract.bytesOf(model);
    try (StateSnapshot snapshot = disk.snapshot()) {
      // Nothing runs in the background, so the store itself makes a file when it needs the room.
      work(disk, 40);
      assertSameBytes(snapshot.read(before.length + 1).orElseThrow(), before);
    }
    disk.flush();
    while (!disk.gainsByLaterFlush()) work(disk, 1);
    work(disk, 1);
    if (crash == Crash.BEFORE_THE_FLUSH) return disk.flushedIndex();
    disk.startFlush();
    long frozen = disk.appliedIndex();
    work(disk, 1);
    if (crash == Crash.BEFORE_THE_FILE || crash == Crash.IN_THE_FILE) return disk.flushedIndex();
    background.release();
    stores.ingestions().awaitTasks();
    assertSameReads(disk);
    return frozen;
  }

  private void leaveTemporaryFile(Crash crash) throws IOException {
    Path temporary = folder.resolve("load-0.tmp");
    if (crash == Crash.IN_THE_FILE) Files.write(temporary, new byte[10_000]);
    if (crash != Crash.BEFORE_THE_OLD_NAME_IS_REMOVED) return;
    try (Stream<Path> files = Files.list(folder)) {
      Files.createLink(
          temporary,
          files
              .filter(file -> file.toString().endsWith(".sst"))
              .max(Path::compareTo)
              .orElseThrow());
    }
  }

  private void work(StateStore disk, int batches) {
    for (int batch = 0; batch < batches; batch++) {
      apply(disk, Stream.generate(this::bundle).limit(4).toList());
      if (!disk.isSizeExact()) batchesWithLaggingSize++;
      assertSameReads(disk);
      // A count may begin, and goes on between later batches.
      if (random.nextInt(10) == 0) disk.countKeys();
    }
  }

  private StoreCommand bundle() {
    return new StoreCommand.Bundle(Stream.generate(this::change).limit(125).toList());
  }

  private void apply(StateStore disk, List<StoreCommand> commands) {
    int first = log.size();
    for (StoreCommand command : commands)
      log.add(new Change(log.size() + 1, 1, log.size() / 4, Optional.of(command)));
    List<Change> batch = log.subList(first, log.size());
    assertThat(disk.apply(batch)).isEqualTo(model.apply(batch));
    disk.afterApply();
    model.flush();
    hashes.put(model.appliedIndex(), model.contentHash());
  }

  private StoreCommand.Change change() {
    byte[] value = new byte[random.nextInt(random.nextInt(3000) == 0 ? 200_000 : 600)];
    random.nextBytes(value);
    return switch (random.nextInt(20)) {
      case 0, 1 -> new StoreCommand.Delete(key());
      case 2 -> new StoreCommand.PutFor(key(), value, 1 + random.nextInt(100));
      case 3 -> new StoreCommand.Increment("n" + random.nextInt(50), 1);
      default -> new StoreCommand.Put(key(), value);
    };
  }

  private String key() {
    return String.format(Locale.ROOT, "k%05d", random.nextInt(KEYS));
  }

  private void assertSameReads(StateStore disk) {
    ScanRange range =
        new ScanRange("k", Optional.empty(), 1 + random.nextInt(100), 1 << 20)
            .within(
                new ScanRange.Bounds(
                    key(),
                    Optional.empty(),
                    random.nextBoolean(),
                    ScanRange.Content.VALUES_AND_EXPIRY));
    assertThat(disk.scan(range)).as("%s at %d", range, log.size()).isEqualTo(model.scan(range));
    for (String key : Stream.generate(this::key).limit(20).toList())
      assertThat(version(disk, key)).as("%s at %d", key, log.size()).isEqualTo(version(model, key));
    Position seen = Position.behind(Math.max(0, log.size() - random.nextInt(30)));
    assertThat(history(disk, seen).equals(history(model, seen))).isTrue();
    if (disk.isSizeExact()) assertThat(disk.size()).isEqualTo(model.size());
    else assertThat(disk.size()).isLessThanOrEqualTo(model.size());
  }

  private void assertSameSizeAtRest(StateStore disk) {
    for (int step = 0; step < 100 && !disk.isSizeExact(); step++) disk.countKeys();
    assertThat(disk.isSizeExact()).isTrue();
    assertThat(disk.size()).isEqualTo(model.size());
  }

  private static void assertSameBytes(byte[] found, byte[] expected) {
    assertThat(Arrays.mismatch(found, expected)).isEqualTo(-1);
  }

  private static Optional<String> version(StateStore store, String key) {
    return store.get(key).map(found -> found.version() + " " + Arrays.hashCode(found.value()));
  }

  private static List<ByteBuffer> history(StateStore store, Position seen) {
    return store.changes(seen, 100_000).pages().stream()
        .map(page -> ByteBuffer.wrap(page.changes()))
        .toList();
  }
}
