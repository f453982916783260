package folkmoot.node.simulation;

import folkmoot.node.quorum.QuorumObserver;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.quorum.Dot;
import java.time.Duration;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Lets the wall clock of one machine jump by a day for some seconds, again and again. It checks
 * that no write is dated by that clock, unless its node has started around a jump and cannot know
 * better. Even then only the key of that write may keep the wrong time.
 */
final class ClockJumps implements QuorumObserver {
  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
  private static final int LONGEST_MILLIS = 3000;

  /** A node that has run for so long before a jump knows the right time. */
  private static final int CALM_MILLIS = LONGEST_MILLIS + 1000;

  private final Machines.World world;
  private final SortedSet<String> keysAhead = new TreeSet<>();
  private Faults faults;
  private SimulatedMachine machine;
  private long wrongMillis;
  private long calmIncarnation;
  private long misledIncarnation;

  ClockJumps(Machines.World world) {
    this.world = world;
  }

  void begin(Faults running) {
    faults = running;
    machine = faults.machines().members().get(world.lots().of("clock jump", 0).nextInt(3));
    jumpLater(1);
  }

  /** Sets all clocks a day ahead for good, so that deletions of that day can be forgotten. */
  void end() {
    jumpBack();
    faults.machines().members().forEach(each -> each.skip(DAY_MILLIS));
  }

  private void jumpLater(long number) {
    Random chance = world.lots().of("clock jump", number);
    String id = "j" + number;
    int pause = CALM_MILLIS + chance.nextInt(2000);
    int forMillis = 500 + chance.nextInt(LONGEST_MILLIS - 500);
    calmIncarnation = machine.incarnation();
    faults.later(
        pause,
        () -> {
          if (faults.isToHappen(id)) jump(id, chance);
        });
    faults.later(
        pause + forMillis,
        () -> {
          jumpBack();
          jumpLater(number + 1);
        });
  }

  private void jump(String id, Random chance) {
    boolean restarts = chance.nextInt(3) == 0;
    faults.tell(id, "clock_jump", machine + " is a day ahead" + (restarts ? " and restarts" : ""));
    wrongMillis = DAY_MILLIS;
    machine.skip(wrongMillis);
    if (restarts) faults.machines().kill(machine, 50);
  }

  private void jumpBack() {
    if (machine.incarnation() != calmIncarnation) misledIncarnation = machine.incarnation();
    machine.skip(-wrongMillis);
    wrongMillis = 0;
  }

  @Override
  public void coordinated(Dot dot, String key, long timeMicros) {
    if (timeMicros / 1000 < machine.wallMillis() - wrongMillis + DAY_MILLIS / 2) return;
    boolean isMisled =
        machine.incarnation() != calmIncarnation || machine.incarnation() == misledIncarnation;
    if (wrongMillis > 0 && isMisled && dot.writer().nodeId().equals(machine.voter.nodeId()))
      keysAhead.add(key);
    world.findings().check(keysAhead.contains(key), "time: %s dates %s a day ahead", dot, key);
  }
}
