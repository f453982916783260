package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.SimulatedMachine;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Injects one fault into a simulated Raft cluster: a {@link Fault}, or one that depends on roles.
 */
final class RaftFault extends Fault {
  private static final WeightedChoice<Consumer<RaftFault>> ANY =
      new WeightedChoice<Consumer<RaftFault>>()
          .with(6, Fault::slowDisk)
          .with(3, Fault::hangDisk)
          .with(2, RaftFault::hangStates)
          .with(2, Fault::failDisk)
          .with(4, Fault::crash)
          .with(2, Fault::crashAfterSending)
          .with(2, RaftFault::crashLeader)
          .with(2, Fault::kill)
          .with(4, Fault::pause)
          .with(1, Fault::longPause)
          .with(1, RaftFault::leaveBehind)
          .with(4, RaftFault::isolateLeader)
          .with(2, Fault::isolate)
          .with(2, fault -> fault.partitions.split())
          .with(1, fault -> fault.partitions.ring())
          .with(2, fault -> fault.partitions.bridge())
          .with(2, fault -> fault.partitions.cutAtRandom())
          .with(2, Fault::healLinks)
          .with(2, RaftFault::handOver)
          .with(2, Fault::stop)
          .with(1, Fault::crashAll)
          .with(4, Fault::changeWeather)
          .with(1, Fault::drift)
          .with(3, RaftFault::rot)
          .with(4, RaftFault::rotState)
          .with(3, RaftFault::obeyOldLeader);
  private static final WeightedChoice<Consumer<RaftFault>> DISKS =
      new WeightedChoice<Consumer<RaftFault>>()
          .with(6, Fault::slowDisk)
          .with(3, Fault::hangDisk)
          .with(2, RaftFault::hangStates)
          .with(2, Fault::failDisk)
          .with(3, RaftFault::rot)
          .with(4, RaftFault::rotState)
          .with(3, RaftFault::obeyOldLeader)
          .with(4, Fault::crash)
          .with(2, Fault::crashAfterSending);
  private static final WeightedChoice<Consumer<RaftFault>> LEADERS =
      new WeightedChoice<Consumer<RaftFault>>()
          .with(1, Fault::crash)
          .with(1, Fault::crashAfterSending)
          .with(1, RaftFault::crashLeader)
          .with(2, Fault::pause)
          .with(2, RaftFault::isolateLeader);
  private static final WeightedChoice<Consumer<RaftFault>> PAUSES =
      new WeightedChoice<Consumer<RaftFault>>()
          .with(2, Fault::pause)
          .with(1, RaftFault::leaveBehind);
  private static final WeightedChoice<Consumer<RaftFault>> PARTITIONS =
      new WeightedChoice<Consumer<RaftFault>>()
          .with(2, RaftFault::isolateLeader)
          .with(1, Fault::isolate)
          .with(1, fault -> fault.partitions.split())
          .with(1, fault -> fault.partitions.ring())
          .with(1, fault -> fault.partitions.bridge())
          .with(1, fault -> fault.partitions.cutAtRandom())
          .with(1, Fault::healLinks);

  private final String id;
  private final Faults faults;
  final RaftCluster cluster;
  private final Conditions conditions;

  RaftFault(String id, Random chance, Faults faults, RaftCluster cluster, Conditions conditions) {
    super(id, chance, faults, conditions.journal().reserveBytes());
    this.id = id;
    this.faults = faults;
    this.cluster = cluster;
    this.conditions = conditions;
  }

  /** Whatever the mood of this seed brings about. */
  void strike() {
    switch (conditions.mood()) {
      case DISKS -> strike(chance.nextInt(3) == 0 ? ANY : DISKS);
      case LEADERS -> strike(chance.nextInt(3) == 0 ? ANY : LEADERS);
      case PARTITIONS -> strike(chance.nextInt(3) == 0 ? ANY : PARTITIONS);
      case PAUSES -> strike(chance.nextInt(4) == 0 ? ANY : PAUSES);
      case ELECTIONS -> {
        if (chance.nextInt(3) == 0) strike(ANY);
        else slowDown(any(), 200 + chance.nextInt(1000));
      }
      case FIGURE_8 -> {
        if (chance.nextInt(20) == 0) strike(ANY);
      }
      case MIXED -> strike(ANY);
    }
  }

  private void strike(WeightedChoice<Consumer<RaftFault>> choice) {
    choice.draw(chance).accept(this);
  }

  // ---- leaders

  void crashLeader() {
    crash(primary());
  }

  private void isolateLeader() {
    partitions.isolate(primary(), "partition_leader");
  }

  /**
   * A leader does not run for just as long as the others take to elect another, and what they had
   * answered before stays on its way until they have.
   */
  void leaveBehind() {
    SimulatedMachine leader = primary();
    int forMillis = 160 + chance.nextInt(180);
    int untilReleased = 160 + chance.nextInt(forMillis);
    tell("leader_left_behind", "%s is cut off and does not run for %s ms", leader, forMillis);
    network.strand(leader.address());
    machines.pause(leader, forMillis);
    faults.later(10, () -> partitions.cutOff(leader, forMillis + chance.nextInt(300)));
    faults.later(untilReleased, () -> network.release(leader.address(), 60, chance));
  }

  private void handOver() {
    SimulatedMachine machine = primary();
    tell("hand_over", "%s is to hand over", machine);
    machines.prepareStop(machine);
  }

  // ---- new leaders

  /** Hits a new leader before its first entry is everywhere. */
  void hitNewLeader(SimulatedMachine leader) {
    int kind = chance.nextInt(8);
    if (kind < 2) return;
    tell("new_leader_hit", "the new leader %s is hit", leader);
    if (chance.nextBoolean()) slowDown(leader, 500 + chance.nextInt(1500));
    if (kind < 5) partitions.cutOff(leader, 150 + chance.nextInt(600));
    else if (kind == 5) later(0, 100, () -> partitions.cutOff(leader, 150 + chance.nextInt(600)));
    else if (kind == 6) later(5, 100, () -> crash(leader));
    else later(5, 100, () -> machines.pause(leader, 300 + chance.nextInt(500)));
  }

  /**
   * Raft §5.4.2, Figure 8. (a) A leader is cut off with its first entry; (b) so is the next one;
   * (c) the first leads again, and is cut off when its old entry is on a majority and its new one
   * is not; (d) the second is back, and may win only if it does not overwrite what is committed.
   */
  void playFigure8(SimulatedMachine leader, int act) {
    if (act == 0) {
      faults.count("figure_8");
      partitions.cutOff(leader, 450 + chance.nextInt(300));
    } else if (act == 1) {
      partitions.cutOff(leader, 2500);
    } else if (act == 2) {
      faults.note(
          id, String.format(Locale.ROOT, "%s is cut off once it has sent some messages", leader));
      network.afterSending(leader.address(), 4 + chance.nextInt(8), () -> endAct3(leader));
    }
  }

  private void endAct3(SimulatedMachine leader) {
    if (faults.isOver()) return;
    network.healAll();
    partitions.cutOff(leader, 1500);
  }

  void hitStep(SimulatedMachine leader) {
    tell("step_hit", "%s is hit between two steps of a move or a transaction", leader);
    int kind = chance.nextInt(4);
    if (kind < 3) partitions.cutOff(leader, 300 + chance.nextInt(600));
    if (kind > 0) later(0, 60, () -> crash(leader));
  }

  // ---- damage

  /** The store of the states hangs, while the journal works. */
  private void hangStates() {
    SimulatedMachine machine = victim();
    int forMillis = 1000 + chance.nextInt(3000);
    tell("hanging_state", "the states of %s hang for %s ms", machine, forMillis);
    machine.life().holdStates(forMillis * 1_000_000L);
  }

  /** A bit turns around in what was durable; mostly the node is soon started again and finds it. */
  void rot() {
    SimulatedMachine machine = any();
    if (!conditions.rots() || !cluster.rot(machine, chance)) return;
    tell("bit_rot", "a durable bit on the disk of %s turns around", machine);
    if (chance.nextInt(4) > 0) later(20, 2000, () -> recover(machine));
  }

  /** The node finds what rotted; mostly the others want its vote while it is not whole. */
  private void recover(SimulatedMachine machine) {
    int forMillis = 20 + chance.nextInt(150);
    tell("crash", "%s crashes for %s ms", machine, forMillis);
    machines.crash(machine, forMillis);
    if (chance.nextInt(3) > 0) later(forMillis, 400, () -> crash(primary()));
  }

  /**
   * A leader is cut off; when another is elected, a voter of that one finds its disk rotten when it
   * starts again, and hears only the old leader, which does not know yet that it leads no more.
   */
  private void obeyOldLeader() {
    SimulatedMachine old = primary();
    if (!conditions.rots() || old != machines.primary().orElse(null)) return;
    cutFromAll(old);
    faults.later(1200, network::healAll);
    later(220, 200, () -> bringBack(old));
  }

  private void cutFromAll(SimulatedMachine machine) {
    for (SimulatedMachine other : machines.members()) {
      if (other == machine) continue;
      network.cut(other.address(), machine.address());
      network.cut(machine.address(), other.address());
    }
  }

  private void bringBack(SimulatedMachine old) {
    SimulatedMachine next = primary();
    List<SimulatedMachine> voters =
        machines.members().stream().filter(each -> each != old && each != next).toList();
    SimulatedMachine voter = voters.get(chance.nextInt(voters.size()));
    if (next == old || !cluster.rot(voter, chance)) return;
    tell("old_leader", "%s is back at %s, whose disk rots after another's election", old, voter);
    machines.crash(voter, 20);
    cutFromAll(voter);
    network.mend(old.address(), voter.address());
    network.mend(voter.address(), old.address());
  }

  /** What is flushed of a state is damaged; now and then nobody looks before the next start. */
  void rotState() {
    SimulatedMachine machine = victim();
    if (!conditions.rots() || !cluster.rotState(machine, this::drawDamage)) return;
    tell("damaged_state", "the state on the disk of %s is damaged", machine);
    if (chance.nextInt(3) > 0) later(20, 1000, () -> crash(machine));
  }

  /** As often all of it as one record. */
  private int drawDamage(int choices) {
    return chance.nextBoolean() ? choices - 1 : chance.nextInt(choices);
  }
}
