package folkmoot.node.raft;

import folkmoot.node.engine.HeirRequest;
import folkmoot.node.health.NodeHealth;
import folkmoot.node.heartbeat.HeartbeatTable;
import folkmoot.node.heartbeat.PeerLiveness;
import folkmoot.node.journal.Journal;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.store.CacheBudget;
import folkmoot.node.store.CatchUpPlaces;
import folkmoot.node.store.StateStore.Versioned;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.DiskUse;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.hold.HoldState;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.raft.FailoverRule;
import folkmoot.protocol.raft.Fitness;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.store.StoreCommand;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Runs the replica of one Raft group at this node (Ongaro &amp; Ousterhout 2014). Its roles are
 * behaviours, which {@link Transitions} creates, and {@link RaftRules} make all decisions.
 *
 * <p>The replica first reads its log from the journal and then serves until it is closed. It stops
 * on any internal failure. It must then be opened from disk again: a replica that was restarted
 * from memory could forget what it has promised to other replicas.
 */
public final class RaftReplica {

  /** What a replica is told. */
  public sealed interface Command {}

  /** A client's operation, from this node's gateway or forwarded by another's. */
  public record Client(ClientRequest request) implements Command {}

  /** A message of another replica. */
  public record Incoming(RaftMessage message) implements Command {}

  /** Who else is to get the log, without a voice. */
  public record SetLearners(SortedSet<Voter> observers) implements Command {}

  /** The catalog has another revision of the group. */
  record SetMembers(Keyspace.Group wanted) implements Command {}

  /** Hand leadership over to this node, if it can take it at once. */
  record Balance(String nodeId) implements Command {}

  /** The node itself wants a command committed; only a leader does it, others drop it. */
  public record Propose(StoreCommand command) implements Command {}

  /**
   * Hand leadership over, as a leader does before it stops (thesis §3.10). Answered when this
   * replica does not lead, at the latest after the longest election timeout.
   */
  public record TransferLeadership(ActorRef<LeadershipTransferred> replyTo) implements Command {}

  /** Answer to {@link TransferLeadership}. */
  public record LeadershipTransferred() {}

  /** Stop, with the state machine flushed. */
  public record Close() implements Command {}

  /** The monitor asks for the state of this replica. */
  record Report(ActorRef<EngineReport> replyTo) implements Command {}

  record FromJournal(Journal.Event event) implements Command {}

  record FromStateMachine(StateMachine.Event event) implements Command {}

  /** The process of another node has ended, see {@code folkmoot.node.transport.ProcessMonitor}. */
  public record PeerDown(String nodeId) implements Command {}

  /** No leader was heard for an election timeout. */
  record ElectionTimeout() implements Command {}

  /** A busy follower has collected committed entries for long enough. */
  record ApplyDue() implements Command {}

  /** A majority should have confirmed this entry and this round by now. */
  record QuorumDue(long index, long round) implements Command {}

  /** A leader's pulse. */
  record HeartbeatTick() implements Command {}

  /** Look for what is past its deadline, and whether a majority still answers. */
  record Sweep() implements Command {}

  /** The heartbeats of the nodes no longer count for a peer of this sleeping replica. */
  record Alarm() implements Command {}

  /** Ask the leader again for an index to read at. */
  record RetryReads() implements Command {}

  /** The proposals that came with one stretch of the mailbox are appended together. */
  record AppendProposals() implements Command {}

  /** How an {@link Election} ended. */
  record ElectionEnded(long term, long attempt, boolean preVote, boolean won) implements Command {}

  /** A {@link Replicator} wants entries from {@code from} on. */
  record EntriesWanted(
      long term, Voter peer, long from, int maxBytes, ActorRef<Replicator.Command> replyTo)
      implements Command {}

  /** A {@link Replicator} cannot serve its follower: the log begins after what that needs. */
  record Lags(long term, Voter peer) implements Command {}

  /** A {@link SnapshotFetch} knows where its snapshot ends. */
  record FetchBegun(long transfer, long index) implements Command {}

  /** A {@link SnapshotFetch} is at its end: the snapshot is staged, durably, or will not come. */
  record FetchEnded(long transfer, Optional<LogPosition> end) implements Command {}

  /**
   * What a replica stands among.
   *
   * @param stateMachine makes the state machine's actor, given where it reports to
   * @param facts what the rest of the node knows
   * @param node is told of what the rest of the node may want to know
   * @param diskThread for what reads from the disk beside the state machine
   * @param probe sees every step, within the step; {@link ReplicaObserver#NONE} in production
   * @param meters where it reports; {@link Meters#NONE} in the simulation
   * @param cacheRoom what the ends of all logs of the node have in memory; empty for one of its own
   * @param failover when this replica stands after the process of its leader has ended
   * @param timeouts those of the node; empty for its own
   */
  public record Dependencies(
      ActorRef<Transport.Command> transport,
      ActorRef<Journal.Command> journal,
      StateMachineFactory stateMachine,
      Clock clock,
      RandomGenerator random,
      NodeFacts facts,
      ActorRef<Notice> node,
      Props diskThread,
      ReplicaObserver probe,
      Meters meters,
      Optional<CacheBudget> cacheRoom,
      FailoverRule failover,
      MembershipSupport membership,
      WriteLoad load,
      Optional<Timeouts> timeouts,
      NodeFitness fitness,
      StartSupport start,
      HoldRules holds,
      CatchUpPlaces catchUps,
      Heap heap) {}

  /** What a replica does not know itself, for its status; safe to ask from any thread. */
  public interface NodeFacts {
    /** Messages that this node's links could not send or read. */
    long networkErrors();

    /** The other nodes, by node and disk, that were heard lately. */
    SortedSet<Voter> votersHeard();

    /**
     * The datacenter of a node, as {@code region/datacenter}; the same for all if none is known.
     */
    default String placeOf(String nodeId) {
      return "";
    }

    /** Why the node is not ready, whatever its replicas are: one sentence, empty if it is. */
    default String notReady() {
      return "";
    }

    /** Returns the index after which the archive needs the log of a group. */
    default long bookmark(String group) {
      return Long.MAX_VALUE;
    }

    default ArchiveRule archiveRule() {
      return ArchiveRule.STANDARD;
    }

    /** Returns what a node has last said of its disk. */
    default DiskUse diskOf(String nodeId) {
      return DiskUse.UNKNOWN;
    }

    /** Returns the nodes that leave the leadership of groups to the others. */
    default SortedSet<String> avoidingLeadership() {
      return new TreeSet<>();
    }

    /** Returns how fit to lead another node has last said it is. */
    default Fitness fitnessOf(String nodeId) {
      return Fitness.WELL;
    }

    /** Whose node was heard: what a replica goes by while its group rests. */
    default PeerLiveness heartbeats() {
      return PeerLiveness.NONE;
    }

    /** Returns the health of the node. Without a node, each call returns a new one. */
    default NodeHealth health() {
      return new NodeHealth();
    }

    /** Is empty for a replica without a node around it. */
    default Optional<HeartbeatTable> heartbeatTable() {
      return Optional.empty();
    }
  }

  /** Spawns the state machine as a child of the replica. */
  @FunctionalInterface
  public interface StateMachineFactory {
    ActorRef<StateMachine.Command> spawn(
        ActorContext<Command> context, ActorRef<StateMachine.Event> reportTo);
  }

  /** What a replica tells its node. */
  public sealed interface Notice {}

  /** The role, term or leader has changed. */
  public record RoleChanged(String group, ReplicaView view) implements Notice {}

  /** This replica leads, and has applied everything of the terms before its own. */
  public record Leads(String group, long term) implements Notice {}

  /** The node has become fitter to lead, or less fit. */
  public record FitnessChanged() implements Notice {}

  /** A formation of the Pekko Cluster was applied. */
  public record FormationApplied(StoreCommand.FormCluster formation) implements Notice {}

  /** The key that the node wants to be told of has this value now. */
  public record Announced(String group, Versioned value) implements Notice {}

  /** What the replica of the catalog announces is not behind what this node has acted upon. */
  public record CaughtUp(String group) implements Notice {}

  /** This copy no longer keeps its node from being ready, see {@link StartCatchUp}. */
  public record UpToDate(String group) implements Notice {}

  /** This child of a split can do without the copy that its parent has left on this disk. */
  public record ParentReleased(String group) implements Notice {}

  /** A child that has not had a state yet needs the copies of its ancestors. */
  public record FromHeir(HeirRequest request) implements Notice {}

  /** A recovery wants these children of one keyspace to be made from their ancestors. */
  public record Inherits(SortedSet<String> groups) implements Notice {}

  /** The state of the catalog survives a crash up to this index. */
  public record Flushed(String group, long index) implements Notice {}

  /** This replica leads, and the members of this revision are committed as the voters. */
  public record Moved(String group, long revision) implements Notice {}

  /** Damage has stopped the state machine, and the replica goes on with its log. */
  public record StateStopped(String group) implements Notice {}

  /** This copy is no founder, and has the data of its group now. */
  public record Filled(String group, ActorRef<StateMachine.Command> stateMachine)
      implements Notice {}

  /** This replica leads, and needs other partitions to end these holds and decisions. */
  public record Overdue(String group, HoldState left) implements Notice {}

  /** Replica and state machine are closed. */
  public record Closed(String group) implements Notice {}

  private RaftReplica() {}

  public static Behavior<Command> create(
      RaftSettings settings, RaftRules rules, Dependencies dependencies) {
    return Behaviors.setup(context -> {
      context.setLoggerName(RaftReplica.class);
      return ReplicaLoader.create(context, settings, rules, dependencies);
    });
  }
}
