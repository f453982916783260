package folkmoot.node;

import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import org.junit.jupiter.api.Tag;

/**
 * Every rule of the contract holds for PBFT, with the operations and the stores of Raft. Four nodes
 * are the fewest that tolerate a faulty one.
 */
@Tag("slow")
@Tag("real-time")
@Tag("long")
class PbftEngineContractTest extends RaftEngineContractTest {
  @Override
  protected int nodeCount() {
    return 4;
  }

  @Override
  protected String engine() {
    return "pbft";
  }

  @Override
  protected String strategy() {
    return "pbft";
  }

  /** A write awaits three of the four members. */
  @Override
  protected Operation rejected(String key) {
    return new Operation.Put(key, text(0), new WriteConcern.All());
  }
}
