package folkmoot.node.crdt;

import folkmoot.node.engine.Engine;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.crdt.CopyRule;
import folkmoot.protocol.crdt.CrdtMessage;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.wire.WireMessage;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Knows the revision of each group that this node serves, and sends messages in its name. */
final class CrdtGroups {
  private final Voter self;
  private final CrdtDisk disk;
  private final BiConsumer<String, WireMessage> network;
  private final Supplier<Optional<Catalog>> known;
  private final SortedMap<String, CopyRule> rules = new TreeMap<>();

  CrdtGroups(
      Voter self,
      CrdtDisk disk,
      BiConsumer<String, WireMessage> network,
      Supplier<Optional<Catalog>> known) {
    this.self = self;
    this.disk = disk;
    this.network = network;
    this.known = known;
  }

  void set(Engine.SetGroups wanted) {
    rules.clear();
    wanted.groups().forEach((id, group) -> rules.put(id, new CopyRule(group, wanted.disks())));
  }

  Voter self() {
    return self;
  }

  SortedSet<String> ids() {
    return new TreeSet<>(rules.keySet());
  }

  boolean has(String group) {
    return rules.containsKey(group);
  }

  CopyRule rule(String group) {
    return rules.get(group);
  }

  /** Returns the revision by the catalog of this node. */
  long revision(String group) {
    return rule(group).group().revision();
  }

  /** Tells whether this node knew a later revision before it started. */
  boolean isBehind(String group) {
    return disk.fence(group).revision() > revision(group);
  }

  /** Tells whether the disk has the {@link Fence} of the present revision. */
  boolean isFenced(String group) {
    return disk.fence(group).revision() == revision(group);
  }

  boolean isLeaving(String group) {
    return isBehind(group) ? disk.fence(group).isLeaving() : rule(group).isLeaving(self.nodeId());
  }

  /** Sends to another node, unless the group was closed meanwhile. */
  void send(String group, String nodeId, CrdtMessage.Body body) {
    if (!has(group) || nodeId.equals(self.nodeId())) return;
    long revision = Math.max(revision(group), disk.fence(group).revision());
    network.accept(nodeId, new CrdtMessage(group, self, revision, body));
  }

  /** Returns the other nodes that keep any of the groups. */
  SortedSet<String> otherNodes() {
    SortedSet<String> nodes = new TreeSet<>();
    rules.values().forEach(rule -> nodes.addAll(rule.group().nodes()));
    nodes.remove(self.nodeId());
    return nodes;
  }

  /** Tells whether the membership of the cluster has ever changed. */
  boolean hasTopology() {
    return known.get().flatMap(Catalog::topology).isPresent();
  }

  /** Tells whether a group that was open here is no longer in the catalog. */
  boolean isDropped(String group) {
    return known.get().isPresent() && !has(group) && !exists(group);
  }

  /** Tells whether the catalog has this group, at whichever nodes. */
  boolean exists(String group) {
    return known
        .get()
        .map(catalog -> catalog.keyspaces().get(Keyspace.nameOf(group)))
        .filter(keyspace -> keyspace.groups().stream().anyMatch(each -> each.id().equals(group)))
        .isPresent();
  }
}
