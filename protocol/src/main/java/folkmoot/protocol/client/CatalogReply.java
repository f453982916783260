package folkmoot.protocol.client;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** What the catalog of a node answers. */
public sealed interface CatalogReply {

  /** What there is, by name; this node knows of it, too. */
  record Shown(List<Keyspace> keyspaces) implements CatalogReply {
    public Shown {
      keyspaces = List.copyOf(keyspaces);
    }
  }

  /** It is created, and every group of it serves. */
  record Created(Keyspace keyspace) implements CatalogReply {}

  /** The catalog has the new settings, and this node knows of it. */
  record Altered(Keyspace keyspace) implements CatalogReply {}

  /** It is no more. */
  record Dropped(String name) implements CatalogReply {}

  /** There is a keyspace of this name. */
  record Exists(String name) implements CatalogReply {}

  /** There is no keyspace of this name. */
  record NoKeyspace(String name) implements CatalogReply {}

  /** It cannot be as asked: {@code reason} says what is allowed in {@code field}. */
  record Refused(String field, String reason) implements CatalogReply {}

  /**
   * It needs a release that some nodes do not have yet.
   *
   * @param nodes that are to be updated first, or that hold the format
   * @param advice is one sentence that says what to do
   */
  record NotAllUpdated(SortedSet<String> nodes, String advice) implements CatalogReply {}

  /** Nothing was changed, nothing is known: {@code reason} is one short sentence. */
  record Unavailable(String reason) implements CatalogReply {}

  /** It may be changed, now or later; or it is, and does not serve yet. */
  record Unknown(String reason) implements CatalogReply {}

  /** It is said, and this node knows of it. */
  record Replaced(String nodeId, String diskId) implements CatalogReply {}

  /** No node of this id founded the cluster, and none was heard. */
  record NoNode(String nodeId) implements CatalogReply {}

  /**
   * On which disk the node is, is not as asked.
   *
   * @param heard the disk on which the node was heard here last; empty if it was not heard
   */
  record OnAnotherDisk(String nodeId, Optional<String> heard) implements CatalogReply {}

  /** The catalog has the public keys of all nodes that were heard, and this node knows of it. */
  record KeysRecorded() implements CatalogReply {}

  /**
   * The nodes, and all moves that are still to be made. It also answers a node's addition or
   * removal.
   *
   * @param spares those that this node hears
   */
  record Nodes(Topology topology, List<PlannedMove> moves, List<NodeEntry> spares)
      implements CatalogReply {}

  /**
   * A node cannot be added, removed or given a keyspace; {@code message} says why, and what to do.
   */
  record NodeRefused(Cause cause, String message) implements CatalogReply {
    /** In lower case, these are the error codes of the HTTP API. */
    public enum Cause {
      NODE_NOT_HEARD,
      ANOTHER_DISK,
      NODE_LEAVING,
      NOT_ALL_UPDATED,
      LAST_NODE,
      TOO_FEW_NODES,
      WOULD_LOSE_MAJORITY,
      RECOVERY_REFUSED,
      PLUGIN_MISSING,
      SPLITTING
    }
  }

  /** The catalog has the finished steps or the next moves, and this node knows of it. */
  record Advanced() implements CatalogReply {}

  /** The groups that had lost their majority. */
  record Recovered(List<Survivor> groups) implements CatalogReply {}

  /**
   * The copy from which a group goes on, and the end of its log; no copy if the group is lost.
   *
   * @param damage is present if a damaged copy is why the group cannot go on
   */
  record Survivor(
      String group, Optional<Voter> replica, long lastIndex, Optional<DamagedSurvivor> damage) {
    public static Survivor of(String group, Voter replica, long lastIndex) {
      return new Survivor(group, Optional.of(replica), lastIndex, Optional.empty());
    }

    public static Survivor none(String group, Optional<DamagedSurvivor> damage) {
      return new Survivor(group, Optional.empty(), 0, damage);
    }

    public Optional<String> nodeId() {
      return replica.map(Voter::nodeId);
    }
  }
}
