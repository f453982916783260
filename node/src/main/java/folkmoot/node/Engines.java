package folkmoot.node;

import com.typesafe.config.ConfigFactory;
import folkmoot.crdt.ReplicaId;
import folkmoot.node.crdt.CrdtEngine;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineHost;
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
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.pbft.Members;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.quorum.QuorumRules;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * Creates the replication engines of a node.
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

  /** Signatures take so long that they would delay the heartbeats of the node. */
  private static final DispatcherSelector CRYPTO_THREADS =
      DispatcherSelector.fromConfig("folkmoot.pbft-dispatcher");

  /** The first one keeps the catalog, and its first strategy is the default. */
  List<Engine> builtIn() {
    return List.of(raft(host("raft")), crdt(), pbft(host("pbft")), quorum(host("quorum")));
  }

  /** Returns the engines of the plug-ins that can run beside the built-in ones. */
  List<Engine> ofPlugins(List<Engine> builtIn) {
    return parts
        .plugins()
        .engines(
            typesOf(builtIn).names(),
            plugin -> new NodeHost(parts, board, starting, plugin.name(), plugin.settings()));
  }

  static EngineTypes typesOf(List<Engine> engines) {
    return new EngineTypes(engines.stream().flatMap(each -> each.types().stream()).toList());
  }

  /** The settings of a built-in engine are among those of the node. */
  private EngineHost host(String engine) {
    return new NodeHost(parts, board, starting, engine, ConfigFactory.empty());
  }

  private Engine raft(EngineHost host) {
    return new RaftEngine(
        new RaftEngine.Dependencies(
            parts.settings().raft(),
            parts.rules(),
            host.states(),
            board,
            host::starting,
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

  private Engine pbft(EngineHost host) {
    return new PbftEngine(
        new PbftEngine.Dependencies(
            PbftRules.paper(),
            (group, versionBase, replica, replyTo) ->
                replica.spawn(
                    StateMachine.create(
                        host.states(),
                        group,
                        StateMachineSettings.DEFAULT.startingAt(versionBase),
                        replyTo),
                    "state-machine",
                    host.diskThreads()),
            host::heard,
            host::starting,
            adversary,
            CRYPTO_THREADS,
            host.diskThreads(),
            PbftEngine.KEPT_BYTES,
            (engine, group) ->
                new PbftMeters(
                    engine.meters(), engine.clock(), group.id(), Members.of(group.nodes()))));
  }

  private Engine quorum(EngineHost host) {
    return new QuorumEngine(
        new QuorumEngine.Dependencies(
            QuorumRules.standard(),
            parts.quorum()::exist,
            () -> DiskReserve.of(parts).guard(parts.quorum().open()),
            host::placeOf,
            host::heard,
            host::starting,
            host.diskThreads(),
            host.diskThreads(),
            QuorumEngine.PART_BYTES,
            QuorumObserver.NONE));
  }

  /** The replica id under which a node writes CRDT values, as far as it was heard of. */
  private Optional<ReplicaId> replica(String nodeId) {
    return nodeId.equals(parts.self().nodeId())
        ? Optional.of(parts.crdt().replica())
        : board.replica(nodeId);
  }
}
