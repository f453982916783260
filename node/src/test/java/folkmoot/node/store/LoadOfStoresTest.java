package folkmoot.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.StateStore.Change;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.watch.Position;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A load sets its keys like a batch, but bypasses the history and the memtable. */
class LoadOfStoresTest extends BothStores {
  private static final int KEYS = 1000;

  private static StoreCommand load(int firstKey, int keys) {
    TreeMap<String, byte[]> updates = new TreeMap<>();
    for (int key = firstKey; key < firstKey + keys; key++)
      updates.put("k" + (100_000 + key), new byte[1000]);
    return new StoreCommand.Load(new StoreCommand.PutAll(updates));
  }

  private static void load(StateStore into, int firstKey) {
    into.apply(
        List.of(new Change(into.appliedIndex() + 1, 1, 0, Optional.of(load(firstKey, KEYS)))));
    into.afterApply();
  }

  @ParameterizedTest
  @EnumSource
  void aKeyThatExistsIsCountedOnce(Ground ground) {
    open(ground);
    apply(put("k100001", "1"));
    reopen();
    apply(load(0, 3));
    apply(load(2, 3));
    applyAll(put("k100006", "1"), load(5, 3), load(7, 2));

    assertThat(store.size()).isEqualTo(9);
    assertThat(store.firstKeys(20)).hasSize(9);
    assertThat(store.get("k100001").orElseThrow().version()).isEqualTo(2);
  }

  @ParameterizedTest
  @EnumSource
  void theHistoryBeginsAfterIt(Ground ground) {
    open(ground);
    for (int i = 0; i < 10; i++) apply(put("a", "1"));
    applyAll(put("a", "2"), load(0, 3), put("b", "1"));
    reopen();

    StateStore.Changes changes = store.changes(Position.START, 1 << 20);
    assertThat(changes.oldest()).isEqualTo(Position.behind(12));
    assertThat(changes.pages())
        .extracting(StateStore.ChangePage::first)
        .containsExactly(new Position(13, 1));
  }

  @Test
  void aCrashLeavesWholeEntries() {
    open(Ground.DISK);
    apply(put("before", "1"));
    for (int entry = 0; entry < 44; entry++) load(store, entry * KEYS);
    long flushed = store.flushedIndex();
    assertThat(flushed).as("files are durable without a flush").isBetween(2L, 44L);
    store.close();
    stores.close();

    open(Ground.DISK);
    assertThat(store.appliedIndex()).isBetween(flushed, 44L);
    assertThat(store.size()).isEqualTo(1 + (store.appliedIndex() - 1) * KEYS);
    assertThat(store.get("k" + (100_000 + store.size() - 2))).isPresent();
    assertThat(store.get("k" + (100_000 + store.size() - 1))).isEmpty();
    assertThat(folder.toFile().list()).noneMatch(name -> name.endsWith(".tmp"));
  }

  @Test
  void onlyAFewStoresKeepLoadedKeysInMemory() {
    open(Ground.DISK);
    List<StateStore> others =
        IntStream.range(0, 6)
            .mapToObj(n -> stores.store("other-" + n, StateRules.paper()))
            .toList();
    for (StateStore other : others) load(other, 0);
    load(store, 0);
    assertThat(others).allMatch(other -> other.flushedIndex() == 0);
    assertThat(store.flushedIndex()).isEqualTo(1);

    others.getFirst().flush();
    load(store, KEYS);
    assertThat(store.flushedIndex()).isEqualTo(1);
    assertThat(store.firstKeys(3 * KEYS)).hasSize(2 * KEYS);
    others.forEach(StateStore::close);
  }
}
