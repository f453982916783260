package folkmoot.pow;

import folkmoot.node.engine.EngineContext;
import folkmoot.pow.chain.Chain;
import folkmoot.pow.chain.Table;
import folkmoot.pow.rules.Block;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import java.util.random.RandomGenerator;

/**
 * Holds what stays the same while this node is a member of one group.
 *
 * @param random belongs to the replica of this group alone
 */
record Member(
    PowEngine engine,
    EngineContext node,
    Keyspace.Group group,
    KeyspaceSettings settings,
    RandomGenerator random) {
  Chain openChain() {
    int blockMillis = Option.BLOCK_MILLIS.of(settings);
    Block genesis = Block.genesis(group.id(), Option.DIFFICULTY.of(settings), blockMillis);
    Table table = new Table(engine.host().rows(), group.storageOn(node.self()));
    return new Chain(table, genesis, blockMillis, engine.rules());
  }

  long nanos() {
    return node.clock().nanos();
  }
}
