package folkmoot.protocol.crdt;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.raft.Voter;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Decides which disks count in one revision of a CRDT group.
 *
 * <p>An update that was acknowledged at {@code majority} is on a majority of the settled members.
 * During a move, requests need a majority of the old members and one of the new. The move ends when
 * a majority of the new members has fetched all entries from half of the old ones, which overlaps
 * with each old majority. This is the configuration upgrade of Gilbert, Lynch, Shvartsman: <i>RAMBO
 * II</i>, 2003. If too many old disks are lost for a quorum, all others stand for it.
 */
public record CopyRule(Keyspace.Group group, DiskAssignments assigned) {
  /** Returns what a request of this breadth waits for. */
  public Copies copies(Breadth breadth) {
    int members = group.members().size();
    int nodes = breadth.among(members);
    boolean isAlone = group.move().isEmpty() || breadth instanceof Breadth.Local;
    return nodes == 1 && isAlone ? Copies.LOCAL : new Copies(nodes, nodes > members / 2);
  }

  /** Tells whether the answers of these disks complete a request. */
  public boolean isQuorum(Copies wanted, Set<Voter> answered) {
    SortedSet<String> nodes = nodesOf(answered);
    nodes.retainAll(nodesOf(group.members()));
    if (nodes.size() < Math.min(wanted.nodes(), group.members().size())) return false;
    return !wanted.isMajority()
        || hasMajority(group.settled(), answered) && hasMajority(group.members(), answered);
  }

  /** Tells whether a node must refuse updates, because its copy will go. */
  public boolean isLeaving(String nodeId) {
    return group.move().isPresent()
        && group.isAt(nodeId)
        && !nodesOf(group.members()).contains(nodeId);
  }

  /** Returns the nodes from which members fetch entries. */
  public SortedSet<String> sources() {
    SortedSet<String> sources = nodesOf(surviving(group.settled()));
    sources.addAll(requiredSources());
    return sources;
  }

  /** Tells whether a member is filled once it has all entries of these disks. */
  public boolean isFilledBy(Set<Voter> fetched) {
    return nodesOf(fetched).containsAll(requiredSources())
        && has((group.settled().size() + 1) / 2, group.settled(), fetched);
  }

  /** Tells whether the move can end once these members are filled. */
  public boolean isMoved(Set<Voter> filled) {
    SortedSet<Voter> added = surviving(group.members());
    added.removeAll(group.settled());
    return filled.containsAll(added) && hasMajority(group.members(), filled);
  }

  /** A leaving node may have updates that no other has. So may any node if no old disk is left. */
  private SortedSet<String> requiredSources() {
    SortedSet<String> nodes = nodesOf(surviving(group.copies()));
    if (!surviving(group.settled()).isEmpty()) nodes.removeAll(nodesOf(group.members()));
    return nodes;
  }

  private boolean hasMajority(SortedSet<Voter> of, Set<Voter> given) {
    return has(of.size() / 2 + 1, of, given);
  }

  private boolean has(int count, SortedSet<Voter> of, Set<Voter> given) {
    SortedSet<Voter> left = surviving(of);
    return left.stream().filter(given::contains).count() >= Math.min(count, left.size());
  }

  private SortedSet<Voter> surviving(SortedSet<Voter> disks) {
    SortedSet<Voter> left = new TreeSet<>(disks);
    group
        .move()
        .ifPresent(
            move -> left.removeIf(disk -> move.lost().contains(disk.nodeId()) || isReplaced(disk)));
    return left;
  }

  private boolean isReplaced(Voter disk) {
    return assigned.objectionTo(disk).isPresent()
        || !group.members().contains(disk) && nodesOf(group.members()).contains(disk.nodeId());
  }

  private static SortedSet<String> nodesOf(Set<Voter> disks) {
    SortedSet<String> nodes = new TreeSet<>();
    disks.forEach(disk -> nodes.add(disk.nodeId()));
    return nodes;
  }
}
