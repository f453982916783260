package folkmoot.node.simulation;

import folkmoot.node.catalog.CatalogCodec;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.node.store.StateStore.Versioned;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.Ancestor;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * What must hold of the catalog: all nodes hear the same, the id of a group is never used again,
 * who votes in it is what the catalog says; only what was dropped is forgotten, and who has
 * forgotten it never begins it again.
 */
final class CatalogJudge {
  private record Heard(byte[] bytes, Catalog catalog) {}

  private final ViolationLog log;
  private final GroupInvariants invariants;
  private final IntFunction<RaftInvariants> ofVoters;
  private final TreeMap<Long, Heard> heard = new TreeMap<>();
  private final SortedMap<String, Configuration> begun = new TreeMap<>();
  private final SortedMap<Voter, SortedSet<String>> forgotten = new TreeMap<>();

  /** The copies that each disk has opened, by their storage names. */
  private final SortedMap<Voter, SortedMap<String, Voter>> opened = new TreeMap<>();

  private Consumer<Voter> onStep = leader -> {};
  private BiConsumer<Voter, String> onNewCopy = (copy, group) -> {};

  /** The nodes that an operator may have added or removed. */
  final Set<String> changedByOperator = new TreeSet<>();

  /**
   * @param ofVoters makes the invariants of a group that begins with so many voters
   */
  CatalogJudge(ViolationLog log, GroupInvariants invariants, IntFunction<RaftInvariants> ofVoters) {
    this.log = log;
    this.invariants = invariants;
    this.ofVoters = ofVoters;
  }

  /** The catalog of the latest version that any node has heard of. */
  Catalog latest() {
    return heard.isEmpty() ? Catalog.EMPTY : heard.lastEntry().getValue().catalog();
  }

  /** From now on this is told of each leader that takes a step of a move. */
  void onStep(Consumer<Voter> listener) {
    onStep = listener;
  }

  /** Returns the storage names of all copies that a disk has ever opened. */
  SortedSet<String> openedBy(Voter disk) {
    return new TreeSet<>(opened.getOrDefault(disk, new TreeMap<>()).keySet());
  }

  /** Tells whether this disk is a founder, or was ever added. */
  boolean wasMember(Voter disk, SortedSet<Voter> founders) {
    return founders.contains(disk)
        || heard.values().stream().anyMatch(each -> each.catalog().disks().say(disk));
  }

  /** Every group that any node ever began. */
  SortedMap<String, Configuration> begun() {
    return begun;
  }

  /** How many groups have been forgotten by a node, counted at each. */
  int forgotten() {
    return forgotten.values().stream().mapToInt(SortedSet::size).sum();
  }

  /** A node has applied this catalog. */
  void announced(Voter self, Versioned value) {
    log.note("%s hears of keyspaces as of %s", self.nodeId(), value.version());
    Heard known = heard.get(value.version());
    if (known != null) {
      log.check(
          Arrays.equals(known.bytes(), value.value()),
          "catalog: %s hears another version %s than others: %s",
          self,
          value.version(),
          CatalogCodec.decode(value.value()));
      return;
    }
    Catalog catalog = CatalogCodec.decode(value.value());
    Map.Entry<Long, Heard> before = heard.lowerEntry(value.version());
    if (before != null) checkFollows(before.getValue().catalog(), catalog);
    Map.Entry<Long, Heard> after = heard.higherEntry(value.version());
    if (after != null) checkFollows(catalog, after.getValue().catalog());
    heard.put(value.version(), new Heard(value.value(), catalog));
  }

  private void checkFollows(Catalog before, Catalog after) {
    // The seal comes with the first keyspace, and the format may be raised before that.
    boolean isBlank = before.created() == 0 && before.seal().isEmpty();
    log.check(
        after.created() >= before.created() && (isBlank || after.seal().equals(before.seal())),
        "catalog: %s does not come after %s",
        after,
        before);
    for (Keyspace keyspace : after.keyspaces().values()) {
      for (Keyspace.Group group : keyspace.groups()) {
        boolean isSame =
            before
                .group(group.id())
                .filter(old ->
                    old.equals(group)
                        || old.revision() < group.revision()
                            && old.founders().equals(group.founders()))
                .isPresent();
        log.check(
            isSame
                || keyspace.number() > before.created()
                || keyspace.number() == before.runningSplit(group.id()),
            "catalog: the id %s is used again, of %s keyspaces that were created by then",
            group.id(),
            before.created());
      }
    }
  }

  /** A node begins to keep this group, in this life. */
  void begins(Voter self, String group, Configuration configuration) {
    String storage = Keyspace.storageOf(group, self);
    log.note("%s keeps %s", self.nodeId(), storage);
    boolean isNew =
        opened.computeIfAbsent(self.disk(), first -> new TreeMap<>()).put(storage, self) == null;
    log.check(
        !forgotten.getOrDefault(self.disk(), new TreeSet<>()).contains(storage),
        "forgotten: %s begins %s anew, and had forgotten it",
        self,
        group);
    Configuration known = begun.putIfAbsent(group, configuration);
    log.check(
        known == null || known.equals(configuration),
        "catalog: %s begins %s with %s, others with %s",
        self,
        group,
        configuration,
        known);
    if (invariants.find(group).isEmpty())
      invariants.add(group, ofVoters.apply(configuration.voters().size()));
    if (known == null)
      invariants
          .find(group)
          .orElseThrow()
          .foundedBy(configuration, leader -> onStep.accept(leader));
    if (known == null) inherit(group);
    if (isNew && !configuration.isVoter(self)) onNewCopy.accept(self, group);
  }

  /** From now on this is told of each copy that a move creates, and of its group. */
  void onNewCopy(BiConsumer<Voter, String> listener) {
    onNewCopy = listener;
  }

  private void inherit(String group) {
    Keyspace keyspace = layouts(Keyspace.nameOf(group)).get(Keyspace.numberOf(group));
    if (keyspace == null) return;
    List<Ancestor> ancestors = new Ancestry(keyspace).of(group);
    if (ancestors.isEmpty()) {
      long base = keyspace.groups().get(0).versionBase();
      invariants.find(group).orElseThrow().snapshots().model().createdWith(base);
      return;
    }
    RaftInvariants parent = invariants.find(ancestors.getLast().group()).orElseThrow();
    invariants.find(group).orElseThrow().inherit(parent, keyspace.group(group).orElseThrow());
  }

  /** Returns a keyspace under each number that it has had, as it was last. */
  SortedMap<Long, Keyspace> layouts(String name) {
    SortedMap<Long, Keyspace> layouts = new TreeMap<>();
    for (Heard each : heard.values())
      each.catalog().find(name).ifPresent(keyspace -> layouts.put(keyspace.number(), keyspace));
    return layouts;
  }

  /** A node removes the states of all groups of which this is true. */
  void forgets(Voter self, Predicate<String> dropped) {
    for (String storage : openedBy(self)) {
      if (!dropped.test(storage)) continue;
      String group = Keyspace.groupOfStorage(storage);
      boolean hasLeft =
          latest().group(group).filter(now -> now.revision() > 0).isPresent()
              && !invariants
                  .find(group)
                  .orElseThrow()
                  .changes()
                  .committed()
                  .isVoter(opened.get(self).get(storage));
      log.check(
          latest().isDropped(group) || hasLeft,
          "forgotten: %s forgets %s, which was not dropped and has not moved away",
          self,
          storage);
      boolean isNews = forgotten.computeIfAbsent(self, voter -> new TreeSet<>()).add(storage);
      if (!isNews) continue;
      log.note("%s forgets %s", self.nodeId(), storage);
      invariants.find(group).orElseThrow().deleted(opened.get(self).get(storage));
    }
  }
}
