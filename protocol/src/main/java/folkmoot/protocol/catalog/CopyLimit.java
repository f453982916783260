package folkmoot.protocol.catalog;

import folkmoot.protocol.heap.HeapShares;
import folkmoot.protocol.raft.Voter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * Limits the copies of partitions on one node, since each takes heap even while it is idle.
 *
 * @param heapBytes of the node that decides; the others are taken to have as much
 * @param idempotencyKeys a group remembers at most so many
 */
public record CopyLimit(long heapBytes, int idempotencyKeys) {
  private static final long MIB = 1 << 20;

  /** Returns why a node of the keyspace cannot hold all that the catalog places on it. */
  public Optional<InvalidSetting> check(Catalog catalog, String keyspace) {
    long most = new HeapShares(heapBytes).copies();
    Map<String, Integer> copies = copies(catalog);
    return catalog.find(keyspace).orElseThrow().groups().stream()
        .flatMap(group -> group.members().stream())
        .map(Voter::nodeId)
        .filter(node -> copies.get(node) > most)
        .findFirst()
        .map(node ->
            new InvalidSetting(
                "partitions",
                String.format(
                    Locale.ROOT,
                    "would give %s %d copies, and a heap of %d MiB holds %d: drop a keyspace,"
                        + " add nodes, or give the nodes a larger heap",
                    node,
                    copies.get(node),
                    heapBytes / MIB,
                    most)));
  }

  /**
   * Returns why the children of a running split do not fit into the heap of a node. Each gets all
   * idempotency keys of its parent.
   *
   * @param keys gives the number of idempotency keys of a parent, by the id of its group
   */
  public Optional<String> checkSplit(Catalog catalog, String name, ToIntFunction<String> keys) {
    Keyspace keyspace = catalog.find(name).orElseThrow();
    long children = keyspace.plannedPartitions() / keyspace.groups().size();
    Map<String, Long> inHeap = new TreeMap<>();
    for (Keyspace.Group group : keyspace.groups())
      for (Voter member : group.members())
        inHeap.merge(
            member.nodeId(),
            children * HeapShares.leastKeysInHeap(keys.applyAsInt(group.id())),
            Long::sum);
    Map<String, Integer> copies = copies(catalog);
    for (Map.Entry<String, Long> node : inHeap.entrySet()) {
      long most = new HeapShares(heapBytes).idempotencyKeysBeside(copies.get(node.getKey()));
      if (node.getValue() > most)
        return Optional.of(
            String.format(
                Locale.ROOT,
                "would make %s keep %d idempotency keys in its heap, since each new partition gets"
                    + " those of its parent, and a heap of %d MiB holds %d: choose fewer"
                    + " partitions, or give the nodes a larger heap",
                node.getKey(),
                node.getValue(),
                heapBytes / MIB,
                most));
    }
    return Optional.empty();
  }

  private static Map<String, Integer> copies(Catalog catalog) {
    Map<String, Integer> copies = new TreeMap<>();
    for (Keyspace each : catalog.keyspaces().values())
      for (Keyspace.Group group : each.groups())
        for (Voter member : group.members())
          copies.merge(
              member.nodeId(), each.plannedPartitions() / each.groups().size(), Integer::sum);
    return copies;
  }
}
