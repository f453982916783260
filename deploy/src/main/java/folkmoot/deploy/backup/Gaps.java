package folkmoot.deploy.backup;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects a sentence for each part of a backup that could not be read. */
final class Gaps {
  /** A manifest names so many gaps, and then only the partitions that have more. */
  private static final int MAX_GAPS = 1000;

  private final Set<String> sentences = new LinkedHashSet<>();

  private final Set<String> damaged = new HashSet<>();

  boolean has(String keyspace) {
    return damaged.contains(keyspace);
  }

  void add(String keyspace, int partition, String missing) {
    damaged.add(keyspace);
    sentences.add(
        "partition "
            + partition
            + " of "
            + keyspace
            + " is damaged, and lacks "
            + (sentences.size() < MAX_GAPS ? missing : "further keys"));
  }

  Manifest manifest(
      String began,
      List<Manifest.Entry> keyspaces,
      List<String> leftOut,
      List<Manifest.Pin> pins,
      boolean hasRanges) {
    int format = sentences.isEmpty() ? Manifest.FORMAT : Manifest.FORMAT_WITH_GAPS;
    if (hasRanges
        || !pins.isEmpty()
        || keyspaces.stream().anyMatch(each -> !each.formerPartitions().isEmpty()))
      format = Manifest.FORMAT_WITH_POSITIONS;
    return new Manifest(format, began, keyspaces, leftOut, List.copyOf(sentences), pins);
  }
}
