package folkmoot.node.simulation;

import folkmoot.node.NodeRules;
import folkmoot.node.catalog.CatalogCodec;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.SimulatedNetwork;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceChange;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.monitor.RepairReport;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Plays the situations in which a repair must wait, or must not. The nodes run the real catalog
 * with the Raft, PBFT and quorum engines. All of them volunteer.
 */
final class RepairStories extends SimulatedCluster {
  enum Story {
    NEW_DISK(3, 0, RepairStories::newDisk),
    COPY_MOVES_ELSEWHERE(5, 0, RepairStories::copyMovesElsewhere),
    MINORITY(3, 1, RepairStories::minority),
    MINORITY_WITH_THE_CATALOG(7, 1, RepairStories::minorityWithTheCatalog),
    NEW_LEADER(3, 1, RepairStories::newLeader),
    PAUSED_LEADER(3, 1, RepairStories::pausedLeader),
    OTHER_CHANGE(3, 0, RepairStories::otherChange),
    RESTARTING_VOLUNTEER(3, 0, RepairStories::restartingVolunteer),
    EMPTY_QUORUM_COPY(5, 0, RepairStories::emptyQuorumCopy),
    UNHEARD_BY_THE_LEADER(5, 1, RepairStories::unheardByTheLeader),
    NAMED_MEMBERS(3, 1, RepairStories::namedMembers),
    TWO_DEAD_NODES(5, 2, RepairStories::twoDeadNodes),
    TWO_DEAD_NODES_AND_A_RESTART(5, 2, RepairStories::twoDeadNodesAndARestart),
    DYING_SPARE(3, 2, RepairStories::dyingSpare),
    REDIRECTED_MOVE(5, 0, RepairStories::redirectedMove),
    ORDINARY_MOVES(5, 0, RepairStories::ordinaryMoves),
    MOVES_OF_ITS_GROUPS(4, 0, RepairStories::movesOfItsGroups),
    BUSY_CATALOG(3, 0, RepairStories::busyCatalog),
    REMOVED_MEANWHILE(7, 0, RepairStories::removedMeanwhile),
    SECOND_LOSS_OF_FIVE_COPIES(5, 0, RepairStories::secondLossOfFiveCopies),
    SECOND_LOSS_OF_THREE_COPIES(5, 0, RepairStories::secondLossOfThreeCopies),
    MOVE_ONTO_THE_SILENT_DISK(5, 1, cluster -> cluster.moveOntoTheSilentDisk(true)),
    STALLED_MOVE_ONTO_THE_SILENT_DISK(5, 1, cluster -> cluster.moveOntoTheSilentDisk(false)),
    PBFT_MEMBER(4, 1, RepairStories::pbftMember);

    private final int founders;
    private final int spares;

    @SuppressWarnings("ImmutableEnumChecker") // It has no state.
    private final Consumer<RepairStories> script;

    Story(int founders, int spares, Consumer<RepairStories> script) {
      this.founders = founders;
      this.spares = spares;
      this.script = script;
    }

    /** Returns the violations. */
    List<String> run(long seed, NodeRules rules) {
      try (RepairStories cluster = new RepairStories(this, seed, rules)) {
        cluster.startAll();
        cluster.until("it is founded", () -> cluster.catalog.find(Keyspace.DEFAULT).isPresent());
        cluster.pass(2000);
        script.accept(cluster);
        return cluster.world.findings().violations();
      }
    }
  }

  private static final int WAIT = 4000;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Story story;
  private final NodeRules rules;
  private final SortedSet<Voter> founders;
  private Catalog catalog = Catalog.EMPTY;
  private List<PlannedMove> pending = List.of();
  private long version;
  private SimulatedMachine leader;

  private RepairStories(Story story, long seed, NodeRules rules) {
    super(
        Machines.World.of(seed, Optional.empty()),
        new Machines.Settings(
            story.founders + story.spares, 0, 0, SimulatedConnections.Kind.SILENT));
    this.story = story;
    this.rules = rules;
    this.founders = Machines.first(story.founders);
  }

  // ---- the stories

  private void newDisk() {
    create("many", "raft", 6, List.of());
    create("stock", "quorum", 1, List.of());
    for (SimulatedMachine machine : members()) {
      machines().wipe(machine);
      pass(WAIT - 1000);
      require(!isMember(machine.voter), "the repair waits for its time");
      run(11_000, () -> isMember(machine.voter));
      require(isMember(machine.voter), "the repair begins within 10 s after the wait");
      until("the new disk is ready", () -> running(machine).actors.notReady().isEmpty());
      require(pending.isEmpty(), "a ready disk votes in all its groups");
    }
  }

  /** The copy of a lost disk is to move to another node, which is down. */
  private void copyMovesElsewhere() {
    List<SimulatedMachine> nodes = followers();
    SimulatedMachine lost = nodes.get(0);
    create("named", "raft", 1, nodes.subList(0, 3));
    machines().wipe(lost);
    machines().crash(nodes.get(3));
    move("named", nodes.subList(1, 4));
    until("only that move is left", () -> isMember(lost.voter) && pending.size() == 1);
    pass(2000);
    require(
        running(lost).actors.notReady().contains("named"),
        "a new disk waits while a group counts the old one");
    machines().start(nodes.get(3));
    awaitRepairBy(lost);
  }

  private void minority() {
    for (SimulatedMachine follower : followers()) machines().crash(follower);
    pass(4 * WAIT);
    members().forEach(machines()::start);
    pass(4 * WAIT);
    requireNoRepair();
  }

  /** Three of seven members have the majority of the catalog, and all copies of its keyspace. */
  private void minorityWithTheCatalog() {
    move(Keyspace.DEFAULT, members().subList(0, 3));
    until("the groups have moved", () -> catalog.topology().isPresent() && pending.isEmpty());
    members().subList(3, 7).forEach(machines()::crash);
    pass(4 * WAIT);
    require(founders.stream().allMatch(this::isMember), "a minority repairs nothing");
  }

  /** The two followers do not hear each other until one of them leads. */
  private void newLeader() {
    cut(followers().get(0), followers().get(1));
    pass(2 * WAIT);
    SimulatedMachine former = leader;
    machines().prepareStop(former);
    until("another node leads", () -> leader != former);
    pass(WAIT / 2);
    world.network().healAll();
    pass(WAIT);
    requireNoRepair();
  }

  /** The disk comes back just before its time, while the leader does not run. */
  private void pausedLeader() {
    SimulatedMachine away = followers().get(0);
    machines().crash(away);
    pass(WAIT - 1000);
    machines().pause(leader, 3000);
    machines().start(away);
    pass(3 * WAIT);
    requireNoRepair();
  }

  private void otherChange() {
    SimulatedMachine lost = followers().get(0);
    machines().wipe(lost);
    until("the repair is checked", () -> reports().contains(RepairReport.CHECKING));
    create("late", "raft", 1, List.of());
    awaitRepairBy(lost);
    require(catalog.find("late").isPresent(), "a repair undoes no other change");
  }

  private void restartingVolunteer() {
    SimulatedMachine lost = followers().get(0);
    machines().wipe(lost);
    for (int round = 0; round < 4; round++) {
      pass(WAIT / 2);
      machines().crash(lost);
      pass(WAIT / 2);
      machines().start(lost);
    }
    requireNoRepair();
    awaitRepairBy(lost);
  }

  /** A new copy cannot fetch from the second of three, which then falls silent. */
  private void emptyQuorumCopy() {
    List<SimulatedMachine> copies = followers().subList(0, 3);
    create("stock", "quorum", 1, copies);
    cut(copies.get(0), copies.get(1));
    machines().wipe(copies.get(0));
    until("the first disk is replaced", () -> isMember(copies.get(0).voter));
    machines().prepareStop(copies.get(1));
    until("its moves end", () -> pending.isEmpty());
    pass(1000);
    require(
        running(copies.get(0)).actors.notReady().contains("stock"), "an empty copy is not ready");
    requireBlocked(copies.get(1), machines()::wipe, "does not answer a majority read");
  }

  /** The leader does not hear two of three copies, which serve with the third. */
  private void unheardByTheLeader() {
    create("stock", "quorum", 1, followers());
    List<SimulatedMachine> unheard =
        catalog.find("stock").orElseThrow().groups().get(0).members().stream()
            .map(this::member)
            .toList();
    cut(leader, unheard.get(1));
    cut(leader, unheard.get(0));
    pass(4 * WAIT);
    requireNoRepair();
  }

  private void namedMembers() {
    create("named", "raft", 1, members().subList(0, 3));
    requireBlocked(followers().get(0), machines()::crash, "would lose a copy: named");
  }

  /** Each group has all five members. The network is slow, so that the moves take a while. */
  private void twoDeadNodes() {
    create("many", "raft", 12, 5, List.of());
    List<SimulatedMachine> dead = followers().subList(0, 2);
    world.network().weather(new SimulatedNetwork.Weather(0, 0, 0, 50));
    dead.forEach(machines()::crash);
    until("one is replaced", () -> dead.stream().anyMatch(each -> !isMember(each.voter)));
    pass(WAIT / 2);
    require(
        dead.stream().anyMatch(each -> isMember(each.voter)),
        "the second repair waits for the moves of the first");
    until("both are replaced", () -> dead.stream().noneMatch(each -> isMember(each.voter)));
    until("all moves end", () -> pending.isEmpty());
  }

  /** No living node remembers which formats the dead ones allow. */
  private void twoDeadNodesAndARestart() {
    members().forEach(machines()::crash);
    members().subList(2, 7).forEach(machines()::start);
    members().subList(5, 7).forEach(this::awaitRepairBy);
  }

  /** The moves to the first spare can never end. */
  private void dyingSpare() {
    create("many", "raft", 6, List.of());
    machines().crash(members().get(4));
    machines().crash(followers().get(0));
    until("the first spare is a member", () -> isMember(members().get(3).voter));
    machines().crash(members().get(3));
    machines().start(members().get(4));
    awaitRepairBy(members().get(4));
  }

  /** The first step of a move takes the vote from a lost disk. Then the move is taken back. */
  private void redirectedMove() {
    List<SimulatedMachine> copies = followers().subList(0, 3);
    SimulatedMachine unreachable = followers().get(3);
    create("named", "raft", 1, copies);
    copies.forEach(copy -> cut(copy, unreachable));
    machines().wipe(copies.get(1));
    move("named", List.of(copies.get(0), leader, unreachable));
    pass(3000);
    move("named", copies);
    pass(200);
    remove(unreachable);
    pass(500);
    world.network().healAll();
    awaitRepairBy(copies.get(1));
  }

  /** Two moves that make no progress take all slots of two nodes that the repair needs. */
  private void ordinaryMoves() {
    List<SimulatedMachine> nodes = followers();
    create("slow", "raft", 2, 1, nodes.subList(0, 1));
    cut(nodes.get(0), nodes.get(1));
    move("slow", nodes.subList(1, 2));
    pass(1000);
    machines().wipe(nodes.get(2));
    run(2 * WAIT - 1000, () -> isMember(nodes.get(2).voter));
    require(isMember(nodes.get(2).voter), "the repair waits for no ordinary move");
    until("only the ordinary moves are left", () -> pending.size() == 2);
    require(
        pending.stream().allMatch(move -> move.group().startsWith("slow") && move.isStarted()),
        "the moves of the repair pass the ordinary ones");
  }

  /** The check of so many groups takes longer than a move of one of them. */
  private void movesOfItsGroups() {
    List<SimulatedMachine> nodes = followers();
    SimulatedMachine lost = nodes.get(0);
    create("many", "raft", 128, nodes);
    world.network().weather(new SimulatedNetwork.Weather(0, 0, 0, 30));
    move("many", List.of(lost, nodes.get(1), leader));
    machines().wipe(lost);
    run(4 * WAIT, () -> isMember(lost.voter));
    require(isMember(lost.voter), "new moves let the repair go first");
    long before = version;
    pass(2000);
    require(version > before, "the moves go on after the repair");
  }

  /** The catalog changes during the check, though not for the lost disk. */
  private void busyCatalog() {
    SimulatedMachine lost = followers().get(0);
    machines().wipe(lost);
    until("the repair is checked", () -> reports().contains(RepairReport.CHECKING));
    askToCreate("late", "raft", 1, 1, List.of(leader));
    pass(400);
    require(isMember(lost.voter), "a change of other groups does not outdate the check");
    require(catalog.find("late").isPresent(), "a repair undoes no other change");
  }

  /** The node has no copies, so no move holds the repair up after the removal. */
  private void removedMeanwhile() {
    move(Keyspace.DEFAULT, members().subList(0, 3));
    until("the groups have moved", () -> catalog.topology().isPresent() && pending.isEmpty());
    SimulatedMachine lost =
        followers().stream()
            .filter(each ->
                catalog.groups().stream().noneMatch(group -> group.isAt(each.voter.nodeId())))
            .findFirst()
            .orElseThrow();
    machines().wipe(lost);
    until("the repair is checked", () -> reports().contains(RepairReport.CHECKING));
    remove(lost);
    pass(2000);
    require(catalog.topology().isPresent() && !isMember(lost.voter), "a repair undoes no removal");
  }

  /** Three copies are left, so the second repair only has to wait. */
  private void secondLossOfFiveCopies() {
    create("many", "raft", 6, 5, List.of());
    SimulatedMachine first = followers().get(0);
    SimulatedMachine second = followers().get(1);
    followers().subList(1, 4).forEach(other -> cut(first, other));
    machines().wipe(first);
    until("the first disk is replaced", () -> isMember(first.voter));
    machines().wipe(second);
    pass(2 * WAIT - 1000);
    require(!isMember(second.voter), "the second repair waits for the moves of the first");
    require(reports().contains("still moving"), "the leader says why, unlike in " + reports());
    run(WAIT, () -> isMember(second.voter));
    require(isMember(second.voter), "the second repair waits only once more");
    world.network().healAll();
    awaitRepairBy(first);
    awaitRepairBy(second);
  }

  /** The group cannot do without the second disk, which is only unmounted. */
  private void secondLossOfThreeCopies() {
    List<SimulatedMachine> copies = followers().subList(0, 3);
    SimulatedMachine first = copies.get(0);
    SimulatedMachine second = copies.get(1);
    create("named", "raft", 1, copies);
    copies.subList(1, 3).forEach(other -> cut(first, other));
    machines().wipe(first);
    until("the first disk is replaced", () -> isMember(first.voter));
    requireBlocked(second, machines()::wipe, "too few other copies of these groups answer: named");
    machines().crash(second);
    second.mountFormerDisk();
    machines().start(second);
    world.network().healAll();
    awaitRepairBy(first);
  }

  /**
   * The only copy of a group moves to a disk that all nodes hear, except for the leader. The move
   * goes on at once, or just when the repair is checked.
   */
  private void moveOntoTheSilentDisk(boolean goesOnAtOnce) {
    SimulatedMachine source = followers().get(0);
    List<SimulatedMachine> targets = followers().subList(1, 3);
    create("single", "raft", 1, 1, List.of(source));
    targets.forEach(target -> cut(source, target));
    move("single", 1, targets);
    until("the move begins", () -> pending.stream().anyMatch(PlannedMove::isStarted));
    SimulatedMachine silent = machines().member(pending.get(0).add().first());
    pass(500);
    cut(leader, silent);
    if (!goesOnAtOnce) run(3 * WAIT, () -> reports().contains(RepairReport.CHECKING));
    world.network().mend(source.address(), silent.address());
    world.network().mend(silent.address(), source.address());
    pass(4 * WAIT);
    if (goesOnAtOnce) require(isMember(silent.voter), "the disk with the only vote stays a member");
    else require(!isMember(silent.voter), "a disk that has no vote yet is replaced");
    world.network().healAll();
    until("the group has kept its majority, and its move ends", () -> pending.isEmpty());
  }

  private void pbftMember() {
    SimulatedMachine spare = members().get(4);
    create("ledger", "pbft", 1, List.of());
    require(!catalog.keys().containsKey(spare.voter.nodeId()), "a spare leaves no key behind");
    machines().crash(spare);
    requireBlocked(followers().get(0), machines()::wipe, "need a spare: ledger");
    machines().start(spare);
    awaitRepairBy(spare);
  }

  // ---- their steps

  private void create(String name, String strategy, int partitions, List<SimulatedMachine> at) {
    create(name, strategy, partitions, KeyspaceSettings.USUAL, at);
  }

  private void create(
      String name, String strategy, int partitions, int replicas, List<SimulatedMachine> at) {
    askToCreate(name, strategy, partitions, replicas, at);
    until(name + " is created", () -> catalog.find(name).isPresent());
    pass(2000);
  }

  private void askToCreate(
      String name, String strategy, int partitions, int replicas, List<SimulatedMachine> at) {
    SortedSet<String> nodeIds =
        new TreeSet<>(at.stream().map(each -> each.voter.nodeId()).toList());
    KeyspaceSettings settings = new KeyspaceSettings(strategy, replicas, partitions, nodeIds);
    askCatalog(
        leader, to -> new CatalogRequest.Create(name, settings, TIMEOUT, to), TIMEOUT, reply -> {});
  }

  private void remove(SimulatedMachine machine) {
    String nodeId = machine.voter.nodeId();
    askCatalog(
        leader, to -> new CatalogRequest.RemoveNode(nodeId, TIMEOUT, to), TIMEOUT, reply -> {});
  }

  private void move(String name, List<SimulatedMachine> targets) {
    move(name, targets.size(), targets);
  }

  private void move(String name, int replicas, List<SimulatedMachine> targets) {
    SortedSet<String> nodeIds =
        new TreeSet<>(targets.stream().map(each -> each.voter.nodeId()).toList());
    KeyspaceChange change =
        new KeyspaceChange(
            Optional.of(replicas), Optional.of(nodeIds), Optional.empty(), new TreeMap<>());
    askCatalog(
        leader, to -> new CatalogRequest.Alter(name, change, TIMEOUT, to), TIMEOUT, reply -> {});
  }

  private void cut(SimulatedMachine one, SimulatedMachine other) {
    world.network().cut(one.address(), other.address());
    world.network().cut(other.address(), one.address());
  }

  private void awaitRepairBy(SimulatedMachine volunteer) {
    until(
        volunteer + " has taken over",
        () ->
            isMember(volunteer.voter)
                && pending.isEmpty()
                && running(volunteer).actors.notReady().isEmpty());
  }

  private void requireBlocked(
      SimulatedMachine machine, Consumer<SimulatedMachine> loss, String reason) {
    Voter disk = machine.voter;
    loss.accept(machine);
    pass(4 * WAIT);
    require(isMember(disk), "the disk stays a member");
    require(reports().contains(reason), "the leader says why, unlike in " + reports());
  }

  private void requireNoRepair() {
    require(catalog.topology().isEmpty(), "all founders stay members");
  }

  private String reports() {
    return running(leader).actors.repair.reports().toString();
  }

  private List<SimulatedMachine> followers() {
    return members().stream().limit(story.founders).filter(each -> each != leader).toList();
  }

  private boolean isMember(Voter disk) {
    return catalog
        .topology()
        .map(nodes -> nodes.disksIn(NodeEntry.State.MEMBER))
        .orElse(founders)
        .contains(disk);
  }

  private void until(String what, BooleanSupplier holds) {
    run(90_000, holds);
    if (world.findings().none()) require(holds.getAsBoolean(), what);
  }

  private void require(boolean holds, String what) {
    if (world.findings().none())
      world.findings().check(holds, "repair: it is not so that %s", what);
  }

  private void pass(int millis) {
    run(millis, () -> false);
  }

  private void run(int millis, BooleanSupplier isDone) {
    long end = world.time().nowNanos() + millis * 1_000_000L;
    world.time().runUntil(end, () -> world.findings().none() && !isDone.getAsBoolean());
  }

  // ---- the cluster

  @Override
  SimulatedEnvironment environment(SimulatedMachine machine) {
    return new SimulatedEnvironment(machine, world, rules, false) {
      @Override
      public RepairOffer repairOffer() {
        return new RepairOffer(Optional.of((long) WAIT), Optional.of((long) WAIT));
      }
    };
  }

  @Override
  void onStarted(SimulatedNode node) {
    node.startCatalog(founders);
  }

  @Override
  void onRaftNotice(SimulatedNode node, RaftReplica.Notice notice) {
    if (notice instanceof RaftReplica.Leads leads && leads.group().equals(Keyspace.SYSTEM))
      leader = node.machine;
    if (notice instanceof RaftReplica.Announced told && told.value().version() > version) {
      version = told.value().version();
      catalog = CatalogCodec.decode(told.value().value());
      pending = PlacementRule.pending(catalog, node.actors.keyspaces.types());
    }
    super.onRaftNotice(node, notice);
  }
}
