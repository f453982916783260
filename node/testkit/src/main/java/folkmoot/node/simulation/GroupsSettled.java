package folkmoot.node.simulation;

import folkmoot.node.journal.Journal;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.SimulatedSystem;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.node.store.StateStore;
import folkmoot.node.time.NodeClock;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.membership.ClockRule;
import folkmoot.protocol.placement.LeaderPlan;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.HardState;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * What must come about in the end, once all is healed: of each group of the catalog there is one
 * leader, who stays, and all its members have everything; of any other nobody has anything.
 */
final class GroupsSettled {
  private final ViolationLog log;
  private final RaftCluster cluster;
  private final GroupInvariants invariants;
  private final CatalogJudge catalogs;
  private final SortedMap<String, Integer> termsBeforeQuiet = new TreeMap<>();
  private int awaited;

  GroupsSettled(
      ViolationLog log, RaftCluster cluster, GroupInvariants invariants, CatalogJudge catalogs) {
    this.log = log;
    this.cluster = cluster;
    this.invariants = invariants;
    this.catalogs = catalogs;
  }

  /** The groups that there are, with who votes in them. */
  SortedMap<String, Configuration> groups() {
    SortedMap<String, Configuration> groups = new TreeMap<>();
    Catalog latest = catalogs.latest();
    catalogs
        .begun()
        .forEach((group, configuration) -> {
          boolean isThere = group.equals(Keyspace.SYSTEM) || latest.group(group).isPresent();
          if (isThere)
            groups.put(
                group,
                latest
                    .anyGroup(group)
                    .map(now -> Configuration.of(now.members()))
                    .orElse(configuration));
        });
    return groups;
  }

  /** From now on there should be no election any more. */
  void beginQuiet() {
    groups()
        .keySet()
        .forEach(
            group -> termsBeforeQuiet.put(group, invariants.find(group).orElseThrow().termsLed()));
  }

  /**
   * Asks every node's journal what it has of the groups that were dropped; what is not nothing is
   * found wrong as it is answered.
   */
  void inspect(SimulatedSystem system) {
    for (SimulatedMachine machine : cluster.members()) {
      if (machine.isLost() || !machine.isAlive()) continue;
      for (String group : catalogs.openedBy(machine.voter)) {
        if (isKept(group, machine.voter)) continue;
        log.check(
            !machine.disk().states().contains(group),
            "forgotten: %s still has the state of %s, which was dropped",
            machine.voter,
            group);
        awaited++;
        ActorRef<Journal.Event> answer =
            system.spawn(inspector(machine.voter, group), "inspector-" + awaited);
        cluster.running(machine).actors.journal.tell(new Journal.Open(group, answer));
      }
    }
  }

  private boolean isKept(String storage, Voter disk) {
    return storage.equals(Keyspace.SYSTEM)
        || catalogs
            .latest()
            .group(Keyspace.groupOfStorage(storage))
            .filter(group -> group.isAt(disk.nodeId()) && group.storageOn(disk).equals(storage))
            .isPresent();
  }

  private StateStore store(SimulatedMachine machine, String group) {
    return cluster.running(machine).store(group);
  }

  /** Returns what still has to happen after changes of the nodes: moves and removals. */
  List<String> unfinished() {
    return unfinished(catalogs.latest());
  }

  static List<String> unfinished(Catalog latest) {
    List<String> open = new ArrayList<>();
    PlacementRule.pending(latest, new EngineTypes(List.of(RaftStrategy.values())))
        .forEach(move -> open.add(move.toString()));
    latest
        .topology()
        .ifPresent(nodes ->
            nodes
                .disksIn(NodeEntry.State.LEAVING, NodeEntry.State.LOST)
                .forEach(node -> open.add(node + " is still leaving")));
    return open;
  }

  /** Returns the copies that have lost data, and have not caught up yet. */
  List<String> recovering() {
    List<String> open = new ArrayList<>();
    for (String group : groups().keySet()) {
      RaftInvariants of = invariants.find(group).orElseThrow();
      for (SimulatedMachine machine : cluster.members())
        if (is(Role.RECOVERING, of, machine)) open.add(machine + " still recovers " + group);
    }
    return open;
  }

  /** Returns the copies that have not applied all that is committed. */
  List<String> behind() {
    List<String> open = new ArrayList<>();
    groups()
        .forEach((group, configuration) -> {
          long committed = invariants.find(group).orElseThrow().committed().size();
          for (Voter copy : configuration.voters())
            if (!cluster.isGone(copy)
                && cluster
                    .node(cluster.member(copy))
                    .filter(node -> !node.machine.isClosing())
                    .map(node -> node.store(group))
                    .filter(store -> store.appliedIndex() == committed)
                    .isEmpty()) open.add(copy + " is behind in " + group);
        });
    return open;
  }

  /** Returns the nodes that still have to hand leaderships over. */
  List<String> unbalanced() {
    List<String> open = new ArrayList<>();
    LeaderPlan plan = LeaderPlan.of(catalogs.latest().keyspaces().values(), driftedAway());
    for (SimulatedMachine machine : cluster.members()) {
      SortedSet<String> led = new TreeSet<>(groups().keySet());
      led.removeIf(group -> !leads(invariants.find(group).orElseThrow(), machine));
      if (!plan.surplus(machine.voter.nodeId(), led).isEmpty())
        open.add(machine + " leads too many: " + led);
    }
    return open;
  }

  /**
   * Returns the nodes that leave the leaderships to the others, since their clocks have drifted. A
   * node counts only if its clock really differs from another by as much as the rule allows.
   */
  private SortedSet<String> driftedAway() {
    SortedSet<String> nodes = new TreeSet<>();
    for (SimulatedMachine machine : cluster.members()) {
      boolean isFar =
          cluster.members().stream()
              .anyMatch(other ->
                  Math.abs(other.wallMillis() - machine.wallMillis()) > ClockRule.MOST_MILLIS);
      if (isFar
          && cluster.node(machine).filter(node -> node.actors.health.hasWrongClock()).isPresent())
        nodes.add(machine.voter.nodeId());
    }
    return nodes;
  }

  private Behavior<Journal.Event> inspector(Voter voter, String group) {
    return Behaviors.receiveMessage(event -> {
      if (!(event instanceof Journal.Opened opened)) return Behaviors.same();
      awaited--;
      log.check(
          opened.hardState().equals(HardState.INITIAL)
              && opened.log().lastIndex() == 0
              && opened.log().base().index() == 0,
          "forgotten: the journal of %s still has %s, which was dropped: %s",
          voter,
          group,
          opened);
      return Behaviors.same();
    });
  }

  /** A jump counts at one node after the other, and meanwhile their leaderships move. */
  List<String> ignoredJumps() {
    return cluster.members().stream()
        .flatMap(machine -> cluster.node(machine).stream())
        .filter(node -> {
          NodeClock.Offsets clocks = node.actors.clock.offsets();
          return Math.abs(clocks.shown() - clocks.steady()) > ClockRule.JUMP_MILLIS;
        })
        .map(node -> "the jump of the clock of " + node.machine)
        .toList();
  }

  void requireAnswers() {
    if (log.none()) log.check(awaited == 0, "liveness: %s journals have not answered", awaited);
  }

  void judge() {
    groups().forEach(this::judge);
  }

  private void judge(String group, Configuration configuration) {
    RaftInvariants of = invariants.find(group).orElseThrow();
    log.check(
        of.termsLed() == termsBeforeQuiet.getOrDefault(group, 0),
        "liveness: an election in %s without a fault, %s terms led, %s before",
        group,
        of.termsLed(),
        termsBeforeQuiet.get(group));
    log.check(
        of.changes().committed().equals(configuration),
        "configuration: %s ends with %s, and the catalog has %s",
        group,
        of.changes().committed(),
        configuration);
    List<SimulatedMachine> members =
        cluster.members().stream()
            .filter(machine -> configuration.isVoter(of.replicaOn(machine.voter)))
            .filter(machine -> !machine.isLost())
            .toList();
    long leaders = members.stream().filter(machine -> leads(of, machine)).count();
    log.check(leaders == 1, "liveness: %s leaders of %s after all was healed", leaders, group);
    for (SimulatedMachine machine : members) judge(group, of, machine, members.get(0));
  }

  private static boolean leads(RaftInvariants of, SimulatedMachine machine) {
    return is(Role.LEADER, of, machine);
  }

  private static boolean is(Role role, RaftInvariants of, SimulatedMachine machine) {
    return machine.isAlive()
        && of.roleOf(of.replicaOn(machine.voter)).filter(view -> view.role() == role).isPresent();
  }

  private void judge(
      String group, RaftInvariants of, SimulatedMachine machine, SimulatedMachine first) {
    if (!machine.isAlive()) {
      log.violated("liveness: %s is down after all was healed", machine.voter);
      return;
    }
    long committed = of.committed().size();
    long knows = of.commitOf(of.replicaOn(machine.voter)).orElse(0L);
    log.check(
        knows == committed,
        "liveness: %s knows %s of %s committed entries of %s",
        machine.voter,
        knows,
        committed,
        group);
    StateStore store = store(machine, group);
    StateStore other = store(first, group);
    if (store == null || other == null) {
      log.violated("liveness: %s or %s has no state of %s", machine.voter, first.voter, group);
      return;
    }
    log.check(
        store.appliedIndex() == committed && store.contentHash() == other.contentHash(),
        "state machine safety: %s and %s have applied %s and %s of %s of %s and differ",
        machine.voter,
        first.voter,
        store.appliedIndex(),
        other.appliedIndex(),
        committed,
        group);
  }

  /** What is there in the end of the keys that were asked of a group; empty if it was dropped. */
  Optional<SortedMap<String, StateStore.Versioned>> content(String group, History history) {
    Configuration configuration = groups().get(group);
    if (configuration == null) return Optional.empty();
    RaftInvariants of = invariants.find(group).orElseThrow();
    SimulatedMachine any =
        cluster.members().stream()
            .filter(
                machine -> configuration.isVoter(of.replicaOn(machine.voter)) && machine.isAlive())
            .findFirst()
            .orElseThrow();
    SortedMap<String, StateStore.Versioned> content = new TreeMap<>();
    for (Judges.Ended each : history.ended()) {
      String key = keyOf(each.operation());
      StateStore store = store(any, group);
      store
          .get(key)
          .ifPresent(found ->
              content.put(
                  key,
                  new StateStore.Versioned(found.value(), found.version() - store.versionBase())));
    }
    return Optional.of(content);
  }

  private static String keyOf(Operation operation) {
    if (operation instanceof Operation.Put put) return put.key();
    if (operation instanceof Operation.Delete delete) return delete.key();
    return ((Operation.Read) operation).key();
  }
}
