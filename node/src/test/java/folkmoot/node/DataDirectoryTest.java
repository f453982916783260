package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.RocksSettings;
import folkmoot.protocol.metrics.Meters;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
  @TempDir private Path folder;

  private byte[] publicKey() throws IOException {
    try (DataDirectory data =
        DataDirectory.open(folder, "node-1", RocksSettings.DEFAULT, Meters.NONE)) {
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
}
