package folkmoot.protocol.monitor;

import folkmoot.protocol.client.Role;
import folkmoot.protocol.monitor.RunbookStep.Remedy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;

/** Makes the steps of runbooks from the reports that a node has. */
final class Diagnosis {
  private static final int SLOW_FSYNC_MILLIS = 50;
  private static final int LARGE_VALUE_BYTES = 256 << 10;
  private static final int EVENTS_SHOWN = 5;

  private final Assessment assessment;
  private final Observation seen;

  Diagnosis(Assessment assessment) {
    this.assessment = assessment;
    this.seen = assessment.seen();
  }

  RunbookStep lag() {
    return ofAlert(
        "lag",
        AlertType.REPLICATION_LAG,
        "The replica catches up by itself once the cause is gone. The next steps look for the cause.");
  }

  RunbookStep bandwidth() {
    return ofAlert(
        "bandwidth",
        AlertType.SLOW_LINK,
        "The node falls behind until less is written than its link carries. Give the link more"
            + " bandwidth, or keep the busy keyspaces on other nodes.");
  }

  RunbookStep faults() {
    SortedSet<String> faults = new TreeSet<>();
    for (NodeReport report : seen.reports().values())
      report.links().faults().forEach(fault -> faults.add(fault.text()));
    if (faults.isEmpty()) return clear("faults", "No injected fault is in force.");
    return RunbookStep.found(
        "faults",
        "Injected faults are in force: " + Phrases.list(faults) + ".",
        new Remedy(
            "End all faults, at a node on each side of a partition.",
            Optional.of("DELETE"),
            Optional.of("/v1/faults"),
            Optional.of("moot heal")));
  }

  RunbookStep links() {
    SortedSet<String> silent = seen.members();
    silent.remove(seen.observer());
    seen.reports().values().forEach(report -> silent.removeAll(report.links().hears()));
    List<String> broken = new ArrayList<>();
    if (!silent.isEmpty()) broken.add("no node on this side hears " + Phrases.list(silent));
    seen.reports()
        .forEach((node, report) -> {
          for (String other : seen.members()) {
            if (other.equals(node)
                || silent.contains(other)
                || report.links().reaches().contains(other)) continue;
            broken.add(
                report.links().hears().contains(other)
                    ? other + " does not hear " + node
                    : node + " does not hear " + other);
          }
        });
    if (broken.isEmpty()) return clear("links", "Heartbeats go both ways between all nodes.");
    boolean isFull =
        seen.reports().values().stream()
            .anyMatch(
                report -> report.links().slow().filter(peers -> !peers.isEmpty()).isPresent());
    String network =
        isFull
            ? "A link is full, so heartbeats may wait behind data. See the alert `slow_link`."
            : "Check the network and the firewall between the remoting ports.";
    return RunbookStep.found(
        "links",
        "Links are broken: " + Phrases.list(new LinkedHashSet<>(broken)) + ".",
        silent.isEmpty()
            ? Remedy.advice(network)
            : Remedy.command(
                network
                    + " If a process has ended, start it again. If its machine is lost, run `moot node replace` or `moot node remove`.",
                "moot status"));
  }

  RunbookStep votes() {
    List<String> without =
        ofReplicas((node, replica) ->
            replica.votes() || !seen.layout().isSteady(replica.group(), node)
                ? List.of()
                : List.of(node + " in " + replica.group() + " (" + replica.role().label() + ")"));
    if (without.isEmpty()) return clear("votes", "No replica is damaged or on a new disk.");
    return RunbookStep.found(
        "votes",
        "These replicas do not count for a quorum: " + Phrases.list(without) + ".",
        Remedy.advice(
            "A recovering replica repairs itself. After the loss of a disk, run `moot node replace`."));
  }

  RunbookStep members() {
    List<String> lost = seen.layout().lostGroups();
    if (!lost.isEmpty())
      return RunbookStep.found(
          "members",
          Phrases.cannotMove(lost),
          Remedy.advice(
              "If nodes are missing, run `moot node add`. If a majority of the copies is lost, see what `moot recover --preview` proposes."));
    SortedSet<String> awaited = new TreeSet<>();
    seen.layout().moves().forEach(move -> awaited.addAll(move.add()));
    awaited.removeAll(seen.reachable());
    if (!awaited.isEmpty())
      return RunbookStep.found(
          "members",
          "Moves wait for " + Phrases.list(awaited) + ".",
          Remedy.advice("Start the node again, or give it up with `moot node remove`."));
    SortedSet<String> joining = seen.reachable();
    joining.removeIf(id -> seen.nodes().get(id).state() != NodeView.State.JOINING);
    if (!joining.isEmpty())
      return RunbookStep.found(
          "members",
          "These nodes wait to be added: " + Phrases.list(joining) + ".",
          Remedy.command("Add them, or stop them.", "moot node add " + joining.first()));
    int moves = seen.layout().moves().size();
    return clear("members", moves == 0 ? "No group has to move." : Phrases.yetToMove(moves));
  }

  RunbookStep repairs() {
    return ofAlert(
        "repairs",
        AlertType.REPAIR_BLOCKED,
        "The repair goes on by itself once the cause is gone. To give the disk up anyway, run `moot node replace` or `moot node remove`.");
  }

  RunbookStep diskSpace() {
    return ofAlert(
        "disk space", AlertType.DISK_LOW, "Free some space. The node then continues by itself.");
  }

  RunbookStep hangingDisks() {
    return ofAlert(
        "hanging disks",
        AlertType.DISK_HANGS,
        "Look at the kernel log of that machine and at its storage. The other nodes serve meanwhile, and the node goes on by itself when its disk answers. If it does not, stop the node and replace the disk.");
  }

  RunbookStep slowNodes() {
    return ofAlert(
        "slow nodes",
        AlertType.SLOW_NODE,
        "Take other load off that machine, replace its disk, or raise its CPU quota. The node leaves its leaderships to the others, and takes its share again once it has kept up for a while.");
  }

  RunbookStep stalledMoves() {
    return ofAlert(
        "stalled moves",
        AlertType.MOVE_STALLED,
        "The other steps name a node that is down, a full or slow disk, or a full link. If the new copy cannot keep up with the writes, write less for a while, or change the members of the keyspace again.");
  }

  RunbookStep protection() {
    return ofAlert(
        "protection",
        AlertType.LESS_GUARDED,
        "Restart that node with the ACCESS_FILE of the others, and let it listen only where they do. Until then, whoever reaches it can use all data.");
  }

  RunbookStep archive() {
    String advice =
        "Check that all nodes have the same ARCHIVE, and can write there. The archive catches up by itself once the cause is gone. Until then, run `moot backup`.";
    return Measurements.archiveProblem(seen, false)
        .map(text -> RunbookStep.found("archive", text, Remedy.advice(advice)))
        .orElseGet(() -> ofAlert("archive", AlertType.ARCHIVE_LAG, advice));
  }

  RunbookStep crdtMemory() {
    return ofAlert(
        "crdt memory",
        AlertType.CRDT_MEMORY,
        "Drop a CRDT keyspace, or restart the nodes one by one with a larger heap. The smallest budget of all nodes counts.");
  }

  RunbookStep diskSpeed() {
    Measurement slowest =
        Measurements.slowest(seen, "disk syncs", report -> List.of(report.host().fsync()));
    if (slowest.value() <= SLOW_FSYNC_MILLIS) return clear("disk speed", slowest.text());
    return RunbookStep.found(
        "disk speed",
        slowest.text(),
        Remedy.advice(
            "Take other load off that machine, replace its disk, or raise its CPU quota. A restart of the node moves its leaderships to other nodes."));
  }

  RunbookStep transfers() {
    List<String> waiting =
        ofReplicas((node, replica) ->
            replica.peers().stream()
                .filter(ReplicaReport.Peer::snapshot)
                .map(peer -> peer.node() + " in " + replica.group())
                .toList());
    if (!waiting.isEmpty())
      return RunbookStep.found(
          "transfers",
          "These replicas wait for a snapshot: " + Phrases.list(waiting) + ".",
          Remedy.advice("Wait: folkmoot_snapshot_fetched_bytes_total shows the progress."));
    int largest =
        seen.recent().values().stream()
            .flatMap(List::stream)
            .mapToInt(report -> report.traffic().largestValueBytes())
            .max()
            .orElse(0);
    if (largest <= LARGE_VALUE_BYTES)
      return clear("transfers", "No snapshot and no large value is under way.");
    return RunbookStep.found(
        "transfers",
        "Clients write values of up to " + (largest >> 10) + " KiB.",
        Remedy.advice(
            "A large value delays the entries behind it. Split it, or give it a keyspace of its own."));
  }

  RunbookStep latency() {
    AlertType worst =
        Collections.max(
            List.of(AlertType.SLOW_WRITES, AlertType.SLOW_READS, AlertType.SLOW_CONSENSUS),
            Comparator.comparingDouble(type -> alert(type).value() / alert(type).threshold()));
    return ofAlert(
        "latency",
        worst,
        "If links and disks are well, check process_cpu_usage and folkmoot_gateway_in_flight for overload.");
  }

  RunbookStep staleReads() {
    return ofAlert(
        "stale reads",
        AlertType.STALE_READS,
        "Read at session, bounded_staleness or strong where old data does harm.");
  }

  RunbookStep leaders() {
    RunbookStep step =
        ofAlert(
            "leaders",
            AlertType.SPLIT_BRAIN,
            assessment.alerts().twoLeaders().isPresent()
                ? "Stop both nodes and keep their data folders. One node may run twice, or from a copy of its folder."
                : "There is nothing to choose: only the leader of the later term can commit. Restart the other one if it stays.");
    List<String> claims =
        ofReplicas((node, replica) ->
            replica.role() == Role.LEADER
                ? List.of(node + " leads " + replica.group() + " in term " + replica.term())
                : List.of());
    return step.state() == RunbookStep.State.FOUND
        ? step
        : clear(
            "leaders", claims.isEmpty() ? "No node claims to lead." : Phrases.list(claims) + ".");
  }

  RunbookStep rejections() {
    boolean isKnown = assessment.alerts().state(AlertType.MINORITY) != Alert.State.UNKNOWN;
    return Headline.rejection(seen, assessment.keyspaces())
        .map(text ->
            RunbookStep.found(
                "rejections",
                text,
                Remedy.advice(
                    "Send requests to the majority. Its log is the valid one, and this node takes it over when the links work again.")))
        .orElseGet(() ->
            RunbookStep.nothingFound(
                "rejections",
                isKnown,
                isKnown
                    ? seen.observer() + " serves all keyspaces."
                    : alert(AlertType.MINORITY).text()));
  }

  RunbookStep lostWrites() {
    RunbookStep step =
        ofAlert(
            "lost writes",
            AlertType.WRITE_LOST,
            "Repeat the writes from before the failover. Use w=majority for writes that must not be lost.");
    return step.state() == RunbookStep.State.FOUND
        ? step
        : clear(
            "lost writes",
            total(Checks::provisionalWrites)
                + " writes were acknowledged below a majority, and none is known to be lost.");
  }

  RunbookStep order() {
    RunbookStep step =
        ofAlert(
            "order",
            AlertType.ORDER_VIOLATION,
            "Keep the logs and data folders of all nodes. Unless a node was started from an older copy of its folder, this is a bug: report it.");
    return step.state() == RunbookStep.State.FOUND
        ? step
        : clear("order", total(Checks::strongAnswers) + " strong answers were in real-time order.");
  }

  RunbookStep damage() {
    return ofAlert(
        "damage",
        AlertType.COPY_DIFFERS,
        "Make a backup, check the disk and the memory of the machine, and run `moot verify`. Remove a replaced state when you have examined it.");
  }

  RunbookStep history() {
    List<String> lines =
        assessment.events().stream()
            .filter(event ->
                event.kind() == ClusterEvent.Kind.FAULT || event.kind() == ClusterEvent.Kind.NODE)
            .map(event ->
                Math.max(0, assessment.timeMs() - event.timeMs()) / 1000
                    + " s ago: "
                    + event.text())
            .toList();
    return RunbookStep.nothingFound(
        "history",
        true,
        lines.isEmpty()
            ? "This node has seen no fault and no restart."
            : String.join(
                " ", lines.subList(Math.max(0, lines.size() - EVENTS_SHOWN), lines.size())));
  }

  RunbookStep conflicts() {
    String advice =
        seen.conflicts().stream()
            .filter(each -> each.percent() == alert(AlertType.CONFLICTS).value())
            .findFirst()
            .map(worst ->
                "Most are on "
                    + Phrases.list(
                        worst.worstKeys().stream().map(key -> "\"" + key.key() + "\"").toList())
                    + "; "
                    + worst.advice()
                    + ".")
            .orElse("");
    return ofAlert("conflicts", AlertType.CONFLICTS, advice);
  }

  RunbookStep hotKeys() {
    return ofAlert(
        "hot keys",
        AlertType.HOT_KEY,
        "Spread the value over several keys, or use a crdt keyspace. If one client causes it, set folkmoot.gateway.client-rate.");
  }

  RunbookStep stuckHolds() {
    return ofAlert(
        "held keys",
        AlertType.HOLD_STUCK,
        "Another partition of that keyspace has no majority, or a disk is full. Bring its nodes back, and the keys are freed.");
  }

  RunbookStep stuckSagas() {
    return ofAlert(
        "stuck sagas",
        AlertType.SAGA_STUCK,
        "Read their errors with moot saga list --state stuck. Repair the cause, then use moot saga resolve.");
  }

  RunbookStep stuckEntityHosts() {
    return ofAlert(
        "stuck handlers",
        AlertType.ENTITY_HOST_STUCK,
        "Find the loop or the wait in a thread dump, correct the handler, and restart the node.");
  }

  RunbookStep parkedCommands() {
    return ofAlert(
        "parked commands",
        AlertType.ENTITY_PARKED,
        "Read their errors with moot entity parked. Correct the handler or the state, then retry or delete them. Declare a harmless reason of rejections with expect().");
  }

  RunbookStep droppedCommands() {
    return ofAlert(
        "dropped commands",
        AlertType.ENTITY_DROPPED,
        "The log of the host names each entity: make up for what it has missed. Declare a harmless reason with expect().");
  }

  RunbookStep clocks() {
    return ofAlert(
        "clocks",
        AlertType.CLOCK_SKEW,
        "Set the clock of that machine, and let NTP keep it. The node takes its share of the work again by itself.");
  }

  RunbookStep waitingCommands() {
    return ofAlert(
        "waiting commands",
        AlertType.ENTITY_WAITING,
        "See with moot entity types whether a node has the newest version of the type, and start one that has. End a pin that no node can serve with moot entity unpin. For calls, moot entity calls shows what they wait for.");
  }

  RunbookStep failedIndexes() {
    return ofAlert(
        "indexes",
        AlertType.ENTITY_INDEX_FAILED,
        "Correct the function of the index, or the state of that entity. The index is then finished. If the function has changed, raise the version of the type.");
  }

  RunbookStep pausedEntities() {
    return ofAlert(
        "pauses",
        AlertType.ENTITY_PAUSED,
        "Run moot entity resume, unless the keyspace is a copy whose original still runs.");
  }

  RunbookStep laggingConsumers() {
    return ofAlert(
        "consumers of events",
        AlertType.ENTITY_FEED_LAG,
        "See the lags with moot entity consumers. Start or repair the consumer, or delete it if nobody needs it. Its log names an event that keeps failing, which --skip with --event passes over.");
  }

  RunbookStep failingActivities() {
    return ofAlert(
        "failing activities",
        AlertType.ACTIVITY_FAILING,
        "See the errors with moot entity calls. Mend what the worker calls, or end the attempts with moot workflow resolve or moot entity calls --delete.");
  }

  RunbookStep stuckRuns() {
    return ofAlert(
        "stuck runs",
        AlertType.WORKFLOW_STUCK,
        "Find them with moot workflow list --phase stuck, and the cause with moot workflow show. Deploy mended code, or the earlier code.");
  }

  RunbookStep stuckActivities() {
    return ofAlert(
        "stuck activities",
        AlertType.ACTIVITY_STUCK,
        "Find the wait in a thread dump, give it a timeout, and restart the node.");
  }

  private Alert alert(AlertType type) {
    return assessment.alerts().get(type);
  }

  /** A runbook does not wait for an alert to fire: it goes by the present value. */
  private RunbookStep ofAlert(String step, AlertType type, String advice) {
    Alert alert = alert(type);
    if (alert.value() > alert.threshold() || alert.state() == Alert.State.FIRING)
      return RunbookStep.found(step, alert.text(), Remedy.advice(advice));
    return alert.state() == Alert.State.UNKNOWN
        ? RunbookStep.nothingFound(step, false, alert.text())
        : clear(step, alert.text());
  }

  private RunbookStep clear(String step, String text) {
    SortedSet<String> missing = seen.missing();
    return RunbookStep.nothingFound(
        step,
        missing.isEmpty(),
        missing.isEmpty() ? text : text + " This leaves out " + Phrases.list(missing) + ".");
  }

  private long total(ToLongFunction<Checks> count) {
    return seen.reports().values().stream().map(NodeReport::checks).mapToLong(count).sum();
  }

  private List<String> ofReplicas(BiFunction<String, ReplicaReport, List<String>> describe) {
    List<String> all = new ArrayList<>();
    seen.reports()
        .forEach((node, report) ->
            report
                .groups()
                .replicas()
                .values()
                .forEach(replica -> all.addAll(describe.apply(node, replica))));
    return all;
  }
}
