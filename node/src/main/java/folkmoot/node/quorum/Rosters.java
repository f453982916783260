package folkmoot.node.quorum;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.Move;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.quorum.Roster;
import folkmoot.protocol.quorum.Transition;
import folkmoot.protocol.quorum.Writer;
import folkmoot.protocol.quorum.WriterRule;
import folkmoot.protocol.raft.Voter;
import java.util.Collection;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Derives the roster of a partition from the catalog. */
final class Rosters {
  private Rosters() {}

  /** Both parts of the epoch only rise, so their sum orders the rosters of a group. */
  static Roster of(Keyspace.Group group, DiskAssignments disks, WriterRule rule) {
    SortedMap<String, Writer> members = new TreeMap<>();
    for (Voter copy : group.copies())
      members.put(copy.nodeId(), rule.name(diskOf(copy, disks).since(copy.addedIn())));
    return new Roster(
        disks.decisions() + group.revision(),
        members,
        group.move().map(move -> transition(group, move, disks)));
  }

  /** Returns the disk on which the node of a copy is now. */
  static Voter diskOf(Voter copy, DiskAssignments disks) {
    return new Voter(copy.nodeId(), disks.of(copy.nodeId()).orElse(copy.disk().diskId()));
  }

  private static Transition transition(Keyspace.Group group, Move move, DiskAssignments disks) {
    SortedSet<String> lost = new TreeSet<>(move.lost());
    group.nodes().stream().filter(disks::isRemoved).forEach(lost::add);
    return new Transition(
        group.revision(), move.step() > 0, nodes(move.from()), nodes(group.members()), lost);
  }

  static SortedSet<String> nodes(Collection<Voter> copies) {
    SortedSet<String> nodes = new TreeSet<>();
    copies.forEach(copy -> nodes.add(copy.nodeId()));
    return nodes;
  }
}
