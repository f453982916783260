package folkmoot.node;

import folkmoot.node.membership.PeerEntry;
import folkmoot.node.settings.NodeAddresses;
import folkmoot.node.settings.Peer;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.NodeRoster;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lists the other nodes: those that were heard, and the members or configured peers that were not.
 */
final class PeerTable {
  private final NodeAddresses where;
  private final SortedMap<String, PeerEntry> heard = new TreeMap<>();
  private final SortedMap<String, String> configuredUrls = new TreeMap<>();
  private NodeRoster roster = NodeRoster.NONE;

  PeerTable(NodeAddresses where) {
    this.where = where;
    where.peers().forEach(peer -> configuredUrls.putIfAbsent(peer.address(), urlOf(peer)));
  }

  void setRoster(NodeRoster next) {
    roster = next;
  }

  /** Returns false if this is no news. */
  boolean heard(Hello hello, Optional<Integer> httpPort) {
    String address = hello.address();
    String host = address.substring(0, address.lastIndexOf(':'));
    String url =
        configuredUrl(address).or(() -> httpPort.map(port -> where.urlOf(host, port))).orElse("");
    PeerEntry entry =
        new PeerEntry(
            hello.self().nodeId(),
            address,
            url,
            Optional.of(new NodeLocation(hello.self(), hello.region(), hello.datacenter())));
    return !entry.equals(heard.put(entry.id(), entry));
  }

  void forget(String nodeId) {
    heard.remove(nodeId);
  }

  /** Returns the nodes that were heard. */
  SortedSet<Voter> voters() {
    SortedSet<Voter> voters = new TreeSet<>();
    heard.values().forEach(entry -> voters.add(entry.location().orElseThrow().voter()));
    return voters;
  }

  /** Returns all other nodes; those that were heard come last. */
  List<PeerEntry> all() {
    List<PeerEntry> all = roster.isFromCatalog() || where.joins() ? members() : unheardPeers();
    all.removeIf(entry -> heard.containsKey(entry.id()) || entry.id().equals(where.nodeId()));
    all.addAll(heard.values());
    return List.copyOf(all);
  }

  private List<PeerEntry> members() {
    List<PeerEntry> members = new ArrayList<>();
    roster
        .members()
        .forEach((member, address) ->
            members.add(
                new PeerEntry(
                    member.nodeId(),
                    address,
                    configuredUrl(address).orElse(""),
                    Optional.empty())));
    return members;
  }

  private List<PeerEntry> unheardPeers() {
    List<PeerEntry> peers = new ArrayList<>();
    for (Peer peer : where.peers())
      if (heard.values().stream().noneMatch(entry -> entry.address().equals(peer.address())))
        peers.add(
            new PeerEntry(peer.id().orElse(""), peer.address(), urlOf(peer), Optional.empty()));
    return peers;
  }

  private Optional<String> configuredUrl(String address) {
    return Optional.ofNullable(configuredUrls.get(address));
  }

  private String urlOf(Peer peer) {
    return where.urlOf(peer.host(), peer.httpPort());
  }
}
