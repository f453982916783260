package folkmoot.protocol.membership;

import folkmoot.protocol.raft.Voter;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lists the members of a cluster, those that are leaving included.
 *
 * @param revision of the nodes in the catalog; negative while the members are the founders
 * @param members the address ({@code host:remotePort}) of each; empty text if it is not known
 */
public record NodeRoster(long revision, SortedMap<Voter, String> members) {
  /** The roster of a node that belongs to no cluster. */
  public static final NodeRoster NONE = new NodeRoster(-2, new TreeMap<>());

  public NodeRoster {
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
  }

  /** Returns the roster of a cluster whose membership has never changed. */
  public static NodeRoster ofFounders(SortedSet<Voter> founders) {
    SortedMap<Voter, String> members = new TreeMap<>();
    founders.forEach(founder -> members.put(founder, ""));
    return new NodeRoster(-1, members);
  }

  /** Tells whether it comes from the catalog. Then it replaces the configured addresses. */
  public boolean isFromCatalog() {
    return revision >= 0;
  }

  public SortedSet<String> nodeIds() {
    SortedSet<String> ids = new TreeSet<>();
    members.keySet().forEach(member -> ids.add(member.nodeId()));
    return ids;
  }

  /** Tells whether this node is a member, on whatever disk. */
  public boolean has(String nodeId) {
    SortedMap<Voter, String> from = members.tailMap(new Voter(nodeId, ""));
    return !from.isEmpty() && from.firstKey().nodeId().equals(nodeId);
  }

  /** Returns the addresses that are known. */
  public SortedSet<String> addresses() {
    SortedSet<String> addresses = new TreeSet<>(members.values());
    addresses.remove("");
    return addresses;
  }
}
