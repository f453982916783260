package folkmoot.node.simulation;

import folkmoot.node.raft.ReplicaObserver;
import folkmoot.node.simulation.machine.MachineDisk;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.node.store.AppliedPoint;
import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.split.Ancestor;
import folkmoot.protocol.split.SplitCommand;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Compares each child that a node has made after a lost majority with all that its disk had
 * acknowledged of the parent.
 */
final class RescueJudge {
  private record Place(MachineDisk disk, String group) {}

  private final SimulatedCluster cluster;
  private final ViolationLog log;
  private final Map<Place, AcknowledgedCopy> copies = new HashMap<>();
  private final Map<Place, String> storages = new HashMap<>();

  RescueJudge(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.log = cluster.world.findings();
  }

  ReplicaObserver observer(SimulatedMachine machine, Keyspace.Group group) {
    MachineDisk disk = machine.disk();
    storages.put(new Place(disk, group.id()), group.storageOn(machine.voter));
    return copyOf(disk, group.id());
  }

  private AcknowledgedCopy copyOf(MachineDisk disk, String group) {
    return copies.computeIfAbsent(
        new Place(disk, group),
        place -> new AcknowledgedCopy(() -> disk.medium(storages.get(place))));
  }

  /** A node is about to open a state. A child that was divided from its parent is still staged. */
  void onOpen(SimulatedMachine machine, String storage) {
    SortedMapStateStore.Medium medium = machine.disk().medium(storage);
    if (!medium.hasFinishedChild()) return;
    copyOf(machine.disk(), storage).startAt(medium.copyOfStaged());
    Keyspace keyspace =
        cluster
            .node(machine)
            .flatMap(node -> node.actors.keyspaces.find(Keyspace.nameOf(storage)))
            .orElse(null);
    if (keyspace == null || !cluster.hasLostMajority()) return;
    Ancestry ancestry = new Ancestry(keyspace);
    for (List<Ancestor> layout : ancestry.layouts())
      for (Ancestor parent : layout)
        if (ancestry.sealing(parent).childGroups().contains(storage))
          compare(machine, keyspace, parent, storage);
  }

  private void compare(SimulatedMachine machine, Keyspace keyspace, Ancestor parent, String group) {
    AcknowledgedCopy had = copyOf(machine.disk(), parent.group());
    long versionBase = keyspace.groups().getFirst().versionBase();
    StateStore child = SortedMapStateStore.open(machine.disk().medium(group).copyOfStaged());
    child.startVersionsAt(versionBase);
    // A term above that of the seal marks the first lost entry.
    long rescued = parent.seal().index();
    for (AppliedPoint start : child.termStarts())
      if (start.term() > parent.seal().term() && start.index() > had.stateIndex())
        rescued = start.index() - 1;
    log.check(
        rescued >= had.lastIndex(parent.seal()),
        "recovery: %s ends at entry %s of its parent, and %s had all up to %s",
        group,
        rescued,
        machine,
        had.lastIndex(parent.seal()));
    if (rescued < parent.seal().index()) cluster.machines().count("child_rescued");
    Optional<StateStore> expected = had.replay(rescued, child.termStarts(), versionBase);
    if (expected.isEmpty()) return;
    SplitCommand split = new Ancestry(keyspace).sealing(parent);
    Set<SplitJudge.Item> missing = records(expected.get(), expected.get(), split, group);
    Set<SplitJudge.Item> strangers = records(child, expected.get(), split, group);
    Set<SplitJudge.Item> common = new HashSet<>(missing);
    common.retainAll(strangers);
    missing.removeAll(common);
    strangers.removeAll(common);
    log.check(
        missing.isEmpty() && strangers.isEmpty(),
        "recovery: %s at %s lacks %s of its parent, and has %s instead",
        group,
        machine,
        missing,
        strangers);
  }

  /** Returns those of a child. A transaction that was open in the parent may go either way. */
  private static Set<SplitJudge.Item> records(
      StateStore store, StateStore parent, SplitCommand split, String child) {
    int partition = split.children().get(split.childGroups().indexOf(child));
    Set<SplitJudge.Item> items = SplitJudge.items(store);
    items.removeIf(item -> !SplitJudge.ownerOf(split, item.key()).equals(Optional.of(partition)));
    parent
        .holds()
        .holds()
        .forEach(hold -> items.removeIf(item -> hold.keys().contains(item.key())));
    return items;
  }
}
