package folkmoot.node.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStore.Change;
import folkmoot.node.store.StateStoreContract;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.store.HistoryPage;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.watch.HistoryBounds;
import folkmoot.protocol.watch.Position;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random commands with large values against RocksDB and against the store in memory. RocksDB
 * applies them in batches, and is flushed, compacted and opened again; the model takes them singly.
 */
@Tag("slow")
@Tag("computing")
@Tag("long")
class StoreModelTest {
  private static final int KEYS = 24;
  private static final int LARGE = HistoryBounds.LARGE_VALUE_BYTES;
  private static final int[] SIZES = {1, 300, LARGE - 1, LARGE, 400_000, 1 << 20};

  @TempDir private Path folder;
  private final StateStore model = SortedMapStateStore.open(new SortedMapStateStore.Medium());
  private final List<Change> log = new ArrayList<>();
  private Random random;

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Integer.getInteger("folkmoot.seeds", 3));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void bothHaveTheSameRecords(int seed) {
    random = new Random(seed);
    for (int life = 0; life < 4; life++) {
      try (RocksStores stores = RocksStores.open(folder, RocksSettings.DEFAULT, new Random(seed));
          StateStore disk = stores.store("group", StateRules.paper())) {
        // A close loses what was not flushed, as a crash does.
        disk.apply(log.subList((int) disk.appliedIndex(), log.size()));
        apply(
            disk, List.of(new StoreCommand.KeepHistory(new HistoryBounds(200, 8 << 20, life > 0))));
        for (int batch = 0; batch < 15; batch++) {
          apply(disk, Stream.generate(this::command).limit(1 + random.nextInt(6)).toList());
          assertSameReads(disk);
          if (random.nextInt(6) == 0) disk.flush();
          if (random.nextInt(12) == 0) stores.reclaimer().reclaimNow();
        }
        assertThat(
                Arrays.mismatch(
                    StateStoreContract.bytesOf(disk), StateStoreContract.bytesOf(model)))
            .isEqualTo(-1);
      }
    }
  }

  /**
   * Both stores share the code that puts off the copying of values, so this knows the values
   * itself.
   */
  @Test
  void aLargeTransactionKeepsValuesAndHistory() {
    random = new Random(1);
    List<byte[]> values = Stream.generate(() -> noise(500_000)).limit(KEYS).toList();
    try (RocksStores stores = RocksStores.open(folder, RocksSettings.DEFAULT, new Random(1));
        StateStore disk = stores.store("group", StateRules.paper())) {
      apply(disk, List.of(new StoreCommand.KeepHistory(HistoryBounds.DEFAULT.withReferences())));
      for (int key = 0; key < KEYS; key++)
        apply(disk, List.of(new StoreCommand.Put("k" + key, values.get(key))));
      StoreCommand extend = forAllKeys(key -> new Step.Extend(key, 1000));
      apply(disk, List.of(extend, extend));
      for (int key = 0; key < KEYS; key++) {
        StateStore.Versioned found = disk.get("k" + key).orElseThrow();
        assertThat(Arrays.mismatch(found.value(), values.get(key))).isEqualTo(-1);
        assertThat(found.version()).isEqualTo(key + 2);
      }

      apply(disk, List.of(extend, forAllKeys(Step.Delete::new)));
      assertThat(disk.firstKeys(1)).isEmpty();
      List<StateStore.ChangePage> pages = disk.changes(Position.START, Integer.MAX_VALUE).pages();
      for (int key = 0; key < KEYS; key++) {
        byte[] value =
            HistoryPage.decode(pages.get(key).first(), pages.get(key).changes()).get(0).value();
        assertThat(Arrays.mismatch(value, values.get(key))).isEqualTo(-1);
      }
    }
  }

  private void apply(StateStore disk, List<StoreCommand> commands) {
    int first = log.size();
    for (StoreCommand command : commands)
      log.add(new Change(log.size() + 1, 1, log.size(), Optional.of(command)));
    List<Change> batch = log.subList(first, log.size());
    assertThat(disk.apply(batch))
        .isEqualTo(batch.stream().map(change -> model.apply(List.of(change)).get(0)).toList());
    disk.afterApply();
    model.flush();
  }

  private void assertSameReads(StateStore disk) {
    ScanRange range =
        new ScanRange("k", Optional.empty(), 1 + random.nextInt(KEYS), 1 << 20)
            .within(
                new ScanRange.Bounds(
                    key(),
                    Optional.of(key()),
                    random.nextBoolean(),
                    random.nextBoolean()
                        ? ScanRange.Content.KEYS
                        : ScanRange.Content.VALUES_AND_EXPIRY));
    assertThat(disk.scan(range)).as("%s at %d", range, log.size()).isEqualTo(model.scan(range));
    assertThat(disk.size()).isEqualTo(model.size());
    Position seen = Position.behind(Math.max(0, log.size() - random.nextInt(10)));
    assertThat(history(disk, seen)).isEqualTo(history(model, seen));
  }

  private static List<ByteBuffer> history(StateStore store, Position seen) {
    return store.changes(seen, 1 << 20).pages().stream()
        .map(page -> ByteBuffer.wrap(page.changes()))
        .toList();
  }

  private StoreCommand command() {
    return switch (random.nextInt(16)) {
      case 0 -> new StoreCommand.Load(updates());
      case 1 -> updates();
      case 2 -> forAllKeys(this::step);
      case 7 ->
          new StoreCommand.Bundle(
              List.of(
                  new StoreCommand.PutFor(key(), value(), 1 + random.nextInt(30)),
                  (StoreCommand.Change) forAllKeys(this::step),
                  new StoreCommand.Delete(key())));
      case 3 -> new StoreCommand.Delete(key());
      case 4 -> new StoreCommand.Increment(key(), 1);
      case 5, 6 -> new StoreCommand.PutFor(key(), value(), 1 + random.nextInt(30));
      default -> new StoreCommand.Put(key(), value());
    };
  }

  private Step step(String key) {
    return switch (random.nextInt(12)) {
      case 0 -> new Step.Delete(key());
      case 1 -> new Step.Put(key(), value());
      case 2 -> new Step.Get(key());
      case 3 -> new Step.Append(key, List.of(noise(LARGE)));
      default -> new Step.Extend(key, 1 + random.nextInt(200));
    };
  }

  private static StoreCommand forAllKeys(Function<String, Step> step) {
    List<Step> steps = IntStream.range(0, KEYS).mapToObj(key -> step.apply("k" + key)).toList();
    return new StoreCommand.Transact(new Transaction(List.of(), steps, List.of(), 2 << 20));
  }

  private StoreCommand.PutAll updates() {
    TreeMap<String, byte[]> updates = new TreeMap<>();
    for (int left = random.nextInt(5); left >= 0; left--) updates.put(key(), value());
    return new StoreCommand.PutAll(updates);
  }

  private String key() {
    return "k" + random.nextInt(KEYS);
  }

  private byte[] value() {
    return noise(SIZES[random.nextInt(SIZES.length)]);
  }

  private byte[] noise(int length) {
    byte[] value = new byte[length];
    new SplittableRandom(random.nextLong()).nextBytes(value);
    return value;
  }
}
