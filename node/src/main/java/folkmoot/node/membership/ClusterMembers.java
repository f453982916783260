package folkmoot.node.membership;

import folkmoot.node.transport.RemotingHosts;
import folkmoot.protocol.membership.DowningRule.Reach;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.NodeRoster;
import folkmoot.protocol.store.StoreCommand.ClusterMember;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.UniqueAddress;

/** The members of the Pekko Cluster as this node sees them. */
final class ClusterMembers {
  private final TreeMap<ClusterMember, Reach> members = new TreeMap<>();

  /** Where each node was heard last, and where it no longer is. */
  private final TreeMap<String, String> addresses = new TreeMap<>();

  private final TreeSet<String> left = new TreeSet<>();

  static ClusterMember of(UniqueAddress member) {
    return new ClusterMember(addressOf(member.address()), member.longUid());
  }

  static String addressOf(Address address) {
    return RemotingHosts.unescape(address.getHost().orElse("")) + ":" + address.getPort().orElse(0);
  }

  static ClusterMember of(Member member) {
    return of(member.uniqueAddress());
  }

  void joined(Member member) {
    members.putIfAbsent(of(member), Reach.REACHABLE);
  }

  /** It is downed, or removed. */
  void ended(Member member) {
    members.remove(of(member));
  }

  /** Without effect if it is a member no more. */
  void reach(ClusterMember member, Reach reach) {
    members.computeIfPresent(member, (same, before) -> reach);
  }

  void heard(Hello hello) {
    String now = hello.address();
    String before = addresses.put(hello.self().nodeId(), now);
    if (before != null && !before.equals(now)) left.add(before);
    left.remove(now);
  }

  /**
   * @param isSilent whether no Hello comes from an address
   */
  SortedMap<ClusterMember, Reach> all(NodeRoster roster, Predicate<String> isSilent) {
    TreeMap<ClusterMember, Reach> all = new TreeMap<>(members);
    all.replaceAll((member, reach) -> {
      // A node that answers may have been added a moment ago.
      boolean answers = reach == Reach.REACHABLE && !isSilent.test(member.address());
      if (!answers && !hasMemberAt(roster, member.address())) return Reach.REMOVED;
      if (reach != Reach.UNREACHABLE) return reach;
      if (left.contains(member.address())) return Reach.REPLACED;
      return isSilent.test(member.address()) ? Reach.SILENT : reach;
    });
    return all;
  }

  private boolean hasMemberAt(NodeRoster roster, String address) {
    return !roster.isFromCatalog()
        || roster.addresses().contains(address)
        || roster.nodeIds().stream().map(addresses::get).anyMatch(address::equals);
  }
}
