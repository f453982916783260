package folkmoot.node;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.outgoing.ParticipantClient;
import folkmoot.node.archive.Archive;
import folkmoot.node.crypto.Signatures;
import folkmoot.node.engine.GroupStorage;
import folkmoot.node.entity.Entities;
import folkmoot.node.health.OpenCall;
import folkmoot.node.journal.Disk;
import folkmoot.node.journal.JournalSettings;
import folkmoot.node.pbft.Adversary;
import folkmoot.node.pbft.PbftEngine;
import folkmoot.node.pbft.PbftMeters;
import folkmoot.node.pbft.PbftObserver;
import folkmoot.node.quorum.QuorumEngine;
import folkmoot.node.quorum.QuorumObserver;
import folkmoot.node.raft.RaftEngine;
import folkmoot.node.raft.ReplicaObserver;
import folkmoot.node.raft.WriteLoad;
import folkmoot.node.statemachine.StateMachineSettings;
import folkmoot.node.store.RowStore;
import folkmoot.node.store.StateStores;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.SendBudget;
import folkmoot.node.transport.Transport;
import folkmoot.node.watch.WatchSettings;
import folkmoot.protocol.call.Participants;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.pbft.Members;
import folkmoot.protocol.raft.Voter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;

/**
 * Gives one start of a node its disk, network, clock, threads and rules. {@link NodeActors} takes
 * nothing from elsewhere, so the same assembly runs in a server and in the simulator.
 *
 * <p>A server keeps all default methods. The simulator overrides them to observe the engines, and
 * to reach their limits with little data.
 */
public interface NodeEnvironment {
  /**
   * Holds the settings of the parts of a node.
   *
   * @param presence a node that was not heard for so long counts as absent
   */
  record Settings(
      RaftEngine.Settings raft,
      JournalSettings journal,
      WatchSettings watch,
      PlacementSettings placement,
      GatewaySettings gateway,
      Duration presence) {}

  /**
   * Rows on the disk.
   *
   * @param exist tells whether they were ever opened
   */
  record Rows(BooleanSupplier exist, Supplier<RowStore> open) {}

  /** The pools for work that would delay other actors. */
  enum Pool {
    JOURNAL,
    STATE_MACHINE,
    PBFT,
    PLUGIN
  }

  /** Returns the id of the node and of its disk, and where it stands. */
  NodeLocation location();

  default Voter self() {
    return location().voter();
  }

  /** Returns the number of this start on this disk, from 1. */
  long incarnation();

  /** Tells whether the disk knows that the members of the cluster have changed. */
  boolean hasGrown();

  Settings settings();

  NodeRules rules();

  Clock clock();

  /** Returns what a test adds to the time of the node, such as hours in which nothing has run. */
  default long skippedMillis() {
    return 0;
  }

  RandomGenerator random();

  Signatures signatures();

  Meters meters();

  Props threads(Pool pool);

  /** Returns the disk of the journal. */
  Disk disk();

  /** Returns the free space as a thread in the background has last found it, if there is one. */
  default Optional<LongSupplier> lastUsableBytes() {
    return Optional.empty();
  }

  /** Returns the calls to the disk that have not returned yet. It must not wait for the disk. */
  List<OpenCall> openCalls();

  /** Returns the states of Raft and PBFT groups. */
  StateStores states();

  /** Returns the part that deletes states. */
  GroupStorage.States stateOwner();

  Rows quorumRows();

  Rows pluginRows(String engine);

  Optional<Path> pluginFolder(String engine);

  /** Creates the actor that exchanges messages with other nodes. */
  Behavior<Transport.Command> transport(ActorSystem<?> system, SendBudget budget);

  /** Returns the same accounts for each call. */
  Heap heap();

  /** Starts the callers of the participants of sagas. */
  Participants participants(ActorSystem<?> system, ParticipantClient.Spawner spawner);

  /** Returns what makes the members of PBFT groups on this node lie. */
  Adversary adversary();

  /** Returns the entities that this node runs. Without them it starts no actor for entities. */
  default Optional<Entities.Setup> entities() {
    return Optional.empty();
  }

  /** Returns the log archive, if the node has a target. It is asked once. */
  default Optional<Archive.Setup> archive() {
    return Optional.empty();
  }

  /** Returns the format at which this node holds its cluster. */
  default Optional<Integer> maxFormat() {
    return Optional.empty();
  }

  /** Tells whether this node leaves the leadership of Raft groups to the others. */
  default boolean avoidsLeading() {
    return false;
  }

  default RepairOffer repairOffer() {
    return RepairOffer.NONE;
  }

  default ReplicaObserver raftObserver(Keyspace.Group group) {
    return ReplicaObserver.NONE;
  }

  default PbftObserver pbftObserver(Keyspace.Group group) {
    return new PbftMeters(meters(), clock(), group.id(), Members.of(group.nodes()));
  }

  default QuorumObserver quorumObserver() {
    return QuorumObserver.NONE;
  }

  default StateMachineSettings stateMachine() {
    return StateMachineSettings.DEFAULT;
  }

  default WriteLoad writeLoad() {
    return WriteLoad.standard();
  }

  /** Returns what tells whether the garbage collector may stop this node soon. */
  default BooleanSupplier pauseForecast() {
    return () -> false;
  }

  /** Returns the processor time that this process has used. A simulated one uses none. */
  default long processorNanos() {
    return 0;
  }

  default long pbftKeptBytes() {
    return PbftEngine.KEPT_BYTES;
  }

  default long pbftSpareLogBytes() {
    return PbftEngine.SPARE_LOG_BYTES;
  }

  default int quorumPartBytes() {
    return QuorumEngine.PART_BYTES;
  }
}
