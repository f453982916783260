package folkmoot.node.simulation.machine;

import folkmoot.node.store.RowStore;
import folkmoot.node.store.RowStoreContract;

class SimulatedRowStoreTest extends RowStoreContract {
  @Override
  protected RowStore open() {
    return new SimulatedRowStore(() -> false);
  }
}
