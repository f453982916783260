package folkmoot.protocol.monitor;

import folkmoot.protocol.monitor.Availability.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;

/** Measures the value of each alert in an observation. */
final class Measurements {
  /** A share of conflicts says little about fewer writes in a minute. */
  private static final int MIN_WRITES = 100;

  private static final int CRDT_PERCENT = 80;

  private final Observation seen;
  private final List<Availability> keyspaces;
  private final SortedMap<String, NodeReport> reports;
  private final SortedSet<String> missing;
  private final MoveProgress moves;

  Measurements(Observation seen, List<Availability> keyspaces, MoveProgress moves) {
    this.moves = moves;
    this.seen = seen;
    this.keyspaces = new ArrayList<>(keyspaces);
    AvailabilityRule.ofCatalog(seen).ifPresent(this.keyspaces::add);
    this.reports = seen.reports();
    this.missing = seen.missing();
  }

  Measurement of(AlertType type) {
    return switch (type) {
      case ORDER_VIOLATION ->
          Measurement.of(
              finding(seen.lastReports(), Checks::firstViolation),
              "All strong answers were in real-time order.");
      case SPLIT_BRAIN ->
          Measurement.of(SplitBrainRule.differentTerms(seen), "No group has two leaders.");
      case WRITE_LOST ->
          Measurement.of(
              finding(seen.lastReports(), Checks::lostWrite),
              "No acknowledged write is known to be lost.");
      case COPY_DIFFERS ->
          Measurement.of(
              finding(seen.lastReports(), Checks::damage),
              "No copy is known to differ or to be damaged.");
      case MINORITY ->
          keyspacesWith(
              Problem.NO_QUORUM,
              seen.observer() + " reaches too few copies of ",
              "Every keyspace has a quorum.");
      case NO_LEADER ->
          keyspacesWith(
              Problem.NO_LEADER,
              seen.observer() + " reaches no leader of ",
              "No quorum is without a leader.");
      case NO_REDUNDANCY ->
          keyspacesWith(
              Problem.NO_REDUNDANCY,
              "The next failure stops ",
              "No keyspace is served by its last quorum.");
      case REPAIR_BLOCKED -> blockedRepairs();
      case ARCHIVE_LAG ->
          Measurement.of(archiveProblem(seen, true), "No node has an archive that lags.");
      case DISK_HANGS ->
          counted(SickNodes.hanging(reports), "The disk hangs at ", "No disk hangs.");
      case SLOW_NODE ->
          counted(SickNodes.slow(reports), "These nodes are slow: ", "No node is slow.");
      case MOVE_STALLED ->
          counted(
              moves.stalled(),
              "These moves have made no progress for a minute: ",
              "No move has stalled.");
      case DISK_LOW -> disks();
      case CLOCK_SKEW ->
          counted(
              SickNodes.wrongClocks(reports), "Clocks differ: ", "No clock is known to be wrong.");
      case ENTITY_DROPPED ->
          incidents(
              type,
              "Messages, timers or answers of entities were dropped: ",
              "No entity has dropped anything in the last ten minutes.");
      case LESS_GUARDED -> lessGuarded();
      case CRDT_MEMORY -> crdtMemory();
      case REPLICATION_LAG -> lag();
      case CONFLICTS -> conflicts();
      case STALE_READS -> staleReads();
      case SLOW_READS -> slowest(seen, "reads", report -> operations(report, false));
      case SLOW_WRITES -> slowest(seen, "writes", report -> operations(report, true));
      case SLOW_CONSENSUS -> slowest(seen, "commits", report -> List.of(report.host().consensus()));
      case HOLD_STUCK -> oldestHold();
      case SAGA_STUCK -> stuckSagas();
      case ENTITY_HOST_STUCK -> stuckEntityHosts();
      case ENTITY_PARKED -> parkedCommands();
      case ENTITY_WAITING ->
          ofEntities(
              NodeReport.Entities::waitingTypes,
              "No message, timer or unsent call of an entity has waited for long.",
              "Commands cannot run, or messages, timers or unsent calls have waited for more than 15 s, for these types of entities: ");
      case ENTITY_INDEX_FAILED ->
          ofEntities(
              NodeReport.Entities::unindexed,
              "No index of entities has failed.",
              "An index cannot be finished: ");
      case ENTITY_PAUSED ->
          ofEntities(
              entities -> entities.paused().map(Measurements::texts),
              "No keyspace of entities is paused.",
              "Timers, messages and calls are paused in: ");
      case ENTITY_FEED_LAG ->
          ofEntities(
              entities -> entities.laggingConsumers().map(Measurements::texts),
              "No consumer of events is stalled, or keeps old events from being deleted.",
              "These consumers of events are behind: ");
      case ACTIVITY_STUCK ->
          ofEntities(
              NodeReport.Entities::stuckActivities,
              "No thread of an activity is stuck.",
              "Threads of these activities were interrupted, and do not end: ");
      case ACTIVITY_FAILING ->
          ofEntities(
              entities -> entities.failingActivities().map(Measurements::texts),
              "No activity has been failing for five minutes.",
              "These activities have been failing for five minutes: ");
      case WORKFLOW_STUCK ->
          ofEntities(
              entities -> entities.stuckRuns().map(Measurements::texts),
              "No run of a workflow is stuck.",
              "These runs of workflows are stuck: ");
      case HOT_KEY -> hotKey();
      case SLOW_LINK -> slowLinks();
    };
  }

  /** Says which data an alert lacks, if it lacks any. */
  Optional<String> gap(AlertType type) {
    if (keyspaces.isEmpty()) return Optional.of("The keyspaces are not known yet.");
    boolean isLocal =
        type == AlertType.MINORITY
            || type == AlertType.NO_LEADER
            || type == AlertType.NO_REDUNDANCY;
    if (!isLocal)
      return missing.isEmpty()
          ? Optional.empty()
          : Optional.of("Reports are missing from " + Phrases.list(missing) + ".");
    List<String> unknown =
        Availability.names(
            keyspaces,
            each ->
                each.writes() == Availability.State.UNKNOWN
                    || each.problems().contains(Problem.NO_QUORUM));
    return unknown.isEmpty()
        ? Optional.empty()
        : Optional.of("Too little is known of " + Phrases.list(unknown) + ".");
  }

  private static Optional<String> finding(
      SortedMap<String, NodeReport> reports, Function<Checks, Optional<String>> kind) {
    for (Map.Entry<String, NodeReport> node : reports.entrySet()) {
      Optional<String> found = kind.apply(node.getValue().checks());
      if (found.isPresent()) return Optional.of(node.getKey() + " reports: " + found.get());
    }
    return Optional.empty();
  }

  private Measurement keyspacesWith(Problem problem, String beginning, String otherwise) {
    return counted(
        Availability.names(keyspaces, each -> each.problems().contains(problem)),
        beginning,
        otherwise);
  }

  /** A disk does not get space because its node falls silent, so the last report counts. */
  private Measurement disks() {
    SortedMap<String, NodeReport> last = seen.lastReports();
    List<String> low = new ArrayList<>(last.keySet());
    low.removeIf(node -> !last.get(node).host().isFull());
    if (!low.isEmpty()) return counted(low, "Free disk space is below the reserve at ", "");
    List<String> small = new ArrayList<>(reports.keySet());
    small.removeIf(
        node -> reports.get(node).host().waitingForRoom().map(SortedSet::isEmpty).orElse(true));
    return counted(
        small,
        "Copies wait for more disk space than is free at ",
        "All disks have more free space than the reserve.");
  }

  /** It counts nodes, so the alert resolves as soon as all are below the mark again. */
  private Measurement crdtMemory() {
    List<String> high = new ArrayList<>();
    reports.forEach((node, report) -> {
      int percent = report.host().crdtPercent().orElse(0);
      if (percent >= CRDT_PERCENT) high.add(node + " (" + percent + " %)");
    });
    return counted(
        high,
        "CRDT values cannot grow beyond their memory budget, and take most or all of it at ",
        "CRDT values take less than " + CRDT_PERCENT + " % of their memory budget.");
  }

  private Measurement blockedRepairs() {
    List<String> blocked =
        seen.repairs().stream()
            .filter(repair -> repair.phase().equals(RepairReport.BLOCKED))
            .map(RepairReport::text)
            .toList();
    return new Measurement(
        blocked.size(), blocked.isEmpty() ? "No repair is blocked." : String.join(" ", blocked));
  }

  /** Every node serves all data, so spares and nodes that wait to be added count, too. */
  private Measurement lessGuarded() {
    SortedMap<String, NodeReport.Protection> all = new TreeMap<>();
    reports.forEach(
        (node, report) -> report.host().protection().ifPresent(told -> all.put(node, told)));
    boolean anyHasTokens = all.values().stream().anyMatch(NodeReport.Protection::tokens);
    boolean anyIsSecure = all.values().stream().anyMatch(each -> !each.insecure());
    List<String> weaker = new ArrayList<>();
    all.forEach((node, own) -> {
      if (anyHasTokens && !own.tokens()) weaker.add(node + " (it asks for no token)");
      else if (anyIsSecure && own.insecure()) weaker.add(node + " (it is open to a network)");
    });
    return counted(
        weaker,
        "These nodes are less guarded than others: ",
        "No node is known to be less guarded than the others.");
  }

  /** All nodes repeat the cause that the archiver tells them, so one stands for all. */
  static Optional<String> archiveProblem(Observation seen, boolean onlyIfLate) {
    for (Map.Entry<String, NodeReport> node : seen.reports().entrySet()) {
      Optional<NodeReport.Archive> archive = node.getValue().host().archive();
      Optional<String> cause =
          archive.filter(its -> its.late() || !onlyIfLate).flatMap(NodeReport.Archive::problem);
      if (cause.isPresent())
        return Optional.of(node.getKey() + " reports of the archive: " + cause.get() + ".");
    }
    return Optional.empty();
  }

  private Measurement slowLinks() {
    List<String> links = new ArrayList<>();
    reports.forEach((node, report) ->
        report
            .links()
            .slow()
            .ifPresent(peers -> peers.forEach(peer -> links.add("from " + node + " to " + peer))));
    return counted(links, "Messages wait for bandwidth on the way ", "No link is full.");
  }

  private static Measurement counted(List<String> names, String beginning, String otherwise) {
    return new Measurement(
        names.size(), names.isEmpty() ? otherwise : beginning + Phrases.list(names) + ".");
  }

  /** For a moment two nodes may coordinate, and both count the same sagas. */
  private Measurement stuckSagas() {
    int stuck =
        reports.values().stream()
            .mapToInt(report -> report.host().stuckSagas().orElse(0))
            .max()
            .orElse(0);
    if (stuck == 0) return new Measurement(0, "No saga is stuck.");
    return new Measurement(
        stuck,
        stuck
            + (stuck == 1 ? " saga waits" : " sagas wait")
            + " for an operator, because a compensation has failed.");
  }

  private Measurement stuckEntityHosts() {
    List<String> stuck = new ArrayList<>();
    reports.forEach((node, report) ->
        report
            .host()
            .entities()
            .ifPresent(entities ->
                entities.stuckTypes().forEach(type -> stuck.add(type + " at " + node))));
    return new Measurement(
        stuck.size(),
        stuck.isEmpty()
            ? "No type of entities is stuck."
            : "Handlers do not end, so these types no longer run: " + Phrases.list(stuck) + ".");
  }

  /** All copies of a partition may report the same. */
  private Measurement incidents(AlertType type, String some, String none) {
    List<String> found =
        reports.values().stream()
            .flatMap(report -> report.host().incidents().orElse(List.of()).stream())
            .filter(incident -> incident.alert().equals(type.label()))
            .map(NodeReport.Incident::text)
            .distinct()
            .sorted()
            .toList();
    return counted(found, some, none);
  }

  private static List<String> texts(List<NodeReport.Finding> findings) {
    return findings.stream().map(NodeReport.Finding::text).toList();
  }

  private Measurement ofEntities(
      Function<NodeReport.Entities, Optional<List<String>>> findings, String none, String some) {
    List<String> found =
        reports.values().stream()
            .flatMap(report -> report.host().entities().flatMap(findings).stream())
            .flatMap(List::stream)
            .distinct()
            .sorted()
            .toList();
    return new Measurement(found.size(), found.isEmpty() ? none : some + Phrases.list(found) + ".");
  }

  /** All members of a PBFT group count the same commands, so the counts are not added. */
  private Measurement parkedCommands() {
    int parked =
        reports.values().stream()
            .flatMap(report -> report.host().entities().stream())
            .mapToInt(NodeReport.Entities::parked)
            .max()
            .orElse(0);
    return new Measurement(
        parked,
        parked == 0
            ? "No command of an entity is parked."
            : "Messages, timers or activities of entities have failed, and are parked: at least "
                + parked
                + ".");
  }

  private Measurement lag() {
    Measurement worst = new Measurement(0, "No replica is behind.");
    for (NodeReport report : reports.values())
      for (ReplicaReport replica : report.groups().replicas().values())
        for (ReplicaReport.Peer peer : replica.peers()) {
          if (peer.lagMs() <= worst.value()
              || !seen.layout().isSteady(replica.group(), peer.node())) continue;
          worst =
              new Measurement(
                  peer.lagMs(),
                  peer.node()
                      + " is "
                      + peer.lagMs()
                      + " ms behind in "
                      + replica.group()
                      + " and lacks "
                      + peer.behind()
                      + " of its entries.");
        }
    return worst;
  }

  private Measurement oldestHold() {
    Measurement oldest = new Measurement(0, "No transaction holds a key.");
    for (NodeReport report : reports.values())
      for (ReplicaReport replica : report.groups().replicas().values()) {
        long millis = replica.oldestHoldMs().orElse(0L);
        if (millis > oldest.value())
          oldest =
              new Measurement(
                  millis,
                  "A transaction has held keys of " + replica.group() + " for " + millis + " ms.");
      }
    return oldest;
  }

  private Measurement conflicts() {
    Measurement worst =
        new Measurement(0, "No keyspace has conflicts among 100 or more writes a minute.");
    for (ConflictReport each : seen.conflicts()) {
      if (each.writes() < MIN_WRITES || each.percent() <= worst.value()) continue;
      worst =
          new Measurement(
              each.percent(),
              each.conflicts()
                  + " of "
                  + each.writes()
                  + " writes to "
                  + each.keyspace()
                  + " conflicted in the last minute.");
    }
    return worst;
  }

  private Measurement staleReads() {
    long compared = 0;
    long stale = 0;
    for (List<NodeReport> ofNode : seen.recent().values())
      for (NodeReport report : ofNode)
        for (Traffic.Series series : report.traffic().operations()) {
          compared += series.compared();
          stale += series.stale();
        }
    if (compared == 0) return new Measurement(0, "There were no weak reads lately.");
    return new Measurement(
        100.0 * stale / compared,
        stale + " of " + compared + " weak reads came from an older state than another answer.");
  }

  private static List<Latencies> operations(NodeReport report, boolean write) {
    List<Latencies> all = new ArrayList<>();
    for (Traffic.Series series : report.traffic().operations())
      if (series.write() == write) all.add(series.latencies());
    return all;
  }

  /** Finds the node with the highest 99th percentile in its recent reports. */
  static Measurement slowest(
      Observation seen, String what, Function<NodeReport, List<Latencies>> latencies) {
    Measurement worst = new Measurement(0, "There were no " + what + " lately.");
    for (Map.Entry<String, List<NodeReport>> node : seen.recent().entrySet()) {
      List<Latencies> parts = new ArrayList<>();
      for (NodeReport report : node.getValue()) parts.addAll(latencies.apply(report));
      double millis = Latencies.sum(parts).percentileMillis(99);
      if (millis > worst.value())
        worst =
            new Measurement(
                millis,
                "The 99th percentile of "
                    + what
                    + " is "
                    + Phrases.number(millis)
                    + " ms at "
                    + node.getKey()
                    + ".");
    }
    return worst;
  }

  private Measurement hotKey() {
    SortedMap<String, Double> rates = new TreeMap<>();
    for (List<NodeReport> ofNode : seen.recent().values()) {
      long millis = 0;
      for (NodeReport report : ofNode) millis += report.traffic().intervalMs();
      for (NodeReport report : ofNode)
        for (Traffic.HotKey hot : report.traffic().hotKeys())
          rates.merge(
              "\"" + hot.key() + "\" of " + hot.keyspace(),
              1000.0 * hot.writes() / Math.max(1000, millis),
              Double::sum);
    }
    if (rates.isEmpty()) return new Measurement(0, "No key was written often lately.");
    Map.Entry<String, Double> hottest =
        Collections.max(rates.entrySet(), Map.Entry.comparingByValue());
    return new Measurement(
        hottest.getValue(),
        "The key "
            + hottest.getKey()
            + " gets "
            + Phrases.number(hottest.getValue())
            + " writes per second.");
  }
}
