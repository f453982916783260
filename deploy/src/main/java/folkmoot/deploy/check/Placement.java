package folkmoot.deploy.check;

import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.checker.History;
import folkmoot.protocol.checker.Operation;
import folkmoot.protocol.checker.Target;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A placement says in which partition a key is, and which nodes have a copy of it. A split only
 * divides partitions, so keys that share one at the end of a check have always shared one.
 *
 * @param members the nodes of each partition
 */
record Placement(Partitioning partitioning, List<List<ClusterNode>> members) {
  private int partitionOf(String key) {
    return partitioning.partitionOf(key, members.size());
  }

  List<ClusterNode> membersOf(String key) {
    return members.get(partitionOf(key));
  }

  /**
   * Returns the history with the partition of each key in the place of its keyspace, such as {@code
   * orders/2}. A scan reads each partition at another time, so its read of a pair in two partitions
   * counts as a read of the main key.
   */
  History applyTo(History history, Workload workload) {
    if (members.size() == 1) return history;
    Map<String, Pair> pairs =
        workload.allPairs().stream().collect(Collectors.toMap(Pair::name, pair -> pair));
    return new History(
        history.operations().stream()
            .map(operation -> place(operation, workload.keyspace(), pairs))
            .toList(),
        history.faults());
  }

  private Operation place(Operation operation, String keyspace, Map<String, Pair> pairs) {
    String name = operation.target().key();
    Pair pair = pairs.get(name);
    return new Operation(
        operation.index(),
        operation.client(),
        new Target(keyspace + "/" + partitionOf(pair == null ? name : pair.mainKey()), name),
        operation.action(),
        operation.invoked(),
        operation.returned(),
        pair != null && separates(pair)
            ? pair.withoutMixtureOfScan(operation.outcome())
            : operation.outcome(),
        operation.served());
  }

  boolean separates(Pair pair) {
    return pair.keys().stream().map(this::partitionOf).distinct().count() > 1;
  }
}
