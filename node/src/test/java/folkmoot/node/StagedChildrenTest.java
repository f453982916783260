package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.StateStore;
import folkmoot.node.store.rocks.RocksSettings;
import folkmoot.node.store.rocks.RocksStores;
import folkmoot.node.store.rocks.TableFiles;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.split.Seal;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.split.Splits;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes the state of a stopped node into a split, and then exports or checks its files. */
@Tag("slow")
@Tag("long")
class StagedChildrenTest {
  private static final List<String> KEYS = List.of("a", "b", "c", "d", "e", "f");

  @TempDir private Path folder;
  private Path data;
  private Keyspace before;

  @BeforeEach
  void fill() throws IOException {
    try (LocalNodes nodes = new LocalNodes(1, folder)) {
      JsonCalls http = new JsonCalls(nodes, 0);
      String path = http.create("shop", "'replicas':1");
      KEYS.forEach(key -> http.send(200, "PUT " + path + "/keys/" + key, "1"));
      data = nodes.node(0).data();
    }
    try (StoppedNode node = stopped()) {
      Catalog catalog = node.catalog();
      before = catalog.splitting(catalog.find("shop").orElseThrow(), 2).find("shop").orElseThrow();
    }
  }

  @Test
  void anExportHasAllKeysOrNamesAGap() throws IOException {
    Seal seal;
    try (RocksStores stores = stores();
        StateStore parent = parent(stores)) {
      enter(parent, SplitStage.SEALED);
      parent.flush();
      seal = parent.split().seal();
      // A child that has started without a finished state waits for a snapshot.
      for (String child : parent.split().command().childGroups())
        stores.store(child, StateRules.paper()).close();
    }
    Keyspace after =
        new Ancestry(before).swapped(before.splits().running().orElseThrow(), List.of(seal));
    assertThat(export(after)).containsAll(KEYS);
    try (RocksStores stores = stores();
        StateStore parent = parent(stores)) {
      parent.fillChildren(true);
    }
    assertThat(export(after)).containsExactlyInAnyOrderElementsOf(KEYS);
    assertThat(export(before)).containsAll(KEYS).contains("any writes after its split");
  }

  @Test
  void aNodeThatHasMissedSplitsExportsEachKeyOfTheParentInItsNewPartition() throws IOException {
    Keyspace once = swapped(before);
    Keyspace twice =
        swapped(once.with(once.splits().with(new Splits.Running(once.number() + 1, 4, true))));
    for (Keyspace after : List.of(once, twice))
      try (StoppedNode node = stopped()) {
        for (int partition = 0; partition < after.groups().size(); partition++) {
          List<String> exported = new ArrayList<>();
          node.export(after, after.groups().get(partition), record -> exported.add(record.key()));
          assertThat(exported).anyMatch(gap -> gap.contains("missed a split"));
          for (String key : KEYS)
            assertThat(exported.contains(key))
                .as("%s is in the partition %s", key, partition)
                .isEqualTo(Partitioning.KEY.partitionOf(key, after.groups().size()) == partition);
        }
      }
  }

  @Test
  void anExportAppliesTheLogOfTheParentBeforeItDivides() throws IOException {
    try (RocksStores stores = stores()) {
      stores.forget(before.groups().get(0).id()::equals);
    }
    assertThat(export(swapped(before))).containsAll(KEYS);
  }

  @Test
  void aChildWithoutAParentNamesItsGap() throws IOException {
    Keyspace never =
        Keyspace.of("shop", 99, before.settings(), List.of(before.groups().get(0).members()));
    Keyspace after = swapped(never.with(never.splits().with(new Splits.Running(100, 2, true))));
    try (RocksStores stores = stores()) {
      for (Keyspace.Group child : after.groups())
        stores.store(child.id(), StateRules.paper()).close();
    }
    assertThat(export(after)).contains("any keys that it had before its split");
  }

  /** Ends a split with seals that this node has not seen. */
  private static Keyspace swapped(Keyspace splitting) {
    Seal seal = new Seal(9, 1000 * splitting.number(), 0);
    return new Ancestry(splitting)
        .swapped(
            splitting.splits().running().orElseThrow(),
            Collections.nCopies(splitting.groups().size(), seal));
  }

  @Test
  void damageThatTheScrubFindsInAChildEndsWithItsSplit() throws IOException {
    try (RocksStores stores = stores();
        StateStore parent = parent(stores)) {
      enter(parent, SplitStage.SEALED);
      parent.flush();
      TableFiles tables = stores.tables();
      parent.fillChildren(true);
      Path newest = Collections.max(tables.live());
      assertThat(tables.damage(newest)).isEmpty();
      byte[] bytes = Files.readAllBytes(newest);
      bytes[5] ^= 1;
      Files.write(newest, bytes);
      assertThat(tables.damage(newest)).isPresent();
      assertThat(stores.damage().all().keySet())
          .isNotEmpty()
          .isSubsetOf(parent.split().command().childGroups());
      enter(parent, SplitStage.REOPENED);
      assertThat(stores.damage().all()).isEmpty();
    }
  }

  private void enter(StateStore parent, SplitStage stage) {
    StoreCommand command = new StoreCommand.Split(new Ancestry(before).command(0, stage));
    parent.apply(
        List.of(
            new StateStore.Change(
                parent.appliedIndex() + 1, parent.appliedTerm(), 0, Optional.of(command))));
    parent.afterApply();
  }

  private RocksStores stores() {
    return RocksStores.open(data.resolve("state"), RocksSettings.DEFAULT, new Random(1));
  }

  private StateStore parent(RocksStores stores) {
    return stores.store(before.groups().get(0).id(), StateRules.paper());
  }

  private StoppedNode stopped() throws IOException {
    return new StoppedNode(data, Files.createTempDirectory(folder, "scratch"));
  }

  /** Returns the keys and the gaps of all partitions. */
  private List<String> export(Keyspace keyspace) throws IOException {
    List<String> keys = new ArrayList<>();
    try (StoppedNode node = stopped()) {
      for (Keyspace.Group group : keyspace.groups())
        node.export(keyspace, group, record -> keys.add(record.key()));
    }
    return keys;
  }
}
