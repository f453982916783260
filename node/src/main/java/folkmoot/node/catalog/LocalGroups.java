package folkmoot.node.catalog;

import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineRouter;
import folkmoot.node.engine.GroupStorage;
import folkmoot.node.engine.HeirRequest;
import folkmoot.node.engine.KeepsStates;
import folkmoot.node.engine.OpenGroups;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.engine.Mobility;
import folkmoot.protocol.engine.raft.RaftStrategy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The groups that the catalog places on this node. The engines open them; the data of a group that
 * was dropped or has moved away are deleted once the disk itself knows of it.
 */
final class LocalGroups {
  private final Keyspaces.Dependencies dependencies;
  private final OpenGroups open = new OpenGroups();
  private final KeptParents parents = new KeptParents();
  private final List<HeirRequest> ofHeirs = new ArrayList<>();
  private Catalog catalog = Catalog.EMPTY;
  private long version;
  private boolean caughtUp;
  private boolean recovered;
  private long flushed;

  LocalGroups(Keyspaces.Dependencies dependencies) {
    this.dependencies = dependencies;
  }

  /** Opens the groups of a new version of the catalog, and closes those that it does not name. */
  void apply(Catalog next, long nextVersion) {
    catalog = next;
    version = nextVersion;
    parents.follow(next, this::isHere);
    setGroups();
    tellRecovered();
    deleteDropped();
  }

  /** The catalog is not older than what this disk has seen before the node started. */
  void onCaughtUp() {
    caughtUp = true;
    tellRecovered();
    deleteDropped();
  }

  /** The catalog as it was at this index survives a crash. */
  void onFlushed(long index) {
    boolean isNews = flushed < version;
    flushed = Math.max(flushed, index);
    if (isNews) deleteDropped();
    serveHeirs();
  }

  /** An engine has closed a group that the catalog no longer names. */
  void onClosed(String group) {
    open.closed(group);
    if (catalog.group(group).filter(this::isHere).isPresent() || catalog.heirOf(group).isPresent())
      setGroups();
    deleteDropped();
    serveHeirs();
  }

  void onParentReleased(String child) {
    if (parents.release(child)) deleteDropped();
  }

  void onHeir(HeirRequest request) {
    // Only the latest inspection is still awaited.
    if (request instanceof HeirRequest.Inspect)
      ofHeirs.removeIf(
          each -> each instanceof HeirRequest.Inspect && each.heir().equals(request.heir()));
    ofHeirs.add(request);
    serveHeirs();
  }

  /** A replay applies uncommitted entries, so no crash may bring back a catalog with the parent. */
  private void serveHeirs() {
    if (version <= flushed) ofHeirs.removeIf(this::passOn);
  }

  /** Returns false if the request must wait until a former partition is closed. */
  private boolean passOn(HeirRequest request) {
    if (catalog.group(request.heir()).isEmpty()) {
      if (request instanceof HeirRequest.Divide divide) divide.then().run();
      return true;
    }
    Keyspace keyspace = catalog.find(Keyspace.nameOf(request.heir())).orElseThrow();
    boolean areClosed =
        new Ancestry(keyspace)
            .layouts().stream().flatMap(List::stream).noneMatch(each -> open.isOpen(each.group()));
    if (areClosed) dependencies.storage().tell(new GroupStorage.ForHeirs(keyspace, request));
    return areClosed;
  }

  /** Tells each engine which groups of its strategies are placed on this node. */
  void setGroups() {
    SortedMap<String, String> all = new TreeMap<>();
    for (EngineRouter.Started each : dependencies.engines().all()) {
      SortedMap<String, Keyspace.Group> groups = new TreeMap<>();
      each.engine().types().forEach(type -> groups.putAll(groupsHere(type.strategy())));
      groups
          .values()
          .removeIf(group -> !open.mayOpen(group.id(), storage(group)) || hasOpenAncestor(group));
      groups.forEach((id, group) -> all.put(id, storage(group)));
      if (each.engine() instanceof KeepsStates engine)
        engine.prepare(groups.values().stream().map(this::storage).toList());
      each.actor().tell(new Engine.SetGroups(groups, settings(groups), catalog.disks()));
    }
    open.set(all);
  }

  /** A parent may write the states of its children until it is closed. */
  private boolean hasOpenAncestor(Keyspace.Group group) {
    return catalog.find(Keyspace.nameOf(group.id())).stream()
        .flatMap(keyspace -> new Ancestry(keyspace).of(group.id()).stream())
        .anyMatch(ancestor -> open.isOpen(ancestor.group()));
  }

  private SortedMap<String, KeyspaceSettings> settings(SortedMap<String, Keyspace.Group> groups) {
    SortedMap<String, KeyspaceSettings> settings = new TreeMap<>();
    for (Keyspace keyspace : catalog.keyspaces().values())
      for (Keyspace.Group group : keyspace.groups())
        if (groups.containsKey(group.id())) settings.put(group.id(), keyspace.settings());
    return settings;
  }

  private SortedMap<String, Keyspace.Group> groupsHere(String strategy) {
    SortedMap<String, Keyspace.Group> groups = new TreeMap<>();
    if (strategy.equals(RaftStrategy.RAFT.strategy()))
      groups.put(
          Keyspace.SYSTEM,
          catalog
              .anyGroup(Keyspace.SYSTEM)
              .orElse(new Keyspace.Group(Keyspace.SYSTEM, dependencies.founders())));
    for (Keyspace keyspace : catalog.keyspaces().values()) {
      if (!keyspace.settings().strategy().equals(strategy)) continue;
      for (Keyspace.Group group : keyspace.groups()) {
        if (isHere(group)) groups.put(group.id(), group);
      }
    }
    return groups;
  }

  private void tellRecovered() {
    if (recovered || !dependencies.rule().settles(caughtUp)) return;
    recovered = true;
    SortedSet<String> groups = new TreeSet<>(List.of(Keyspace.SYSTEM));
    for (Keyspace keyspace : catalog.keyspaces().values()) {
      for (Keyspace.Group group : keyspace.groups()) {
        if (isHere(group)) groups.add(storage(group));
      }
    }
    dependencies.storage().tell(new GroupStorage.CatalogRecovered(groups));
  }

  /**
   * Deletes the data of dropped groups. If the disk did not know yet that a group was dropped, this
   * node might take it, after a crash, for a new one.
   */
  private void deleteDropped() {
    Catalog known = catalog;
    dependencies
        .onEnded()
        .accept(open.deletable(storage -> known.isDropped(Keyspace.groupOfStorage(storage))));
    if (!dependencies.rule().mayForget(caughtUp, version, flushed)) return;
    Predicate<String> deleted =
        open.deletable(storage ->
            dependencies.rule().isDropped(known, Keyspace.groupOfStorage(storage))
                || hasMovedAway(known, storage));
    Set<String> kept = parents.groups();
    dependencies
        .storage()
        .tell(
            new GroupStorage.Delete(
                deleted, storage -> kept.contains(Keyspace.groupOfStorage(storage))));
    dependencies.engines().tellAll(new Engine.DeleteGroups(deleted));
  }

  /** Other threads call this, so it reads only the catalog that it is given. */
  private boolean hasMovedAway(Catalog known, String storage) {
    String id = Keyspace.groupOfStorage(storage);
    boolean isEverywhere =
        known
            .find(Keyspace.nameOf(id))
            .flatMap(dependencies.keyspaces().types()::of)
            .filter(type -> type.mobility() == Mobility.EVERY_DISK)
            .isPresent();
    return !isEverywhere
        && known
            .group(id)
            .filter(group -> mayHaveStrayCopies(group) && group.knows(storage))
            .filter(group -> !isHere(group) || !storage(group).equals(storage))
            .isPresent();
  }

  /** A removed copy of a parent fills children, too, until its node hears of the removal. */
  private static boolean mayHaveStrayCopies(Keyspace.Group group) {
    return group.revision() > 0 || group.parentSeal().index() > 0;
  }

  private boolean isHere(Keyspace.Group group) {
    return dependencies.rule().keeps(group, dependencies.self().nodeId());
  }

  private String storage(Keyspace.Group group) {
    return group.storageOn(dependencies.self());
  }
}
