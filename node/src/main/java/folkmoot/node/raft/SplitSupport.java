package folkmoot.node.raft;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.split.Seal;
import folkmoot.protocol.split.SplitRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Holds what a replica needs of its node as a parent or as a child.
 *
 * @param parentSeal the log of its group begins after this entry
 * @param catalog returns the catalog as the node knows it
 * @param growths sealed parents leave the growth of their logs here, by the groups of their
 *     children. All replicas of a node share it
 */
public record SplitSupport(
    SplitRule rule,
    Seal parentSeal,
    Supplier<Optional<Catalog>> catalog,
    Map<String, List<LogGrowth.Stretch>> growths) {}
