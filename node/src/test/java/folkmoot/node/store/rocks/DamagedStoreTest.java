package folkmoot.node.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStore.Change;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.watch.HistoryBounds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Flips bits at random places in the files of one state, beside an intact state. */
@Tag("slow")
@Tag("long")
class DamagedStoreTest {
  private static final int KEYS = 600;

  @TempDir private Path data;
  private final SortedMap<String, ByteBuffer> written = new TreeMap<>();

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Integer.getInteger("folkmoot.seeds", 12));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aSalvageHasAllThatCanBeRead(int seed) throws IOException {
    Random random = new Random(seed);
    List<Path> files =
        fill(random).stream()
            .filter(file -> file.toString().endsWith(seed % 2 == 0 ? ".blob" : ".sst"))
            .toList();
    for (int flips = 0; flips < 2; flips++) flip(files.get(random.nextInt(files.size())), random);

    try (RocksStores stores = open()) {
      TableFiles tables = stores.tables();
      tables.live().forEach(tables::damage);
      assertThat(stores.damage().all()).containsOnlyKeys("damaged");
      assertOtherStateServes(stores);
      SortedMap<String, ByteBuffer> saved = new TreeMap<>();
      List<String> gaps = new ArrayList<>();
      for (String from = ""; !from.equals(ExportRequest.END); ) {
        ExportPage page = stores.with(StateRules.paper()).salvage("damaged", from);
        for (BackupRecord record : page.records()) {
          if (record.type().equals(BackupRecord.GAP)) gaps.add(record.key());
          else saved.put(record.key(), ByteBuffer.wrap(record.value()));
        }
        from = page.next();
      }
      assertThat(written.entrySet().containsAll(saved.entrySet())).isTrue();
      if (saved.size() < KEYS) assertThat(gaps).isNotEmpty();
      assertMissingKeysAreUnreadable(stores, saved.keySet(), gaps);
    }
  }

  private void assertMissingKeysAreUnreadable(
      RocksStores stores, Set<String> saved, List<String> gaps) {
    try (StateStore store = stores.store("damaged", StateRules.paper())) {
      for (String key : written.keySet())
        if (!saved.contains(key))
          assertThatThrownBy(() -> store.get(key), "%s in %s", key, gaps)
              .isInstanceOf(StoreFailedException.class);
    } catch (StoreFailedException notOpened) {
      assertThat(StoreFailedException.damagedStorage(notOpened)).contains("damaged");
    }
  }

  @Test
  void aStateWithoutItsTableFileIsPutAsideAlone() throws IOException {
    for (Path file : fill(new Random(1)))
      if (file.toString().endsWith(".sst")) Files.write(file, new byte[1]);
    try (RocksStores stores = open()) {
      assertThatThrownBy(() -> stores.store("damaged", StateRules.paper()))
          .isInstanceOf(StoreFailedException.class);
      assertOtherStateServes(stores);
    }
    new StateDirectory(data.resolve("state")).putAside(Set.of("damaged"));
    try (RocksStores stores = open();
        StateStore store = stores.store("damaged", StateRules.paper())) {
      assertThat(store.appliedIndex()).isZero();
      assertThat(store.isRebuilding()).isTrue();
      assertOtherStateServes(stores);
    }
  }

  @Test
  void aBusyStateThatMeetsDamageStillFlushesWhatItHasApplied() throws IOException {
    fill(new Random(1));
    try (RocksStores stores = open();
        StateStore store = stores.store("damaged", StateRules.paper())) {
      for (int key = 0; !store.gainsByLaterFlush(); key++)
        apply(store, new StoreCommand.Put("a-" + key, new byte[1]));
      for (Path file : stores.tables().live())
        if (file.toString().endsWith(".sst") && Files.size(file) > 100_000) damageData(file);
      assertThatThrownBy(store::contentHash).isInstanceOf(StoreFailedException.class);
      store.flush();
      assertThat(stores.storedIndex("damaged")).isEqualTo(store.appliedIndex());
    }
  }

  /** The index of a table is at its end. */
  private static void damageData(Path table) throws IOException {
    byte[] bytes = Files.readAllBytes(table);
    for (int at = 0; at < bytes.length * 3 / 4; at += 100) bytes[at] = (byte) ~bytes[at];
    Files.write(table, bytes);
  }

  private static void assertOtherStateServes(RocksStores stores) {
    try (StateStore other = stores.store("other", StateRules.paper())) {
      assertThat(other.get("kept")).isPresent();
      apply(other, new StoreCommand.Put("new", new byte[1]));
      other.flush();
    }
  }

  /** Returns the files of the state that is to be damaged. */
  private List<Path> fill(Random random) throws IOException {
    try (RocksStores stores = open();
        StateStore store = stores.store("damaged", StateRules.paper());
        StateStore other = stores.store("other", StateRules.paper())) {
      apply(store, new StoreCommand.KeepHistory(new HistoryBounds(100, 1 << 20)));
      for (int key = 0; key < KEYS; key++) {
        byte[] value = new byte[key % 20 == 0 ? HistoryBounds.LARGE_VALUE_BYTES : 200];
        random.nextBytes(value);
        written.put("key-" + key, ByteBuffer.wrap(value));
        apply(store, new StoreCommand.Put("key-" + key, value));
      }
      store.flush();
      List<Path> files = stores.tables().live();
      apply(other, new StoreCommand.Put("kept", new byte[1]));
      other.flush();
      return files;
    }
  }

  private RocksStores open() throws IOException {
    return new StateDirectory(data.resolve("state"))
        .open(false, RocksSettings.DEFAULT, new Random(1), damage -> {});
  }

  private static void apply(StateStore store, StoreCommand command) {
    store.apply(List.of(new Change(store.appliedIndex() + 1, 1, 0, Optional.of(command))));
  }

  private static void flip(Path file, Random random) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int at = random.nextInt(bytes.length);
    bytes[at] = (byte) (bytes[at] ^ (1 << random.nextInt(8)));
    Files.write(file, bytes);
  }
}
