package folkmoot.node.engine;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.raft.Voter;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;

/**
 * Defines a replication engine: one actor per node that keeps the groups of its strategies and
 * executes the operations of clients on them.
 *
 * <p>A node sends every engine only the messages below. An engine may have further messages of its
 * own. The settings and guarantees of its keyspaces are in its {@link EngineType}s.
 */
public interface Engine {
  /** The name of its actor. Other nodes know actor paths, so it never changes. */
  String name();

  /** The strategies whose keyspaces it serves. */
  List<? extends EngineType> types();

  /** The actor; it lives as long as its node. If it fails, so does the node. */
  Behavior<Command> create(EngineContext context);

  /** Returns where the actor runs. That of a plug-in always runs where it may wait for the disk. */
  default Props threads() {
    return Props.empty();
  }

  /**
   * Why this node cannot serve keyspaces of this engine yet; empty if it can. Asked from any
   * thread, and only while there are such keyspaces.
   */
  default String notReady() {
    return "";
  }

  /**
   * Returns true while the copy of this group has not caught up with the others since the node
   * started. Until then the node is not ready. Asked from any thread.
   */
  default boolean isCatchingUp(String group) {
    return false;
  }

  /** A message to an engine. */
  interface Command {}

  /**
   * Execute a client's operation on the group that the request names.
   *
   * <p>The engine answers exactly once. It says {@code Unavailable} of a group that this node does
   * not serve, or finds a node that does.
   */
  record Execute(ClientRequest request) implements Command {}

  /**
   * Serve these groups and no others from now on: those of this engine's strategies that the
   * catalog places on this node. The engine reports {@link GroupClosed} for each former group once
   * it no longer touches the group's data.
   *
   * <p>The engine stores a group under {@link Keyspace.Group#storageOn}. That name does not change
   * until the engine has closed the group.
   *
   * @param groups by id
   * @param settings of the keyspace of each group, by the id of the group; none of the catalog
   * @param disks on which disk each node is, as far as that was decided
   */
  record SetGroups(
      SortedMap<String, Keyspace.Group> groups,
      SortedMap<String, KeyspaceSettings> settings,
      DiskAssignments disks)
      implements Command {
    public SetGroups {
      groups = Collections.unmodifiableSortedMap(new TreeMap<>(groups));
      settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
    }
  }

  /**
   * Free the disk of all groups of whose storage name this is true: they were dropped or have moved
   * away, and are closed. Logs in the journal and states of the state machine are removed by the
   * node itself.
   */
  record DeleteGroups(Predicate<String> isDeleted) implements Command {}

  /** These are all other nodes of the cluster that were heard of, with their present disks. */
  record PeersChanged(SortedSet<Voter> others) implements Command {
    public PeersChanged {
      others = Collections.unmodifiableSortedSet(new TreeSet<>(others));
    }
  }

  /**
   * The monitor of the node asks for one {@code ReplicaReport} of each group that is served here,
   * after any other reports about that group. It shows a group without an answer as unknown.
   */
  record Report(ActorRef<EngineReport> replyTo) implements Command {}

  /** The process of another node has ended. */
  record PeerDown(String nodeId) implements Command {}

  /** This node is about to stop: hand over to other nodes what only this one does, then answer. */
  record PrepareStop(ActorRef<ReadyToStop> replyTo) implements Command {}

  /** The answer to {@link PrepareStop}. */
  record ReadyToStop() {}

  /** Close all groups, flush, and stop. */
  record Stop() implements Command {}

  /** A message from an engine to its node. */
  sealed interface Notice {}

  /** The engine has closed a group. */
  record GroupClosed(String group) implements Notice {}

  /**
   * A moving group has done what this revision asks for. The node writes the next revision to the
   * catalog, unless there is one already. This may fail, so the engine repeats it until it gets
   * another revision.
   *
   * @param isLast true ends the move; false begins its next step
   */
  record StepDone(String group, long revision, boolean isLast) implements Notice {}
}
