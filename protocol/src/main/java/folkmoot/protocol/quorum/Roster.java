package folkmoot.protocol.quorum;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Says which store each member of a partition has now. The store of a lost disk is in none.
 *
 * @param epoch rises with each decision about a disk, and with each revision of the group
 * @param members the names of the stores by node id, also of those that join or leave
 * @param transition is present while the partition moves
 */
public record Roster(
    long epoch, SortedMap<String, Writer> members, Optional<Transition> transition) {
  public Roster {
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
  }

  /** Creates the roster of a partition that does not move. */
  public Roster(long epoch, SortedMap<String, Writer> members) {
    this(epoch, members, Optional.empty());
  }

  public boolean has(Writer store) {
    return store.equals(members.get(store.nodeId()));
  }

  /** Returns the members as of the last finished move. Every request needs its level of them. */
  public Set<String> settled() {
    return transition.isPresent() ? transition.get().from() : members.keySet();
  }

  /** Returns the members that take requests. In the joint step these are the new ones. */
  public Set<String> coordinators() {
    return isJoint() ? transition.orElseThrow().to() : settled();
  }

  public boolean isJoint() {
    return transition.isPresent() && transition.get().isJoint();
  }

  /** Tells whether the present move has added the copy of this node. */
  public boolean isNewcomer(String nodeId) {
    return transition.isPresent() && !settled().contains(nodeId);
  }
}
