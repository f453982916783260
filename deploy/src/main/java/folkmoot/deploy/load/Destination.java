package folkmoot.deploy.load;

import folkmoot.deploy.client.KeyPath;
import folkmoot.protocol.catalog.Partitioning;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Describes the keyspace that is loaded.
 *
 * @param takesBatches false if each line needs a request of its own
 */
public record Destination(
    String keyspace, Partitioning partitioning, int partitions, boolean takesBatches) {
  public static final Destination DEFAULT = new Destination("default", Partitioning.KEY, 1, true);

  /** Splits lines into the parts that one request each can write. */
  Collection<List<Line>> split(Collection<Line> lines) {
    if (!takesBatches) return lines.stream().map(List::of).toList();
    return lines.stream()
        .collect(Collectors.groupingBy(line -> partitioning.partitionOf(line.key(), partitions)))
        .values();
  }

  String pathOf(String key) {
    return equals(DEFAULT) ? KeyPath.of(key) : KeyPath.ofKeyspace(keyspace, key);
  }

  String batchPath() {
    return "/v1/keyspaces/" + KeyPath.segmentOf(keyspace) + "/batch";
  }
}
