package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.MachineDisk;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.Staging;
import folkmoot.node.store.StateSnapshot;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.Division;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitFailure;
import folkmoot.protocol.split.SplitProgress;
import folkmoot.protocol.split.SplitRules;
import folkmoot.protocol.split.SplitStage;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Judges the splits of a keyspace by what the stores and the disks of its replicas have. */
final class SplitJudge {
  private static final ScanRange ALL =
      new ScanRange("", Optional.empty(), Integer.MAX_VALUE, Integer.MAX_VALUE);

  private static final Duration MOST_SEALED = Duration.ofSeconds(15);

  /** A fault may still make a split fail that begins so much later. */
  private static final Duration AFTERMATH = Duration.ofSeconds(5);

  record Item(String key, long version, ByteBuffer value) {}

  private final SimulatedCluster cluster;
  private final ViolationLog log;
  private final String name;
  private final BiConsumer<String, SimulatedMachine> onStep;
  private final Set<String> steps = new HashSet<>();
  private final Map<StateStore, SplitProgress> progress = new HashMap<>();
  private final Map<String, Long> hashesOfChildren = new HashMap<>();

  /** The disks that have finished each child. */
  private final Map<String, Set<Voter>> finishers = new HashMap<>();

  private long layout;

  /** The number of the running split, or 0, and since when that has been so. */
  private long running;

  private long beganNanos;
  private long servedNanos;

  /** The members of each partition when the running split began. */
  private List<SortedSet<Voter>> replicas = List.of();

  /** A disk was given up during the running split. The moves of that repair go first. */
  private boolean hasMetRepair;

  private DiskAssignments disks = DiskAssignments.NONE;

  /** Creates one that tells {@code onStep} of each step of a split, and who has taken it first. */
  SplitJudge(
      SimulatedCluster cluster, String keyspace, BiConsumer<String, SimulatedMachine> onStep) {
    this.cluster = cluster;
    this.log = cluster.world.findings();
    this.name = keyspace;
    this.onStep = onStep;
  }

  /** Looks now, and again and again until all is healed. */
  void follow() {
    if (cluster.machines().isHealed()) return;
    Keyspace latest = cluster.latestCatalog().find(name).orElse(null);
    cluster.world.after(latest != null && latest.splits().isSwitching() ? 2 : 10, this::follow);
    if (latest == null) return;
    for (SimulatedMachine machine : cluster.members()) {
      lookAtDisk(machine, latest);
      cluster.node(machine).ifPresent(node -> lookAtNode(node, latest));
    }
    if (latest.number() != layout && new Ancestry(latest).wasSplit())
      latest.groups().forEach(this::judgeSwap);
    layout = latest.number();
  }

  /** Returns the stage and the percentage that each replica has reached in one split. */
  Map<String, Long> marks(long split) {
    Map<String, Long> marks = new TreeMap<>();
    for (SimulatedMachine machine : cluster.members())
      for (Keyspace.Group group : cluster.latestCatalog().find(name).orElseThrow().groups())
        storeOf(machine, group)
            .map(StateStore::split)
            .filter(now -> now.command().number() == split)
            .ifPresent(now -> {
              String copy = group.id() + " at " + machine;
              marks.put(copy, (long) now.percent());
              marks.put(copy + " is " + now.command().stage() + " and " + now.fill(), 1L);
            });
    return marks;
  }

  /** Only a fault may make a split fail, or keep a keyspace sealed for long. */
  void checkFailureAndSeal(Keyspace latest, long faultNanos) {
    long now = log.nowNanos();
    hasMetRepair |=
        !cluster.latestCatalog().disks().equals(disks)
            || cluster.latestCatalog().topology().stream()
                .anyMatch(nodes -> !nodes.disksIn(NodeEntry.State.LOST).isEmpty());
    disks = cluster.latestCatalog().disks();
    if (running != 0 && running != latest.splits().runningNumber())
      latest
          .splits()
          .failure()
          .filter(cause -> cause != SplitFailure.CANCELLED)
          .ifPresent(cause -> checkFailure(cause, latest, faultNanos));
    if (running != latest.splits().runningNumber()) {
      beganNanos = now;
      replicas = replicasOf(latest);
    }
    if (running == 0 || running != latest.splits().runningNumber()) hasMetRepair = false;
    running = latest.splits().runningNumber();
    if (latest.groups().stream().noneMatch(this::isSealed)) servedNanos = now;
    log.check(
        now - Math.max(servedNanos, faultNanos) <= MOST_SEALED.toNanos(),
        "progress: %s has been sealed for %s s without a fault: %s",
        name,
        MOST_SEALED.toSeconds(),
        latest);
  }

  private void checkFailure(SplitFailure cause, Keyspace latest, long faultNanos) {
    boolean blamesReplicas = cause == SplitFailure.MEMBERS;
    log.check(
        !blamesReplicas || !replicasOf(latest).equals(replicas),
        "progress: a split of %s has failed for its replicas, which are still %s",
        name,
        replicas);
    log.check(
        faultNanos >= beganNanos - AFTERMATH.toNanos() || (blamesReplicas && hasMetRepair),
        "progress: a split of %s has failed without a fault: %s",
        name,
        cause.reason());
  }

  private static List<SortedSet<Voter>> replicasOf(Keyspace keyspace) {
    return keyspace.groups().stream().map(Keyspace.Group::members).toList();
  }

  /** A child serves nothing either, until it has applied an entry of its own. */
  private boolean isSealed(Keyspace.Group group) {
    return cluster.members().stream()
        .flatMap(machine -> storeOf(machine, group).stream())
        .max(Comparator.comparingLong(StateStore::appliedIndex))
        .filter(store ->
            store.split().command().stage() == SplitStage.SEALED
                || (group.parentSeal().index() > 0
                    && store.appliedIndex() <= group.parentSeal().index()))
        .isPresent();
  }

  private Optional<StateStore> storeOf(SimulatedMachine machine, Keyspace.Group group) {
    return cluster.node(machine).flatMap(node -> node.openStore(group.id()));
  }

  private void judgeSwap(Keyspace.Group child) {
    Set<Voter> nodes = finishers.getOrDefault(child.id(), Set.of());
    log.check(
        2 * nodes.size() > child.founders().size(),
        "split: %s is created, and only %s have finished it",
        child.id(),
        nodes);
  }

  private void lookAtDisk(SimulatedMachine machine, Keyspace latest) {
    for (int partition = 0; partition < latest.groups().size(); partition++) {
      Keyspace.Group group = latest.groups().get(partition);
      // A new disk follows the group of the lost one, but founds none of its children.
      if (group.members().stream().map(Voter::disk).noneMatch(machine.voter::equals)) continue;
      if (latest.splits().isSwitching())
        for (String child :
            new Ancestry(latest).command(partition, SplitStage.SEALED).childGroups())
          lookAtChild(machine, child);
      if (group.parentSeal().index() > 0 && group.revision() == 0) lookAtChild(machine, group.id());
    }
  }

  private void lookAtChild(SimulatedMachine machine, String child) {
    MachineDisk disk = machine.disk();
    Set<Voter> nodes = finishers.computeIfAbsent(child, first -> new TreeSet<>());
    boolean isStaged = disk.staged(child) > 0;
    // Nobody counts on a fetched snapshot until it is installed, so a restart may discard it.
    if (disk.flushed(child) > 0 || (isStaged && disk.medium(child).hasFinishedChild()))
      nodes.add(machine.voter);
    else if (!isStaged)
      log.check(
          !nodes.contains(machine.voter) || disk.stateIsRotten(),
          "split: %s has destroyed the finished %s",
          machine,
          child);
  }

  private void lookAtNode(SimulatedNode node, Keyspace latest) {
    Keyspace known = node.actors.keyspaces.find(name).orElse(null);
    if (known == null) return;
    if (new Ancestry(known).wasSplit()) step(known.number(), "swapped", node);
    known
        .splits()
        .running()
        .ifPresent(
            split -> step(split.number(), split.isSwitching() ? "switching" : "recorded", node));
    for (Keyspace.Group group : known.groups()) {
      StateStore store = node.openStore(group.id()).orElse(null);
      if (store == null) continue;
      if (group.parentSeal().index() > 0 && store.appliedIndex() > 0)
        step(known.number(), "installed", node);
      SplitProgress now = store.split();
      SplitProgress before =
          Objects.requireNonNullElse(progress.put(store, now), SplitProgress.NONE);
      if (now.equals(before)) continue;
      log.note("%s has %s", node.machine, now);
      judgeStage(before.command(), now.command(), latest);
      if (now.command().stage() == SplitStage.SEALED && !node.machine.disk().stateIsRotten())
        judgeSealed(store, node.machine);
      else
        log.check(
            now.fill() != SplitProgress.Fill.FINISHED || now.seal().index() > 0,
            "split: %s has finished the children of %s without a seal",
            node.machine,
            group.id());
      step(now.command().number(), now.command().stage().name(), node);
      if (now.fill() != SplitProgress.Fill.COPYING)
        step(now.command().number(), now.fill().name(), node);
    }
  }

  private void step(long split, String step, SimulatedNode node) {
    if (steps.add(step + split))
      cluster.world.after(0, () -> onStep.accept(step.toLowerCase(Locale.ROOT), node.machine));
  }

  private void judgeStage(SplitCommand before, SplitCommand now, Keyspace latest) {
    log.check(
        now.equals(before) || SplitRules.STANDARD.stages().follows(now, before),
        "split: a parent goes back from %s to %s",
        before,
        now);
    log.check(
        now.isRunning()
            || (now.number() != latest.splits().runningNumber() && now.number() != latest.number()),
        "split: the catalog has not cancelled %s",
        now);
  }

  private void judgeSealed(StateStore parent, SimulatedMachine machine) {
    SplitProgress sealed = parent.split();
    Set<Item> items = items(parent);
    log.check(
        parent.holds().holds().isEmpty() && parent.holds().freeze().isEmpty(),
        "split: a parent is sealed with %s",
        parent.holds());
    log.check(
        items.stream().noneMatch(item -> item.key().startsWith("e/" + EntityKeys.OUTBOXES)),
        "split: a parent is sealed with an outgoing message");
    List<String> children = sealed.command().childGroups();
    // After a restart, a parent may run beside children that have gone on.
    if (children.stream().anyMatch(child -> machine.disk().staged(child) != sealed.seal().index()))
      return;
    Set<Item> missing = new LinkedHashSet<>(items);
    for (int child = 0; child < children.size(); child++)
      missing.removeAll(judgeChild(parent, items, child, machine));
    // What a partition knows of the outboxes of the others ends with them.
    missing.removeIf(item -> item.key().startsWith("w/") || item.key().startsWith("a/"));
    log.check(missing.isEmpty(), "lost: none of %s at %s has %s", children, machine, missing);
    cluster.machines().count("children_compared");
  }

  /** Returns the keys of a finished child. */
  private Set<Item> judgeChild(
      StateStore parent, Set<Item> ofParent, int place, SimulatedMachine machine) {
    SplitCommand split = parent.split().command();
    String group = split.childGroups().get(place);
    SortedMapStateStore.Medium medium = machine.disk().medium(group);
    long hash = medium.stagedHash().orElseThrow();
    log.check(
        hashesOfChildren.computeIfAbsent(group, first -> hash) == hash,
        "split: %s has finished another %s than others",
        machine,
        group);
    try (StateStore child = SortedMapStateStore.open(medium.copyOfStaged())) {
      Set<Item> items = items(child);
      for (Item item : items)
        log.check(
            ofParent.contains(item) && mayHave(split, place, item.key()),
            "stranger: %s at %s has %s",
            group,
            machine,
            item);
      long expired = child.size() - items.size();
      log.check(
          expired >= 0 && expired <= exactSize(parent) - ofParent.size(),
          "split: %s counts %s keys, and has %s",
          group,
          child.size(),
          items.size());
      return items;
    }
  }

  /** The size of a state may lag, but that of its copy does not. */
  private static long exactSize(StateStore state) {
    if (state.isSizeExact()) return state.size();
    try (StateStore copy = SortedMapStateStore.open(new SortedMapStateStore.Medium());
        StateSnapshot snapshot = state.snapshot()) {
      Staging staging = copy.stage();
      while (true) {
        byte[] piece = snapshot.read(1 << 16).orElseThrow();
        if (piece.length == 0) break;
        staging.write(piece);
      }
      staging.complete();
      copy.install();
      return copy.size();
    }
  }

  private static boolean mayHave(SplitCommand split, int place, String key) {
    return ownerOf(split, key).map(split.children().get(place)::equals).orElse(true);
  }

  /** Where the other records of entities belong shows in what their judges find. */
  static Optional<Integer> ownerOf(SplitCommand split, String key) {
    Optional<String> entity =
        key.startsWith("n/")
            ? Optional.of(key.substring(2))
            : EventKeys.ownerOf(key).map(EntityId::toString);
    Partitioning partitioning =
        split.division() == Division.TAG ? Partitioning.TAG : Partitioning.KEY;
    return (split.division() == Division.ENTITY ? entity : Optional.of(key))
        .map(owner -> partitioning.partitionOf(owner, split.partitions()));
  }

  static Set<Item> items(StateStore store) {
    return store.scan(ALL).items().stream()
        .map(item -> new Item(item.key(), item.version(), ByteBuffer.wrap(item.value())))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Returns what the splits have left behind, and what has yet to move. */
  List<String> unfinished() {
    Keyspace latest = cluster.latestCatalog().find(name).orElseThrow();
    List<String> open = new ArrayList<>();
    PlacementRule.pending(cluster.latestCatalog(), new EngineTypes(List.of(RaftStrategy.values())))
        .forEach(move -> open.add(move.toString()));
    for (SimulatedMachine machine : cluster.members())
      for (String storage : machine.disk().states()) {
        String group = Keyspace.groupOfStorage(storage);
        if (machine.isLost() || !Keyspace.nameOf(group).equals(name)) continue;
        if (latest.group(group).isEmpty() || machine.disk().staged(storage) > 0)
          open.add(machine + " keeps a former or staged " + storage);
        else if (cluster
            .node(machine)
            .flatMap(node -> node.openStore(group))
            .filter(store -> store.appliedIndex() > 0 && !store.split().command().isRunning())
            .isEmpty()) open.add(machine + " does not serve " + storage);
      }
    return open;
  }
}
