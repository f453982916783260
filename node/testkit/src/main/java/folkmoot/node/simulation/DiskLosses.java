package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * Takes disks and machines from a cluster that has volunteers and no operator, and judges its
 * repairs. It takes the next disk as soon as all members are ready, as a rolling update would.
 *
 * <p>Some disks come back. The waits are so short that other faults get living nodes replaced, too.
 * No repair may change the number of members or take the majority of a group, and each must end.
 */
final class DiskLosses implements Workload {
  /**
   * A repair that was checked while a disk was away may still be written so long after its return.
   */
  private static final int LATE_REPAIR_MILLIS = 7000;

  private final Machines.World world;
  private final RaftCluster cluster;
  private final Machines machines;
  private final CatalogJudge catalogs;
  private final SortedSet<Voter> founders;
  private final Random chance;
  private final int firstMillis;
  private SortedSet<Voter> members;

  /** The machine whose former disk still exists. */
  private Optional<SimulatedMachine> unmounted = Optional.empty();

  DiskLosses(
      Machines.World world, RaftCluster cluster, RaftCluster.Hosting hosting, int firstMillis) {
    this.firstMillis = firstMillis;
    this.world = world;
    this.cluster = cluster;
    this.machines = cluster.machines();
    this.catalogs = hosting.judge();
    this.founders = hosting.founders();
    this.members = founders;
    this.chance = world.lots().of("disk losses", 0);
  }

  /** Draws waits that many of the other faults outlast, so that living nodes are replaced, too. */
  static RepairOffer drawOffer(Random chance) {
    return new RepairOffer(
        Optional.of(1500L + chance.nextInt(1500)), Optional.of(1500L + chance.nextInt(3000)));
  }

  @Override
  public void start() {
    // A lost disk beside a damaged one may be a lost majority, so an operator must be at hand.
    cluster.volunteersBesideDamage =
        cluster.rescue.isPresent() && world.lots().of("volunteers", 0).nextInt(3) > 0;
    world.after(firstMillis, this::act);
  }

  private void act() {
    if (cluster.hasLostMajority()) return;
    judgeRepairs();
    machines.members().forEach(this::restartIfShutOut);
    if (isDone() && !machines.isCalm && chance.nextInt(4) == 0) {
      Voter disk = List.copyOf(members).get(chance.nextInt(members.size()));
      if (cluster.mayLoseDisk(machines.member(disk))) takeDisk(machines.member(disk));
    }
    world.after(50, this::act);
  }

  @Override
  public List<String> unfinished() {
    return isDone() ? List.of() : List.of("a lost disk is not repaired");
  }

  /** Tells whether all members have their disks, and these count in all their groups. */
  private boolean isDone() {
    Catalog catalog = catalogs.latest();
    return unmounted.isEmpty()
        && catalog.find(Keyspace.DEFAULT).isPresent()
        && catalog.topology().stream()
            .allMatch(nodes -> nodes.disksIn(NodeEntry.State.LOST).isEmpty())
        && members.stream().allMatch(disk -> !cluster.isGone(disk) && counts(disk));
  }

  private boolean counts(Voter disk) {
    return founders.contains(disk)
        || cluster
            .node(machines.member(disk))
            .filter(node ->
                node.actors.keyspaces.isKnown() && node.actors.repair.notCounting().isEmpty())
            .isPresent();
  }

  private void takeDisk(SimulatedMachine machine) {
    Voter disk = machine.voter;
    if (cluster.volunteersBesideDamage && chance.nextBoolean()) hideDamageBeside(machine);
    machines.count("disk_lost");
    machines.crash(machine);
    if (chance.nextInt(4) == 0) {
      unmounted = Optional.of(machine);
      machines.wipe(machine);
      world.after(1000 + chance.nextInt(3000), () -> mountAgain(machine, disk));
      return;
    }
    machine.staysDown();
    world.after(
        chance.nextInt(chance.nextBoolean() ? 500 : 8000),
        () -> {
          if (machine.voter.equals(disk)) machines.wipe(machine);
        });
  }

  /** The repair of the lost disk then counts on a copy that may fail at its next read. */
  private void hideDamageBeside(SimulatedMachine lost) {
    List<Voter> others = members.stream().filter(disk -> !disk.equals(lost.voter)).toList();
    SimulatedMachine other = machines.member(others.get(chance.nextInt(others.size())));
    if (chance.nextBoolean()) cluster.rot(other, chance);
    else cluster.rotState(other, chance::nextInt);
  }

  private void mountAgain(SimulatedMachine machine, Voter disk) {
    if (cluster.hasLostMajority()) return;
    judgeRepairs();
    boolean isAdmitted = members.contains(disk);
    if (isAdmitted) {
      machines.count("disk_returned");
      exchangeDisks(machine);
    }
    world.after(isAdmitted ? LATE_REPAIR_MILLIS : 0, () -> unmounted = Optional.empty());
  }

  private void exchangeDisks(SimulatedMachine machine) {
    machines.crash(machine);
    machine.mountFormerDisk();
    world.findings().note("%s is mounted again", machine.voter);
    machines.start(machine);
  }

  /** A server ends on such a disk. A removed node then comes back as a spare. */
  private void restartIfShutOut(SimulatedMachine machine) {
    if (machine.isLost() && machine.disk().isDamaged()) machines.wipe(machine);
    DiskAssignments disks = catalogs.latest().disks();
    if (disks.objectionTo(machine.voter).isEmpty() || !catalogs.wasMember(machine.voter, founders))
      return;
    if (disks.isRemoved(machine.voter.nodeId())) machines.wipe(machine);
    else exchangeDisks(machine);
  }

  private void judgeRepairs() {
    Catalog catalog = catalogs.latest();
    SortedSet<Voter> now = cluster.memberDisks();
    if (now.equals(members)) return;
    boolean hasSameNodes =
        now.stream()
            .map(Voter::nodeId)
            .toList()
            .equals(members.stream().map(Voter::nodeId).toList());
    if (now.size() == members.size()) {
      machines.count(hasSameNodes ? "disk_replaced" : "spare_used");
      machines.count("node_repaired");
      if (cluster.isAnyDamaged()) machines.count("repaired_beside_damage");
    } else {
      boolean isByOperator =
          Stream.concat(now.stream(), members.stream())
              .filter(disk -> now.contains(disk) != members.contains(disk))
              .anyMatch(disk -> catalogs.changedByOperator.contains(disk.nodeId()));
      world.findings().check(isByOperator, "repair: the members %s became %s", members, now);
    }
    members = now;
    for (Keyspace.Group group : catalog.groups())
      world
          .findings()
          .check(
              Stream.of(group.settled(), group.members())
                  .anyMatch(copies -> hasMajority(copies, catalog)),
              "repair: it has taken the majority of %s",
              group);
  }

  private boolean hasMajority(SortedSet<Voter> copies, Catalog catalog) {
    return Configuration.of(copies)
        .isQuorum(
            copy -> !cluster.isGone(copy) && catalog.disks().objectionTo(copy.disk()).isEmpty());
  }
}
