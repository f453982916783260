package folkmoot.node;

import folkmoot.crdt.ReplicaId;
import folkmoot.node.crdt.CrdtEngine;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.pbft.Adversary;
import folkmoot.node.pbft.PbftEngine;
import folkmoot.node.pbft.PbftMeters;
import folkmoot.node.quorum.QuorumEngine;
import folkmoot.node.quorum.QuorumObserver;
import folkmoot.node.raft.RaftEngine;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.statemachine.StateMachineSettings;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.pbft.Members;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.quorum.QuorumRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * Creates the replication engines of a node. To add an engine, add a line to {@link #all}.
 *
 * @param starting answers while the node knows of no keyspaces
 * @param notices is told who leads Raft groups, and what becomes of the catalog
 * @param assigned is told which disk each node is on, once this node has written it down
 * @param adversary makes the members of PBFT groups faulty, if faults may be injected
 */
record Engines(
    NodeDependencies parts,
    PeerDirectory board,
    Supplier<UnavailableEngine> starting,
    ActorRef<RaftReplica.Notice> notices,
    Consumer<DiskAssignments> assigned,
    Adversary adversary) {

  private static final DispatcherSelector DISK_THREADS =
      DispatcherSelector.fromConfig("folkmoot.state-machine-dispatcher");

  /** Signatures take so long that they would delay the heartbeats of the node. */
  private static final DispatcherSelector CRYPTO_THREADS =
      DispatcherSelector.fromConfig("folkmoot.pbft-dispatcher");

  /** The first one keeps the catalog, and its first strategy is the default. */
  List<Engine> all() {
    List<Engine> all = new ArrayList<>();
    all.add(raft());
    all.add(crdt());
    all.add(pbft());
    all.add(quorum());
    all.addAll(parts.engines());
    return all;
  }

  private Engine raft() {
    return new RaftEngine(
        new RaftEngine.Dependencies(
            parts.settings().raft(),
            parts.rules(),
            group -> parts.stores().store(group, parts.rules().state()),
            board,
            starting,
            notices,
            parts.probe(),
            parts.settings().placement(),
            !parts.crdt().disks().byNode().keySet().stream()
                .allMatch(parts.self().nodeId()::equals)));
  }

  private Engine crdt() {
    return new CrdtEngine(
        new CrdtEngine.Dependencies(
            parts.crdt(), parts.settings().crdt(), assigned, this::replica, board::notJoined));
  }

  private Engine pbft() {
    return new PbftEngine(
        new PbftEngine.Dependencies(
            PbftRules.paper(),
            (group, replica, replyTo) ->
                replica.spawn(
                    StateMachine.create(
                        () -> parts.stores().store(group, parts.rules().state()),
                        StateMachineSettings.DEFAULT,
                        replyTo),
                    "state-machine",
                    DISK_THREADS),
            board::votersHeard,
            starting,
            adversary,
            CRYPTO_THREADS,
            DISK_THREADS,
            PbftEngine.KEPT_BYTES,
            (engine, group) ->
                new PbftMeters(
                    engine.meters(), engine.clock(), group.id(), Members.of(group.nodes()))));
  }

  private Engine quorum() {
    return new QuorumEngine(
        new QuorumEngine.Dependencies(
            QuorumRules.standard(),
            parts.quorum()::exist,
            parts.quorum()::open,
            this::placeOf,
            board::votersHeard,
            starting,
            DISK_THREADS,
            DISK_THREADS,
            QuorumEngine.PART_BYTES,
            QuorumObserver.NONE));
  }

  /** The region and datacenter of a node. */
  private String placeOf(String nodeId) {
    return nodeId.equals(parts.self().nodeId())
        ? parts.settings().region() + "/" + parts.settings().datacenter()
        : board.placeOf(nodeId);
  }

  /** The replica id under which a node writes CRDT values, as far as it was heard of. */
  private Optional<ReplicaId> replica(String nodeId) {
    return nodeId.equals(parts.self().nodeId())
        ? Optional.of(parts.crdt().replica())
        : board.replica(nodeId);
  }
}
