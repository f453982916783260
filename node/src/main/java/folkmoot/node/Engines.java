package folkmoot.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.node.crdt.CrdtDisk;
import folkmoot.node.crdt.CrdtEngine;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineHost;
import folkmoot.node.pbft.PbftEngine;
import folkmoot.node.quorum.QuorumEngine;
import folkmoot.node.raft.RaftEngine;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.store.DiskBudget;
import folkmoot.node.store.ReadBudget;
import folkmoot.node.transport.SendBudget;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;

/** Creates the replication engines of a node. A new built-in engine gets a method here. */
public final class Engines {
  private final NodeEnvironment environment;
  private final PeerDirectory peers;
  private final NodeActors.Guardian guardian;
  private final ReadBudget reads;
  private final SendBudget sendBudget;
  private final DiskBudget diskBudget;

  Engines(
      NodeEnvironment environment,
      PeerDirectory peers,
      NodeActors.Guardian guardian,
      ReadBudget reads,
      SendBudget sendBudget,
      DiskBudget diskBudget) {
    this.diskBudget = diskBudget;
    this.sendBudget = sendBudget;
    this.reads = reads;
    this.environment = environment;
    this.peers = peers;
    this.guardian = guardian;
  }

  static EngineTypes typesOf(List<Engine> engines) {
    return new EngineTypes(engines.stream().flatMap(each -> each.types().stream()).toList());
  }

  /** Returns what the node offers the engine of this name. */
  public EngineHost host(String engine, Config settings) {
    return new NodeHost(
        environment, peers, guardian::starting, reads, diskBudget, engine, settings);
  }

  /** This engine keeps the catalog, so it must be the first of a node. */
  public Engine raft() {
    EngineHost host = host("raft", ConfigFactory.empty());
    NodeRules rules = environment.rules();
    return new RaftEngine(
        new RaftEngine.Dependencies(
            environment.settings().raft(),
            new RaftEngine.Rules(
                rules.raft(),
                rules.membership(),
                rules.failover(),
                rules.backOff(),
                rules.fitness(),
                rules.holds(),
                rules.splits()),
            host,
            peers,
            guardian.raftNotices(),
            environment::raftObserver,
            environment.settings().placement(),
            environment.stateMachine(),
            environment.writeLoad(),
            host::processorNanos,
            environment.hasGrown()));
  }

  /**
   * CRDTs need the Pekko Cluster, so only a server has this engine.
   *
   * @param assigned is told which disk each node is on, once this node has written it down
   */
  Engine crdt(ServerEnvironment server, Consumer<DiskAssignments> assigned) {
    EngineHost host = host("crdt", ConfigFactory.empty());
    CrdtDisk disk = server.data().crdt();
    disk.guard(DiskReserve.of(server)::storesWritesOfOthers);
    String self = server.self().nodeId();
    return new CrdtEngine(
        new CrdtEngine.Dependencies(
            disk,
            server.node().crdt(),
            assigned,
            nodeId -> nodeId.equals(self) ? Optional.of(disk.replica()) : peers.replica(nodeId),
            peers::notJoined,
            () -> !host.hanging().isEmpty(),
            sendBudget,
            reads,
            host.heap()));
  }

  public Engine pbft() {
    EngineHost host = host("pbft", ConfigFactory.empty());
    return new PbftEngine(
        new PbftEngine.Dependencies(
            environment.rules().pbft(),
            (group, versionBase, replica, replyTo) ->
                replica.spawn(
                    StateMachine.create(
                        host.states(),
                        group,
                        environment.stateMachine().startingAt(versionBase),
                        replyTo),
                    "state-machine",
                    host.diskThreads()),
            host::heard,
            host::starting,
            environment.adversary(),
            // Signatures take so long that they would delay the heartbeats of the node.
            environment.threads(NodeEnvironment.Pool.PBFT),
            host.diskThreads(),
            environment.pbftKeptBytes(),
            environment.pbftSpareLogBytes(),
            (engine, group) -> environment.pbftObserver(group),
            host.reads(),
            host.heap(),
            host.disk(),
            DiskReserve.of(environment)::storesWritesOfOthers));
  }

  public Engine quorum() {
    EngineHost host = host("quorum", ConfigFactory.empty());
    NodeEnvironment.Rows rows = environment.quorumRows();
    return new QuorumEngine(
        new QuorumEngine.Dependencies(
            environment.rules().quorum(),
            rows.exist(),
            () -> DiskReserve.of(environment).guard(rows.open().get()),
            host::placeOf,
            () -> heardWithWorkingDisks(host),
            host::starting,
            host.diskThreads(),
            host.diskThreads(),
            environment.quorumPartBytes(),
            host.reads(),
            host.heap(),
            host.disk(),
            environment.quorumObserver()));
  }

  private static SortedSet<Voter> heardWithWorkingDisks(EngineHost host) {
    SortedSet<Voter> heard = host.heard();
    heard.removeAll(host.hanging());
    return heard;
  }
}
