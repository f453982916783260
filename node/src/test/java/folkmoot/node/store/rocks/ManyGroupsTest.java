package folkmoot.node.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStore.Change;
import folkmoot.node.store.StateStores;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand.Put;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many groups share little memory. The ratio is that of 2,048 groups on a small node. */
@Tag("slow")
@Tag("long")
class ManyGroupsTest {
  private static final RocksSettings SMALL = new RocksSettings(2 << 20, 1 << 20, 2);
  private static final List<String> GROUPS =
      IntStream.range(0, 128).mapToObj(partition -> "many.1." + partition).toList();

  @TempDir private Path folder;

  private RocksStores open() {
    return RocksStores.open(folder, SMALL, new Random(1));
  }

  @Test
  void aWriteIsNoFlushWhenAllGroupsAreIdle() {
    try (RocksStores stores = open()) {
      stores.with(StateRules.paper()).prepare(GROUPS);
      try (StateStore store = stores.store(GROUPS.get(127), StateRules.paper())) {
        for (int index = 1; index <= 8; index++) {
          Put put = new Put("key", new byte[40_000]);
          store.apply(List.of(new Change(index, 1, 0, Optional.of(put))));
          store.afterApply();
        }
        store.flush();
      }
    }
    assertThat(files(".sst")).hasSize(1);
  }

  @Test
  void theGroupsOfAKeyspaceAreCreatedInOneCallAndDroppedInOne() throws InterruptedException {
    long before;
    try (RocksStores stores = open()) {
      before = lastOptions();
      StateStores states = stores.with(StateRules.paper());
      states.prepare(GROUPS);
      CountDownLatch ready = new CountDownLatch(GROUPS.size());
      for (String group : GROUPS) if (states.isReady(group, ready::countDown)) ready.countDown();
      ready.await();
      GROUPS.forEach(group -> states.open(group).close());
      stores.forget(GROUPS::contains);
    }
    // Each call takes two numbers for its file of options.
    assertThat(lastOptions() - before).isEqualTo(4);
    try (RocksStores stores = open()) {
      assertThat(stores.groups()).isEmpty();
    }
  }

  @Test
  void groupsThatAreDroppedWhileTheyAreCreatedLeaveNothing() {
    try (RocksStores stores = open()) {
      stores.with(StateRules.paper()).prepare(GROUPS);
      stores.forget(GROUPS.subList(1, GROUPS.size())::contains);
      stores.store(GROUPS.get(0), StateRules.paper()).close();
    }
    try (RocksStores stores = open()) {
      assertThat(stores.groups()).containsExactly(GROUPS.get(0));
    }
  }

  private long lastOptions() {
    return files("OPTIONS-").stream()
        .mapToLong(name -> Long.parseLong(name.substring("OPTIONS-".length())))
        .max()
        .orElseThrow();
  }

  private List<String> files(String part) {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.contains(part))
          .toList();
    } catch (IOException failed) {
      throw new AssertionError(failed);
    }
  }
}
