package folkmoot.gateway.routes.backup;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.protocol.metrics.MeterFamily;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Records when this node has last sent the end of each group to a backup. */
final class ExportMeters {
  private final PrometheusMeters meters;
  private final KeyspaceCache keyspaces;
  private final Set<String> groups = new TreeSet<>();

  ExportMeters(PrometheusMeters meters, KeyspaceCache keyspaces) {
    this.meters = meters;
    this.keyspaces = keyspaces;
  }

  synchronized void finished(String group) {
    if (groups.add(group)) forgetDropped();
    MeterFamily.of(meters, "folkmoot_export_", "group", group)
        .gauge("finished_seconds", "When this node last finished an export, in seconds since 1970.")
        .set(System.currentTimeMillis() / 1000);
  }

  /** An engine forgets the meters of a group only at the nodes that had a copy. */
  private void forgetDropped() {
    for (String group : List.copyOf(groups)) {
      if (keyspaces.group(group).isPresent()) continue;
      groups.remove(group);
      meters.forget("group", group);
    }
  }
}
