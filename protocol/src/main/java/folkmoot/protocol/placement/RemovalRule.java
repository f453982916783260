package folkmoot.protocol.placement;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.DamagedSurvivor;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.raft.LogStatus;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the groups that the removal of a node would harm, or that a recovery has left harmed. */
public interface RemovalRule {
  RemovalRule STRICT = new RemovalRule() {};

  /**
   * Returns the keyspaces that cannot do without the node: too few nodes would be left, or their
   * copies cannot move.
   *
   * @param catalog one in which the node is leaving
   */
  default SortedSet<String> tooFewNodes(Catalog catalog, String nodeId, EngineTypes types) {
    SortedSet<String> groups = new TreeSet<>();
    for (Keyspace.Group group : catalog.groups()) if (group.isAt(nodeId)) groups.add(group.id());
    for (Target target : Target.all(catalog, types))
      if (target.hasEnoughDisks()) groups.remove(target.group().id());
    SortedSet<String> keyspaces = new TreeSet<>();
    groups.forEach(group -> keyspaces.add(Keyspace.nameOf(group)));
    return keyspaces;
  }

  /**
   * Returns the groups of the node that lack a live majority now, or would lack one afterwards.
   *
   * @param catalog one in which the node is leaving
   * @param heard the disks that answer
   */
  default SortedSet<String> withoutMajority(
      Catalog catalog, String nodeId, EngineTypes types, SortedSet<Voter> heard) {
    SortedSet<String> groups = new TreeSet<>();
    for (Target target : Target.all(catalog, types)) {
      if (!target.group().isAt(nodeId)) continue;
      if (!target.canMove(target.group().settled(), heard)
          || !target.canMove(target.disks(), heard)) groups.add(target.group().id());
    }
    return groups;
  }

  /**
   * Tells whether a group must answer a majority read before a recovery reports success. One that
   * is listed as beyond recovery never would.
   */
  default boolean mustAnswerAfterRecovery(boolean isBeyondRecovery) {
    return !isBeyondRecovery;
  }

  /** Returns the damaged copy that a recovery names, if none of these copies can go on. */
  default Optional<DamagedSurvivor> damageAmong(List<LogStatus> copies) {
    return DamagedSurvivor.among(copies);
  }
}
