package folkmoot.protocol.monitor;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.QuorumSize;
import folkmoot.protocol.engine.EngineTypes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Holds all that one node knows of its cluster at one moment.
 *
 * @param observer the id of that node
 * @param nodes all known nodes by id, the observer included
 * @param recent the reports of the last {@link #WINDOW}, by node id
 * @param keyspaces empty while the node does not know the catalog
 * @param writeQuorum the write concern of this node, for keyspaces that have none
 */
public record Observation(
    String observer,
    SortedMap<String, NodeView> nodes,
    SortedMap<String, List<NodeReport>> recent,
    List<Keyspace> keyspaces,
    Layout layout,
    EngineTypes types,
    QuorumSize writeQuorum) {
  /** Rates and percentiles are taken over this time. */
  public static final Duration WINDOW = Duration.ofSeconds(10);

  public Observation {
    nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    recent = Collections.unmodifiableSortedMap(new TreeMap<>(recent));
    keyspaces = List.copyOf(keyspaces);
  }

  /** Returns the nodes that the observer reaches, itself included. */
  public SortedSet<String> reachable() {
    SortedSet<String> reachable = new TreeSet<>();
    for (NodeView node : nodes.values()) if (node.reachable()) reachable.add(node.id());
    return reachable;
  }

  /** Returns all nodes but those that wait to be added: nothing depends on these. */
  SortedSet<String> members() {
    SortedSet<String> members = new TreeSet<>();
    for (NodeView node : nodes.values())
      if (node.state() != NodeView.State.JOINING && node.state() != NodeView.State.SPARE)
        members.add(node.id());
    return members;
  }

  /** Returns the current reports by node id. */
  public SortedMap<String, NodeReport> reports() {
    SortedMap<String, NodeReport> reports = new TreeMap<>();
    for (NodeView node : nodes.values())
      node.currentReport().ifPresent(report -> reports.put(node.id(), report));
    return reports;
  }

  /** Returns the last report of each node, however old it is. */
  public SortedMap<String, NodeReport> lastReports() {
    SortedMap<String, NodeReport> reports = new TreeMap<>();
    for (NodeView node : nodes.values())
      node.report().ifPresent(report -> reports.put(node.id(), report));
    return reports;
  }

  /** Returns the members without a current and complete report. */
  public SortedSet<String> missing() {
    SortedSet<String> missing = new TreeSet<>();
    for (NodeView node : nodes.values())
      if (node.currentReport().filter(NodeReport::coversAllTrouble).isEmpty())
        missing.add(node.id());
    missing.retainAll(members());
    return missing;
  }

  /** Returns the repairs that are due or under way. */
  public List<RepairReport> repairs() {
    // For a moment, a former leader may report the same repair.
    SortedMap<String, RepairReport> byNode = new TreeMap<>();
    for (NodeReport report : reports().values())
      report
          .host()
          .repairs()
          .orElse(List.of())
          .forEach(repair -> byNode.put(repair.node(), repair));
    return List.copyOf(byNode.values());
  }

  /** Returns the conflicts of all nodes together, by keyspace and operation. */
  public List<ConflictReport> conflicts() {
    SortedMap<String, ConflictReport> combined = new TreeMap<>();
    for (NodeReport report : reports().values())
      for (ConflictReport each : report.conflicts())
        combined.merge(each.keyspace() + " " + each.operation(), each, ConflictReport::with);
    return List.copyOf(combined.values());
  }

  /** Returns the recent latencies of some operations at all nodes together. */
  public Latencies latencies(Predicate<Traffic.Series> wanted) {
    return Latencies.sum(
        recent.values().stream()
            .flatMap(List::stream)
            .flatMap(report -> report.traffic().operations().stream())
            .filter(wanted)
            .map(Traffic.Series::latencies)
            .toList());
  }
}
