package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Adds, removes, wipes and replaces nodes while other faults happen. It repeats each request at any
 * node until it has an answer, and does not wait for moves to end.
 *
 * <p>{@code --strategy membership} runs five machines with the catalog and several Raft groups.
 * Leaders fail between the steps of a move. The simulation also checks:
 *
 * <ul>
 *   <li>Each replica uses the last configuration in its log, and each commit has a majority of that
 *       configuration.
 *   <li>No replica is deleted while it is a voter, and none comes back under its old id.
 *   <li>Every move ends, old replicas are deleted, and leaders are balanced.
 * </ul>
 *
 * <p>{@code --strategy alter} keeps the nodes, and changes the {@code replicas} of all keyspaces
 * between 1 and 5 instead. It damages no data on disks.
 */
final class SimulatedOperator implements Workload {
  /** The kind of cluster that a seed has. No kind loses more copies than its groups can bear. */
  enum Scene {
    /** There are groups of one and two copies, so no disk is lost or damaged. */
    SMALL,
    /** Disks are wiped and machines die, one at a time. */
    LOSSES,
    /** Disks are damaged, one at a time. */
    DAMAGE;

    int fewestNodes() {
      return this == SMALL ? 1 : 3;
    }
  }

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** No node, even one that was paused, still counts a machine as alive after this time. */
  private static final Duration SURELY_SILENT =
      SimulatedEnvironment.PRESENCE.plus(TIMEOUT).plusMillis(500);

  private final Machines.World world;
  private final RaftCluster cluster;
  private final Machines machines;
  private final CatalogJudge catalogs;
  private final SortedSet<Voter> founders;
  private final Scene scene;
  private final Random chance;

  private final GroupsSimulation.Plan plan;
  private boolean isAsking;

  SimulatedOperator(
      Machines.World world,
      RaftCluster cluster,
      RaftCluster.Hosting hosting,
      Scene scene,
      GroupsSimulation.Plan plan) {
    this.plan = plan;
    this.world = world;
    this.cluster = cluster;
    this.machines = cluster.machines();
    this.catalogs = hosting.judge();
    this.founders = hosting.founders();
    this.scene = scene;
    this.chance = world.lots().of("operator", 0);
  }

  @Override
  public void start() {
    if (cluster.hasLostMajority()) return;
    for (SimulatedMachine machine : machines.members()) {

      // A removed node stops. Its machine can be added again with an empty disk.
      if (catalogs.wasMember(machine.voter, founders)
          && catalogs.latest().disks().isRemoved(machine.voter.nodeId())) machines.wipe(machine);
    }
    if (!isAsking && catalogs.latest().find(Keyspace.DEFAULT).isPresent()) act();
    world.after(20 + chance.nextInt(chance.nextBoolean() ? 100 : 1000), this::start);
  }

  /** No request may stay open, and all members must have their disks. */
  @Override
  public List<String> unfinished() {
    return isAsking || members().stream().anyMatch(cluster::isGone)
        ? List.of("the operator has no answer")
        : List.of();
  }

  private SortedSet<Voter> members() {
    return cluster.memberDisks();
  }

  private void act() {
    Optional<Voter> gone = members().stream().filter(cluster::isGone).findFirst();
    if (gone.isPresent()
        && !plan.has(WorkloadKind.REPAIRS)
        && (machines.isCalm || chance.nextBoolean())) {
      repair(machines.member(gone.get()));
      return;
    }
    if (machines.isCalm || !plan.has(WorkloadKind.MEMBERSHIP)) return;
    SimulatedMachine machine = machines.members().get(chance.nextInt(machines.members().size()));
    String nodeId = machine.voter.nodeId();
    catalogs.changedByOperator.add(nodeId);
    if (!members().contains(machine.voter))
      ask("node_added", replyTo -> new CatalogRequest.AddNode(nodeId, TIMEOUT, replyTo));
    else if (chance.nextInt(3) == 0) hit(machine);
    else if (members().size() > scene.fewestNodes()) remove(nodeId);
  }

  private void hit(SimulatedMachine machine) {
    if (scene == Scene.SMALL && chance.nextBoolean()) {
      machines.crash(machine, 4000 + chance.nextInt(2000));
      // The operator waits, and then removes the wrong node.
      isAsking = true;
      world.after(
          (int) SURELY_SILENT.plusMillis(200).toMillis(),
          () ->
              remove(
                  machine.voter.equals(members().first())
                      ? members().last().nodeId()
                      : members().first().nodeId()));
    }
    if (scene != Scene.LOSSES || plan.has(WorkloadKind.REPAIRS) || !cluster.mayLoseDisk(machine))
      return;
    machines.count("disk_lost");
    machines.crash(machine);
    machine.staysDown();
  }

  private void repair(SimulatedMachine machine) {
    String nodeId = machine.voter.nodeId();
    if (members().size() > scene.fewestNodes() && chance.nextBoolean()) {
      remove(nodeId);
      return;
    }
    if (machine.isLost()) machines.wipe(machine);
    Optional<String> disk = Optional.of(machine.voter.diskId());
    ask("node_replaced", replyTo -> new CatalogRequest.Replace(nodeId, disk, TIMEOUT, replyTo));
  }

  private void remove(String nodeId) {
    ask("node_removed", replyTo -> new CatalogRequest.RemoveNode(nodeId, TIMEOUT, replyTo));
  }

  private void ask(String kind, Function<ActorRef<CatalogReply>, CatalogRequest> request) {
    if (cluster.hasLostMajority()) return;
    isAsking = true;
    SimulatedMachine at = machines.members().get(chance.nextInt(machines.members().size()));
    SortedSet<Voter> before = members();
    cluster.askCatalog(
        at,
        request,
        TIMEOUT.plusMillis(100),
        told ->
            told.filter(reply ->
                    !(reply instanceof CatalogReply.Unknown
                        || reply instanceof CatalogReply.Unavailable))
                .ifPresentOrElse(
                    reply -> onAnswer(kind, reply, at, before),
                    () -> world.after(200, () -> ask(kind, request))));
  }

  private void onAnswer(
      String kind, CatalogReply reply, SimulatedMachine at, SortedSet<Voter> before) {
    isAsking = false;
    boolean isAccepted =
        reply instanceof CatalogReply.Nodes || reply instanceof CatalogReply.Replaced;
    machines.count(isAccepted ? kind : "request_refused");
    if (isAccepted) machines.count("nodes_changed");
    if (isAccepted
        && before.stream().anyMatch(disk -> !members().contains(disk) && keepsDefault(disk))
        && members().size() < before.size()
        && !at.life().wasHeldWithin(SURELY_SILENT.toNanos())) checkRemoval();
  }

  /** A new member has no copy yet while an earlier move is under way. Its removal harms nothing. */
  private boolean keepsDefault(Voter disk) {
    return catalogs
        .latest()
        .find(Keyspace.DEFAULT)
        .orElseThrow()
        .groups()
        .get(0)
        .isAt(disk.nodeId());
  }

  /** The keyspace {@code default} moves to all members, so a majority of them must be alive. */
  private void checkRemoval() {
    long since = world.time().nowNanos() - SURELY_SILENT.toNanos();
    world
        .findings()
        .check(
            Configuration.of(members())
                .isQuorum(disk ->
                    machines.member(disk).endedNanos() >= since || machines.member(disk).isAlive()),
            "removal: it was accepted, and no majority of %s is alive",
            members());
  }
}
