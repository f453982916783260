package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.MachineDisk;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Takes disks below their reserve for seconds: those of members, of a spare, and of nodes that have
 * just been given a copy. A spare that was always full must not become a member, and a new copy
 * must not be written into the reserve.
 */
final class FullDisks implements Workload {
  private final ServicesWorld world;
  private final RaftCluster cluster;
  private final long reserveBytes;

  /** The disks that are full, with the groups whose copies they have been given in that time. */
  private final Map<MachineDisk, Set<String>> full = new LinkedHashMap<>();

  private final Optional<Voter> spare;

  /** The nodes must not have started. */
  FullDisks(ServicesWorld world, long reserveBytes) {
    this.world = world;
    this.cluster = world.cluster();
    this.reserveBytes = reserveBytes;
    this.spare =
        cluster.machines().voters().stream()
            .filter(cluster::isNew)
            .findFirst()
            .filter(any -> world.chance().nextBoolean());
    spare.ifPresent(disk -> fill(cluster.member(disk), "full_spare", 60_000));
  }

  @Override
  public void start() {
    world.catalogs().onNewCopy(this::onNewCopy);
    world.within(
        4000, () -> world.anyNode().ifPresent(node -> fill(node.machine, "full_member", 3000)));
    look();
  }

  private void fill(SimulatedMachine machine, String event, int forMillis) {
    MachineDisk disk = machine.disk();
    if (cluster.machines().isCalm || full.putIfAbsent(disk, new TreeSet<>()) != null) return;
    world.log().note("the disk of %s is below its reserve", machine);
    world.count("low_disk");
    world.count(event);
    disk.showAtMost(world.chance().nextLong(reserveBytes / 3, reserveBytes));
    world.after(Duration.ofMillis(forMillis), () -> free(disk));
  }

  private void free(MachineDisk disk) {
    full.remove(disk);
    disk.showAtMost(Long.MAX_VALUE);
  }

  private void onNewCopy(Voter copy, String group) {
    if (group.equals(Keyspace.SYSTEM)) return;
    SimulatedMachine machine = cluster.member(copy);
    if (world.chance().nextInt(3) == 0) fill(machine, "full_target", 2000);
    Set<String> given = full.get(machine.disk());
    if (given == null) return;
    // A node measures its free space every 100 ms, so it may take what it gets before that.
    world.after(
        Duration.ofMillis(120),
        () -> {
          if (machine.disk().staged(Keyspace.storageOf(group, copy)) == 0) given.add(group);
        });
    world
        .invariants()
        .find(group)
        .orElseThrow()
        .onInstalling((voter, index) -> judgeSnapshot(cluster.member(voter), group));
  }

  private void judgeSnapshot(SimulatedMachine machine, String group) {
    StateStore store = cluster.running(machine).store(group);
    world
        .log()
        .check(
            !full.getOrDefault(machine.disk(), Set.of()).contains(group)
                || store.appliedIndex() > 0
                || store.isRebuilding(),
            "room: %s has written a new copy of %s into its reserve",
            machine,
            group);
  }

  private void look() {
    if (cluster.machines().isCalm) {
      List.copyOf(full.keySet()).forEach(this::free);
      return;
    }
    world.within(200, this::look);
    spare.ifPresent(disk ->
        world
            .log()
            .check(
                !cluster.memberDisks().contains(disk),
                "room: the full %s has become a member",
                disk));
    if (world.anyNode().filter(node -> !node.actors.disk.use().waiting().isEmpty()).isPresent())
      world.count("copy_waits_for_room");
  }
}
