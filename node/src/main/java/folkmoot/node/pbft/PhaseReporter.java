package folkmoot.node.pbft;

import folkmoot.protocol.client.Role;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.monitor.LagClock;
import folkmoot.protocol.monitor.Latencies;
import folkmoot.protocol.monitor.ReplicaReport;
import folkmoot.protocol.monitor.ReplicaReport.Stage;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Tells the monitor how far a replica has come in each phase, and how far the others say they are.
 */
final class PhaseReporter {
  private final ReplicaParts parts;
  private final BatchExecutor executor;
  private final PeerStatuses peers;
  private final LostLog lostLog;
  private final Handover handover;
  private final LagClock lagClock = new LagClock();

  PhaseReporter(
      ReplicaParts parts,
      BatchExecutor executor,
      PeerStatuses peers,
      LostLog lostLog,
      Handover handover) {
    this.handover = handover;
    this.parts = parts;
    this.executor = executor;
    this.peers = peers;
    this.lostLog = lostLog;
  }

  void report(ActorRef<EngineReport> monitor) {
    Latencies latencies = parts.observer().takeLatencies();
    if (latencies.count() > 0) monitor.tell(new EngineReport.Commits(latencies));
    handover.progress().ifPresent(monitor::tell);
    long view = parts.promises().view();
    Optional<String> primary =
        parts.promises().entered() && parts.hasBegun()
            ? Optional.of(parts.members().primary(view))
            : Optional.empty();
    monitor.tell(
        new ReplicaReport(
            parts.group(),
            role(),
            parts.epoch().overall(view),
            primary,
            phases(),
            List.of(),
            lags()));
  }

  private Role role() {
    if (!parts.isMember()) return Role.LEARNER;
    if (lostLog.isSilent()) return Role.RECOVERING;
    if (!parts.promises().entered() || !parts.hasBegun()) return Role.CANDIDATE;
    return parts.isPrimary() ? Role.LEADER : Role.FOLLOWER;
  }

  private List<Stage> phases() {
    Promises promises = parts.promises();
    long committed = executor.sent();
    while (promises.committed(committed + 1).isPresent()) committed++;
    long prepared = committed;
    while (promises.prepared(prepared + 1).isPresent()) prepared++;
    return List.of(
        new Stage("pre-prepared", Math.max(prepared, promises.lastAccepted())),
        new Stage("prepared", prepared),
        new Stage(ReplicaReport.COMMITTED, committed),
        new Stage("executed", executor.executed()),
        new Stage("checkpoint", promises.stable()));
  }

  private List<ReplicaReport.Peer> lags() {
    SortedMap<String, Long> executed = new TreeMap<>();
    for (String member : parts.members().nodeIds())
      peers.of(member).ifPresent(status -> executed.put(member, status.executed()));
    return lagClock.peers(
        executor.sent(), executed, CatchUp.IDLE.plus(ActiveReplica.TICK), parts.clock().nanos());
  }
}
