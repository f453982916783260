package folkmoot.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.SortedMapStateStore.Medium;
import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.split.Division;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitProgress;
import folkmoot.protocol.split.SplitProgress.Fill;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.watch.Position;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Both stores give each child its part of the state at the seal. */
class SplitOfStoresTest extends BothStores {

  private static final SplitCommand SPLIT =
      new SplitCommand("shop", 5, Division.KEY, 3, List.of(0, 1, 2), SplitStage.FILLING);
  private static final int KEYS = 100;

  /** The keys take several pages, and RocksDB keeps such values in files of their own. */
  private static final String LARGE = "1".repeat(80_000);

  private final Map<String, Medium> media = new TreeMap<>();

  private Medium mediumOf(String group) {
    return media.computeIfAbsent(group, first -> new Medium());
  }

  private void begin(Ground ground) {
    medium.beside(this::mediumOf, groups -> groups.forEach(media::remove));
    open(ground);
    for (int key = 0; key < KEYS; key++) apply(put("k" + key, LARGE));
    goTo(SplitStage.FILLING);
    store.fillChildren(true);
    assertThat(store.split().percent()).isBetween(1, 50);
  }

  private void goTo(SplitStage stage) {
    apply(new StoreCommand.Split(SPLIT.at(stage)));
  }

  private void fillUntil(Fill wanted) {
    for (int pages = 0; pages < KEYS && store.split().fill() != wanted; pages++)
      store.fillChildren(true);
    assertThat(store.split().fill()).isEqualTo(wanted);
  }

  private StateStore child(int partition) {
    String group = SPLIT.childGroups().get(partition);
    StateStore child =
        stores == null
            ? SortedMapStateStore.open(mediumOf(group))
            : stores.store(group, StateRules.paper());
    if (child.staged().isPresent()) child.install();
    return child;
  }

  private static int partitionOf(String key) {
    return Partitioning.KEY.partitionOf(key, SPLIT.partitions());
  }

  private void assertDivided() {
    for (int partition : SPLIT.children())
      try (StateStore child = child(partition)) {
        List<String> own =
            store.firstKeys(2 * KEYS).stream()
                .filter(key -> partitionOf(key) == partition)
                .toList();
        assertThat(child.firstKeys(2 * KEYS)).isNotEmpty().isEqualTo(own);
        assertThat(child.size()).isEqualTo(own.size());
        assertThat(child.appliedIndex()).isEqualTo(store.split().seal().index());
        assertThat(child.split()).isEqualTo(SplitProgress.NONE);
        for (String key : own) {
          assertThat(child.get(key).orElseThrow().value())
              .isEqualTo(store.get(key).orElseThrow().value());
          assertThat(child.get(key).orElseThrow().version())
              .isEqualTo(store.get(key).orElseThrow().version());
        }
      }
  }

  private Set<String> groupsOnDisk() {
    return stores == null ? media.keySet() : stores.groups();
  }

  @ParameterizedTest
  @EnumSource
  void changesOnBothSidesOfTheCursorReachTheChildren(Ground ground) {
    begin(ground);
    Random random = new Random(1);
    for (int round = 0; round < 30; round++) {
      applyAll(
          put("k" + random.nextInt(2 * KEYS), "2"),
          new StoreCommand.Delete("k" + random.nextInt(2 * KEYS)),
          putFor("k" + random.nextInt(2 * KEYS), LARGE, 5));
      applyAt(round, Optional.empty());
      store.fillChildren(true);
    }
    goTo(SplitStage.SEALED);
    fillUntil(Fill.FINISHED);
    assertDivided();
  }

  @ParameterizedTest
  @EnumSource
  void aFillEndsWhileTheWatchHistoryGrowsByMoreThanAPageAtATime(Ground ground) {
    begin(ground);
    for (int round = 0; round < 12; round++) {
      for (int write = 0; write < 20; write++) apply(put("k0", LARGE));
      store.fillChildren(true);
    }
    assertThat(store.split().fill()).isEqualTo(Fill.FILLED);
  }

  @ParameterizedTest
  @EnumSource
  void aSealedStateStandsStillAndItsChildrenGoOn(Ground ground) {
    begin(ground);
    StoreCommand first = keyed(1, putFor("short", "1", 500));
    long version = apply(first).version();
    goTo(SplitStage.SEALED);
    assertThat(applyAt(1000, put("k1", "2")).get(0).kind()).isEqualTo(Outcome.Kind.SPLITTING);
    goTo(SplitStage.CLOSED);
    reopen();
    assertThat(store.servesReads()).isFalse();
    fillUntil(Fill.FINISHED);
    assertDivided();

    store.close();
    store = child(partitionOf("short"));
    assertThat(store.changes(Position.START, 1000).oldest()).isEqualTo(new Position(version, 1));
    assertThat(apply(first).version()).isEqualTo(version);
    assertThat(text("short")).isEqualTo("1@" + version);
    applyAt(500, Optional.empty());
    assertThat(store.get("short")).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aParentThatRunsAgainLeavesItsFinishedChildrenAlone(Ground ground) {
    begin(ground);
    goTo(SplitStage.SEALED);
    fillUntil(Fill.FINISHED);
    child(0).close();
    store.flush();
    store.close();
    if (stores != null) stores.close();
    open(ground);

    store.fillChildren(true);

    assertThat(store.split().fill()).isEqualTo(Fill.FINISHED);
    assertDivided();
  }

  @ParameterizedTest
  @EnumSource
  void aCancellationDeletesFinishedChildrenAndALateSealDoesNothing(Ground ground) {
    begin(ground);
    goTo(SplitStage.SEALED);
    fillUntil(Fill.FINISHED);
    assertThat(groupsOnDisk()).containsAll(SPLIT.childGroups());

    goTo(SplitStage.REOPENED);
    goTo(SplitStage.SEALED);

    assertThat(groupsOnDisk()).doesNotContainAnyElementsOf(SPLIT.childGroups());
    assertThat(apply(put("k1", "2")).kind()).isEqualTo(Outcome.Kind.DONE);
  }

  @Test
  void aDiskAtItsReserveGetsItsRoomBackWithoutTheLog() {
    begin(Ground.DISK);
    stores.forget(SPLIT.childGroups()::contains);
    apply(put("k0", "2"));
    assertThat(groupsOnDisk())
        .as("only the parent deletes what it writes")
        .containsAll(SPLIT.childGroups());

    store.fillChildren(false);
    store.fillChildren(true);

    assertThat(store.split().fill()).isEqualTo(Fill.NO_ROOM);
    assertThat(groupsOnDisk()).containsExactly("default");
  }
}
