package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.journal.FolderSyncs;
import folkmoot.node.store.rocks.RocksSettings;
import folkmoot.protocol.metrics.Meters;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

class DataDirectoryTest {
  @RegisterExtension final FolderSyncs syncs = new FolderSyncs();
  @TempDir private Path folder;

  private static DataDirectory open(Path folder) throws IOException {
    return DataDirectory.open(folder, "node-1", RocksSettings.DEFAULT, Meters.NONE);
  }

  private byte[] publicKey() throws IOException {
    try (DataDirectory data = open(folder)) {
      return data.signatures().publicKey();
    }
  }

  @Test
  void anEmptyDiskHasANewKey() throws IOException {
    byte[] first = publicKey();
    assertThat(publicKey()).isEqualTo(first);
    DataDirectory.putAside(folder);
    assertThat(publicKey()).isNotEqualTo(first);
  }

  private void assertDurable(String... names) {
    for (String name : names) assertThat(syncs.durable()).contains(folder.resolve(name));
  }

  @Test
  void eachNewFolderIsDurableBeforeItIsUsed() throws IOException {
    try (DataDirectory data = open(folder.resolve("a/b"))) {
      assertDurable("a", "a/b", "a/b/journal", "a/b/node.key", "a/b/state", "a/b/crdt");
      data.quorum().open();
      assertDurable("a/b/quorum", "a/b/quorum.begun");
      data.plugins().rows("x");
      assertDurable("a/b/plugins", "a/b/plugins/x", "a/b/plugins/x/x", "a/b/plugins/x/x.begun");
    }
  }

  @Test
  void whatIsPutAsideIsDurableThere() throws IOException {
    open(folder).close();
    DataDirectory.state(folder).putAside(Set.of("default"));
    assertDurable("state.damaged", "state.damaged/CURRENT");
    DataDirectory.state(folder).putAside(Set.of("default"));
    assertDurable("state.damaged/state-2");
    DataDirectory.state(folder).putAside();
    assertDurable("state.damaged/state-3");
    DataDirectory.putAside(folder);
    assertDurable("damaged-1", "damaged-1/journal");
  }

  /** A mark without its folder would make the node give up its disk. */
  @Test
  void theQuorumFolderIsDurableBeforeItsMarkIsWritten() throws IOException {
    try (DataDirectory data = open(folder)) {
      syncs.refuse(folder);
      for (int attempt = 0; attempt < 2; attempt++) {
        assertThatThrownBy(data.quorum()::open)
            .cause()
            .hasMessageMatching(FolderSyncs.refusalOf(folder));
        assertThat(folder.resolve("quorum.begun")).doesNotExist();
      }
    }
  }

  @Test
  void aSecondStartIsRefusedLikeTheFirst() throws IOException {
    open(folder).close();
    syncs.refuse(folder);
    assertThatThrownBy(() -> open(folder)).hasMessageMatching(FolderSyncs.refusalOf(folder));
    syncs.allow(folder);
    open(folder).close();
  }

  @Test
  void onWindowsNoFolderIsSynced() throws IOException {
    // RocksDB chooses its library by the same property.
    RocksDB.loadLibrary();
    syncs.fail(folder, new AccessDeniedException(folder.toString()));
    String system = System.setProperty("os.name", "Windows 11");
    try (DataDirectory data = open(folder)) {
      data.quorum().open();
    } finally {
      System.setProperty("os.name", system);
    }
    assertThat(syncs.durable()).isEmpty();
  }
}
