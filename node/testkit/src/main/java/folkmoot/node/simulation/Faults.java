package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SeededRandom;
import folkmoot.node.simulation.machine.SimulatedNetwork;
import folkmoot.node.simulation.machine.SimulatedNetwork.Weather;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.node.simulation.machine.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * When something goes wrong in a simulation, as the seed draws it: one fault after the other by the
 * clock. Each has its own id and its own source of chance.
 */
abstract class Faults {
  private final VirtualTime time;
  private final SimulatedNetwork network;
  private final Machines machines;
  private final ViolationLog log;
  private final Selection selection;
  private final int pauseMillis;
  private final SeededRandom seededRandom;
  private final SortedMap<String, Integer> counts = new TreeMap<>();
  private final List<Simulation.Event> happened = new ArrayList<>();
  private final SortedSet<String> drawn = new TreeSet<>();
  private BooleanSupplier admits = () -> true;
  private long scheduled;
  private boolean over;

  /**
   * @param pauseMillis longest pause between two faults
   */
  Faults(Machines.World world, Machines machines, Selection selection, int pauseMillis) {
    this.time = world.time();
    this.network = world.network();
    this.log = world.findings();
    this.seededRandom = world.lots();
    this.machines = machines;
    this.selection = selection;
    this.pauseMillis = pauseMillis;
  }

  /** Something of what the simulation knows goes wrong. */
  abstract void strike(String id, Random chance);

  final Machines machines() {
    return machines;
  }

  final SimulatedNetwork network() {
    return network;
  }

  /** How often each kind has happened; those of machines and the network included. */
  SortedMap<String, Integer> counts() {
    SortedMap<String, Integer> all = new TreeMap<>(counts);
    machines.counts().forEach((kind, count) -> all.merge(kind, count, Integer::sum));
    if (network.stragglers().came() > 0) all.put("late_frame", network.stragglers().came());
    if (network.fullLinks() > 0) all.put("full_link", network.fullLinks());
    return all;
  }

  /** What has happened, in order. */
  final List<Simulation.Event> happened() {
    return happened;
  }

  /** Returns the ids of the selected faults that were never drawn. */
  final SortedSet<String> unmet() {
    SortedSet<String> unmet = new TreeSet<>();
    selection.faults().ifPresent(unmet::addAll);
    unmet.removeAll(drawn);
    return unmet;
  }

  /** The seed has drawn a fault: true if it is to happen. */
  final boolean isToHappen(String id) {
    return isSelected(id) && admits.getAsBoolean();
  }

  /** Does the same for a fault that needs no admission. */
  final boolean isSelected(String id) {
    drawn.add(id);
    return selection.hasFault(id);
  }

  /** From now on a fault that is drawn happens only if this agrees. */
  final void admit(BooleanSupplier condition) {
    admits = condition;
  }

  /** One fault after the other, until all is healed. */
  final void begin() {
    network.stragglers().begin();
    next();
    if (network.smallLinks().isPresent()) narrowLater(1);
  }

  /** Narrow links come and go beside the other faults, so that those stay as they are drawn. */
  private void narrowLater(long number) {
    Random chance = seededRandom.of("narrow link", number);
    String id = "n" + number;
    int pause = 1 + chance.nextInt(2000);
    int forMillis = 500 + chance.nextInt(4000);
    later(
        pause,
        () -> {
          if (isToHappen(id)) new Fault(id, chance, this, 0).narrowLinks(forMillis);
        });
    later(
        pause + forMillis,
        () -> {
          network.widenAll();
          narrowLater(number + 1);
        });
  }

  private void next() {
    long number = ++scheduled;
    Random chance = seededRandom.of("fault", number);
    time.laterForNobody(
        Duration.ofMillis(30 + chance.nextInt(pauseMillis)).toNanos(),
        () -> {
          if (over) return;
          String id = "f" + number;
          if (isToHappen(id)) strike(id, chance);
          next();
        });
  }

  final void heal() {
    over = true;
    log.note("all is healed");
    calmNetwork();
    machines.heal();
  }

  /** Ends the faults that need admission, and heals the network. The load goes on. */
  final void calmDown() {
    machines.isCalm = true;
    admit(() -> false);
    calmNetwork();
  }

  private void calmNetwork() {
    network.healAll();
    network.weather(Weather.FAIR);
    network.stragglers().end();
    network.widenAll();
  }

  final boolean isOver() {
    return over;
  }

  /** Something is about to go wrong. */
  final void tell(String id, String kind, String what) {
    count(kind);
    note(id, what);
  }

  /** Something lies in wait. */
  final void note(String id, String what) {
    happened.add(new Simulation.Event(id, Duration.ofNanos(time.nowNanos()), what));
    log.note("fault %s: %s", id, what);
  }

  final void count(String kind) {
    counts.merge(kind, 1, Integer::sum);
  }

  final void later(int millis, Runnable action) {
    time.laterForNobody(
        Duration.ofMillis(millis).toNanos(),
        () -> {
          if (!over) action.run();
        });
  }
}
