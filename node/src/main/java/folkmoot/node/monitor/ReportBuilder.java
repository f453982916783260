package folkmoot.node.monitor;

import folkmoot.gateway.GatewaySample;
import folkmoot.node.health.NodeHealth;
import folkmoot.protocol.backup.ArchiveStatus;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.DiskRoom;
import folkmoot.protocol.client.FaultReply;
import folkmoot.protocol.monitor.ConflictReport;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.monitor.Latencies;
import folkmoot.protocol.monitor.MoveView;
import folkmoot.protocol.monitor.NodeReport;
import folkmoot.protocol.monitor.ReplicaReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Puts the answers of the engines, the gateway and the fault injector together into the next report
 * of this node.
 */
final class ReportBuilder {
  private final Monitor.Dependencies node;
  private final NodeTable nodes;
  private final ProvisionalWrites provisional = new ProvisionalWrites();
  private final long startedNanos;
  private final SortedSet<String> awaitedGroups = new TreeSet<>();
  private final SortedMap<String, ReplicaReport> replicas = new TreeMap<>();
  private final SortedMap<String, EngineReport.Moving> moving = new TreeMap<>();
  private final List<Latencies> commits = new ArrayList<>();

  /**
   * No report waits for conflicts. So those of the last round stand in for the ones that come late.
   */
  private SortedMap<String, ConflictReport> earlierConflicts = new TreeMap<>();

  private SortedMap<String, ConflictReport> conflicts = new TreeMap<>();
  private Optional<DiskRoom> disk = Optional.empty();
  private Optional<Integer> crdtPercent = Optional.empty();
  private Optional<GatewaySample> sample = Optional.empty();
  private Optional<List<FaultReply.Active>> faults = Optional.empty();
  private NodeReport.Health reportedHealth = NodeReport.Health.WELL;
  private int silentReplicas;
  private long sequence;

  ReportBuilder(Monitor.Dependencies node, NodeTable nodes) {
    this.node = node;
    this.nodes = nodes;
    this.startedNanos = node.clock().nanos();
    this.sequence = node.incarnation() << 32;
  }

  void begin() {
    replicas.clear();
    moving.clear();
    silentReplicas = 0;
    earlierConflicts = conflicts;
    conflicts = new TreeMap<>();
    sample = Optional.empty();
    faults = node.faults().isPresent() ? Optional.empty() : Optional.of(List.of());
    if (node.keyspaces().isKnown()) awaitedGroups.add(Keyspace.SYSTEM);
    for (Keyspace keyspace : node.keyspaces().all())
      for (Keyspace.Group group : keyspace.groups())
        if (group.isAt(node.self().nodeId())) await(group);
  }

  /**
   * A report names each of its groups that moves, so that its readers know when it is out of date.
   */
  private void await(Keyspace.Group group) {
    awaitedGroups.add(group.id());
    if (group.move().isPresent()) moving.put(group.id(), MoveView.withoutProgress(group.id()));
  }

  void add(EngineReport report) {
    switch (report) {
      case ReplicaReport replica -> {
        if (awaitedGroups.remove(replica.group())) replicas.put(replica.group(), replica);
      }
      case ConflictReport conflict -> conflicts.put(conflict.keyspace(), conflict);
      case EngineReport.Moving move -> moving.put(move.group(), move);
      case EngineReport.Commits timed -> commits.add(timed.latencies());
      case EngineReport.DiskSpace space -> disk = Optional.of(space.room());
      case EngineReport.CrdtUsage usage -> crdtPercent = Optional.of(usage.percent());
    }
  }

  void add(GatewaySample taken) {
    sample = Optional.of(taken);
    provisional.add(taken.provisional());
  }

  void add(FaultReply.Shown shown) {
    faults = Optional.of(shown.faults());
  }

  void giveUpOnReplicas() {
    silentReplicas = awaitedGroups.size();
    awaitedGroups.clear();
  }

  boolean isComplete() {
    return awaitedGroups.isEmpty() && sample.isPresent() && faults.isPresent();
  }

  NodeReport build(long nextInMillis, boolean isWatched) {
    long now = node.clock().nanos();
    GatewaySample taken = sample.orElseThrow();
    reportedHealth = health();
    NodeReport.Host host =
        new NodeReport.Host(
            (now - startedNanos) / 1_000_000,
            disk,
            node.syncTimes().get(),
            Latencies.sum(commits),
            Optional.of(node.stuckSagas().getAsInt()),
            crdtPercent,
            Optional.of(node.entities().get()),
            Optional.of(node.repairs().get()),
            Optional.of(node.protection()),
            Optional.of(node.keyspaces().diskOf(node.self().nodeId()).waiting()),
            node.archive().get().map(ReportBuilder::archive),
            Optional.of(reportedHealth),
            Optional.of(receivedBytes()),
            Optional.of(node.incidents().recent()));
    commits.clear();
    return new NodeReport(
        ++sequence,
        nextInMillis,
        isWatched,
        host,
        links(),
        NodeReport.Groups.of(replicas, silentReplicas, moving.values()),
        taken.traffic(),
        conflicts(taken),
        taken
            .checks()
            .withLostWrite(provisional.latestLoss(group -> nodes.replicas(heirOrSame(group)), now))
            .withDamage(node.damage().get()),
        taken.acknowledged());
  }

  boolean hasHealthChanged() {
    return !health().equals(reportedHealth);
  }

  private NodeReport.Health health() {
    NodeHealth health = node.health();
    // Without a late call, a state waits for a thread or for the heap, and the disk is not to
    // blame.
    List<String> stalled = health.wasLate() ? List.copyOf(health.stalledGroups()) : List.of();
    return new NodeReport.Health(
        health.slowBecause(), health.hangingCall(), stalled, health.clockSkew());
  }

  private SortedMap<String, Long> receivedBytes() {
    SortedMap<String, Long> bytes = new TreeMap<>();
    moving.keySet().stream()
        .limit(NodeReport.MAX_GROUPS)
        .forEach(group -> bytes.put(group, node.receivedBytes().applyAsLong(group)));
    return bytes;
  }

  private static NodeReport.Archive archive(ArchiveStatus status) {
    return new NodeReport.Archive(
        status.latest().map(Instant::toEpochMilli), status.problem(), status.isLate());
  }

  private NodeReport.Links links() {
    List<NodeReport.InjectedFault> inForce = new ArrayList<>();
    for (FaultReply.Active active : faults.orElseThrow())
      inForce.add(
          new NodeReport.InjectedFault(
              active.fault().id(), active.fault().inWords(), active.remainingMillis()));
    return new NodeReport.Links(
        nodes.heardPeers(), nodes.reachedPeers(), inForce, Optional.of(nodes.slowPeers()));
  }

  private List<ConflictReport> conflicts(GatewaySample taken) {
    earlierConflicts.putAll(conflicts);
    List<ConflictReport> all = new ArrayList<>(taken.conflicts());
    all.addAll(earlierConflicts.values());
    all.removeIf(each -> node.keyspaces().find(each.keyspace()).isEmpty());
    return all;
  }

  /** A child has the terms of its parent, so it knows what became of the writes there. */
  private String heirOrSame(String group) {
    return node.keyspaces().catalog().flatMap(catalog -> catalog.heirOf(group)).orElse(group);
  }
}
