package folkmoot.deploy.backup;

import folkmoot.protocol.Format;
import folkmoot.protocol.stream.SkippedRange;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Ends the restore of streams: the cluster learns of their splits, and skips lost positions. */
record StreamsRestore(ClusterAccess cluster, boolean keepsPositions, Consumer<String> warnings) {
  static String forgetsSplit(String name) {
    return "the split of "
        + name
        + " is left out: it needs format "
        + Format.SKIPPED_POSITIONS.level()
        + ", but a node is down, has an older release or holds the format";
  }

  /** Must follow the records, since a skip depends on the last position. It can be repeated. */
  void finish(String name, Manifest.Entry entry) {
    String former =
        entry.formerPartitions().stream().map(String::valueOf).collect(Collectors.joining(","));
    for (int number = 0; number < entry.partitions().size(); number++) {
      String split =
          "formerPartitions=" + former + "&inherited=" + entry.partitions().get(number).inherited();
      if (!former.isEmpty() && isRefused(name, number, split)) warnings.accept(forgetsSplit(name));
      if (!keepsPositions && isRefused(name, number, "positions=new"))
        warnings.accept(SkippedRange.NEEDS_FORMAT);
    }
  }

  private boolean isRefused(String name, int partition, String query) {
    return PartitionRestore.renew(cluster, name, partition, query)
        == PartitionRestore.Renewed.NOTHING;
  }
}
