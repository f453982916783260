package folkmoot.node.store.rocks;

import folkmoot.node.store.RowStore;
import folkmoot.node.store.RowStoreContract;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class RocksRowStoreTest extends RowStoreContract {
  @TempDir Path folder;

  @Override
  protected RowStore open() {
    return new RocksRowStore(folder, damage -> {});
  }
}
