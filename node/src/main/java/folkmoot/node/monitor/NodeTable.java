package folkmoot.node.monitor;

import folkmoot.node.membership.PeerEntry;
import folkmoot.node.settings.NodeSettings;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.client.QuorumSize;
import folkmoot.protocol.monitor.Layout;
import folkmoot.protocol.monitor.NodeReport;
import folkmoot.protocol.monitor.NodeView;
import folkmoot.protocol.monitor.Observation;
import folkmoot.protocol.monitor.ReplicaReport;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Holds what this node has heard of each node, itself included, and when. */
final class NodeTable {
  private record ReceivedReport(long nanos, NodeReport report) {}

  private static final class KnownNode {
    private final String id;
    private final Deque<ReceivedReport> recent = new ArrayDeque<>();
    private String url;
    private String address = "";
    private Optional<NodeLocation> location = Optional.empty();
    private Optional<ReceivedReport> latest = Optional.empty();

    KnownNode(String id, String url) {
      this.id = id;
      this.url = url;
    }
  }

  private final Monitor.Dependencies node;
  private final KnownNode self;
  private final SortedMap<String, KnownNode> peersById = new TreeMap<>();
  private final List<KnownNode> all = new ArrayList<>();
  private final QuorumSize writeQuorum;

  /** A link counts as broken after this time without a heartbeat. */
  private final long silenceNanos;

  private SortedSet<Voter> founders = new TreeSet<>();
  private Catalog catalog = Catalog.EMPTY;
  private Layout layout = Layout.NONE;

  NodeTable(Monitor.Dependencies node) {
    NodeSettings settings = node.settings();
    this.node = node;
    this.writeQuorum = QuorumSize.parse(settings.writeQuorum());
    this.silenceNanos =
        Math.max(Duration.ofSeconds(1).toNanos(), settings.raft().timing().checkQuorum().toNanos());
    this.self = new KnownNode(node.self().nodeId(), settings.where().url());
    self.location =
        Optional.of(new NodeLocation(node.self(), settings.region(), settings.datacenter()));
    all.add(self);
  }

  void setFounders(SortedSet<Voter> voters) {
    founders = voters;
    layout = Layout.of(founders, catalog, layout.moves());
  }

  /** Tells whether copies move, or the catalog has changed since the last observation. */
  boolean isChanging() {
    return layout.isMoving() || !latestCatalog().equals(catalog);
  }

  private Catalog latestCatalog() {
    return node.keyspaces().catalog().orElse(Catalog.EMPTY);
  }

  /** Planning the moves takes long, so it is done once for each catalog. */
  private void updateLayout() {
    Catalog latest = latestCatalog();
    boolean isNew = !latest.equals(catalog);
    catalog = latest;
    if (isNew)
      layout =
          Layout.of(founders, catalog, PlacementRule.pending(catalog, node.keyspaces().types()));
  }

  void setPeers(List<PeerEntry> peers) {
    SortedMap<String, KnownNode> before = new TreeMap<>(peersById);
    peersById.clear();
    for (PeerEntry peer : peers) {
      String id = peer.id().isEmpty() ? peer.url().replaceFirst("https?://", "") : peer.id();
      KnownNode known = before.get(id);
      // The numbers of reports begin again on a new disk.
      if (known == null
          || !known
              .location
              .map(NodeLocation::voter)
              .equals(peer.location().map(NodeLocation::voter)))
        known = new KnownNode(id, peer.url());
      known.url = peer.url();
      known.address = peer.address();
      known.location = peer.location();
      peersById.put(id, known);
    }
    all.clear();
    all.addAll(peersById.values());
    all.add(self);
  }

  /**
   * Takes a report. Returns false for a duplicate, an overtaken one, and one of an unknown node.
   */
  boolean reported(String nodeId, NodeReport report) {
    for (KnownNode known : all) {
      if (!known.id.equals(nodeId)) continue;
      // Only a recent report can block others: a restored data folder counts from a lower number.
      if (!known.recent.isEmpty()
          && known.recent.getLast().report().sequence() >= report.sequence()) return false;
      ReceivedReport received = new ReceivedReport(node.clock().nanos(), report);
      known.latest = Optional.of(received);
      known.recent.addLast(received);
      return true;
    }
    return false;
  }

  SortedSet<String> greetedPeers() {
    return peers(voter -> true);
  }

  SortedSet<String> heardPeers() {
    return peers(voter -> isRecent(node.heartbeats().heardNanos(voter)));
  }

  /** An answer to a heartbeat proves both directions of a link. */
  SortedSet<String> reachedPeers() {
    return peers(voter -> isRecent(node.heartbeats().answeredNanos(voter)));
  }

  /** Returns the peers that live, and for which messages wait because their link is full. */
  SortedSet<String> slowPeers() {
    SortedSet<String> slow = heardPeers();
    slow.removeIf(id -> !node.sendBudget().isFull(peersById.get(id).address));
    return slow;
  }

  private SortedSet<String> peers(Predicate<Voter> wanted) {
    SortedSet<String> ids = new TreeSet<>();
    for (KnownNode peer : peersById.values())
      if (peer.location.isPresent() && wanted.test(peer.location.get().voter())) ids.add(peer.id);
    return ids;
  }

  private boolean isRecent(OptionalLong nanos) {
    return nanos.isPresent()
        && node.clock().nanos() - nanos.getAsLong()
            < silenceNanos + node.heartbeats().lag().toNanos();
  }

  /** Tells whether this node reaches other nodes than its last report says. */
  boolean haveLinksChanged() {
    return self.latest.isPresent()
        && !self.latest.get().report().links().reaches().equals(reachedPeers());
  }

  boolean isAnyPeerWatched() {
    for (KnownNode peer : peersById.values())
      if (!peer.recent.isEmpty() && peer.recent.getLast().report().watched()) return true;
    return false;
  }

  /** Returns the last report of each replica of a group. */
  List<ReplicaReport> replicas(String group) {
    return all.stream()
        .flatMap(known ->
            known.latest.map(latest -> latest.report().groups().replicas().get(group)).stream())
        .toList();
  }

  Observation observe() {
    updateLayout();
    long now = node.clock().nanos();
    SortedSet<String> reached = reachedPeers();
    SortedMap<String, NodeView> views = new TreeMap<>();
    SortedMap<String, List<NodeReport>> recent = new TreeMap<>();
    for (KnownNode known : all) {
      while (!known.recent.isEmpty()
          && now - known.recent.getFirst().nanos() > Observation.WINDOW.toNanos())
        known.recent.removeFirst();
      List<NodeReport> reports = new ArrayList<>();
      for (ReceivedReport received : known.recent) reports.add(received.report());
      recent.put(known.id, reports);
      views.put(known.id, view(known, known == self || reached.contains(known.id), now));
    }
    return new Observation(
        self.id,
        views,
        recent,
        List.copyOf(catalog.keyspaces().values()),
        layout,
        node.keyspaces().types(),
        writeQuorum);
  }

  private NodeView view(KnownNode known, boolean isReachable, long now) {
    Optional<Voter> voter = known.location.map(NodeLocation::voter);
    OptionalLong heard =
        known == self
            ? OptionalLong.of(now)
            : voter.map(node.heartbeats()::heardNanos).orElse(OptionalLong.empty());
    return new NodeView(
        known.id,
        known.url,
        voter.map(Voter::diskId).orElse(""),
        known.location.map(NodeLocation::region).orElse(""),
        known.location.map(NodeLocation::datacenter).orElse(""),
        node.isSpare().test(known.id)
            ? NodeView.State.SPARE
            : layout.stateOf(known.id, voter.isPresent()),
        layout.copies().getOrDefault(known.id, 0),
        isReachable
            ? known.latest.map(latest -> latest.report().groups().leaderCount()).orElse(0)
            : 0,
        isReachable,
        heard.isPresent() ? Optional.of(millisSince(heard.getAsLong(), now)) : Optional.empty(),
        known.latest.map(latest -> millisSince(latest.nanos(), now)),
        known.latest.map(ReceivedReport::report));
  }

  private static long millisSince(long nanos, long now) {
    return Math.max(0, now - nanos) / 1_000_000;
  }
}
