package folkmoot.node.simulation.machine;

import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The machines of a simulation over all their lives: starts, crashes, kills, pauses and stops them,
 * whatever runs on them, and disturbs their disks and clocks.
 */
public final class Machines {
  private static final Duration HELLO = Duration.ofMillis(500);

  /** What all machines share. */
  public record World(
      VirtualTime time, SimulatedNetwork network, ViolationLog findings, SeededRandom lots) {
    /**
     * @param trace is told each event as a line
     */
    public static World of(long seed, Optional<Consumer<String>> trace) {
      return of(seed, seed, trace);
    }

    /** The second seed decides which of the actors that are ready takes the next step. */
    public static World of(long seed, long orderSeed, Optional<Consumer<String>> trace) {
      SeededRandom lots = new SeededRandom(seed);
      VirtualTime time = new VirtualTime(new SeededRandom(orderSeed));
      ViolationLog log =
          trace
              .map(lines -> new ViolationLog(time::nowNanos, lines))
              .orElseGet(() -> new ViolationLog(time::nowNanos));
      return new World(time, new SimulatedNetwork(time, lots), log, lots);
    }

    public void after(int millis, Runnable action) {
      time.laterForNobody(Duration.ofMillis(millis).toNanos(), action);
    }
  }

  /**
   * What a seed decides about machines.
   *
   * @param maxDrift how much faster or slower than true their clocks may run, as a share
   * @param wallSkewMillis by how much the wall clocks of two machines may differ, beside drift
   * @param connections whether the end of a process is noticed by its peers
   */
  public record Settings(
      int machines, double maxDrift, int wallSkewMillis, SimulatedConnections.Kind connections) {
    public static Settings draw(int machines, int maxSkewMillis, Random random) {
      List<SimulatedConnections.Kind> kinds = List.of(SimulatedConnections.Kind.values());
      return new Settings(
          machines,
          random.nextBoolean() ? 0.05 : 0,
          new int[] {0, 500, maxSkewMillis}[random.nextInt(3)],
          kinds.get(random.nextInt(kinds.size())));
    }
  }

  /** What runs on the machines: one process on each. */
  public interface Processes {
    /**
     * Starts the process of a machine, on what its disk has; the machine is its {@link Ending}.
     *
     * @return gets what the network delivers to the machine
     */
    Consumer<Object> start(SimulatedMachine machine);

    /** Asks the process to prepare its stop, for example to hand leadership over. */
    void prepareStop(SimulatedMachine machine);

    /** Asks the process to stop; it tells its {@link Ending} when it has. */
    void stop(SimulatedMachine machine);

    /** The process of a machine has ended, for whatever reason. */
    void ended(SimulatedMachine machine);

    /** The process of a machine does not run for a time. */
    void paused(SimulatedMachine machine, Duration span);

    /** Tells the process of a machine that the process of a peer has ended. */
    void peerDown(SimulatedMachine machine, String peer);

    /** The machine on which the others depend now, such as that of the leader, if there is one. */
    Optional<SimulatedMachine> primary();
  }

  private final VirtualTime time;
  private final SimulatedNetwork network;
  private final ViolationLog log;
  private final Processes processes;
  private final SimulatedConnections connections;
  private final SortedSet<Voter> voters = new TreeSet<>();
  private final List<SimulatedMachine> members = new ArrayList<>();
  private final SortedMap<String, Integer> counts = new TreeMap<>();
  private final List<SimulatedMachine> keptDown = new ArrayList<>();
  private boolean healed;

  /**
   * The acknowledged writes that no {@code History} has. A bundle counts once in each partition.
   */
  public long acknowledged;

  /** The faults have ended, but the load goes on. */
  public boolean isCalm;

  /** The sum of the jumps that all wall clocks make. */
  public long jumpedMillis;

  public Machines(World world, Settings settings, Processes processes) {
    this.time = world.time();
    this.network = world.network();
    this.log = world.findings();
    this.processes = processes;
    SeededRandom seededRandom = world.lots();
    voters.addAll(first(settings.machines()));
    for (Voter voter : voters) {
      double drift = 2 * seededRandom.of("drift of " + voter.nodeId(), 0).nextDouble() - 1;
      long ahead =
          seededRandom
              .of("wall clock of " + voter.nodeId(), 0)
              .nextInt(settings.wallSkewMillis() + 1);
      members.add(new SimulatedMachine(voter, 1 + drift * settings.maxDrift(), ahead, world, this));
    }
    if (settings.maxDrift() > 0) counts.put("clock_drift", members.size());
    connections = new SimulatedConnections(world, members, processes, settings.connections());
  }

  /** Returns the first machines, with their first disks. */
  public static SortedSet<Voter> first(int count) {
    SortedSet<Voter> first = new TreeSet<>();
    for (int node = 1; node <= count; node++) first.add(new Voter("node-" + node, "disk-" + node));
    return first;
  }

  /** Who they are, in the order of {@link #members}. */
  public SortedSet<Voter> voters() {
    return voters;
  }

  public List<SimulatedMachine> members() {
    return members;
  }

  public SimulatedMachine member(Voter voter) {
    return member(voter.nodeId());
  }

  public SimulatedMachine member(String nodeId) {
    return members.stream()
        .filter(each -> each.voter.nodeId().equals(nodeId))
        .findFirst()
        .orElseThrow();
  }

  /** The machine on which the others depend now, if there is one. */
  public Optional<SimulatedMachine> primary() {
    return processes.primary();
  }

  /** How often what followed from faults has happened. */
  public SortedMap<String, Integer> counts() {
    return counts;
  }

  public void count(String what) {
    counts.merge(what, 1, Integer::sum);
  }

  public void startAll() {
    members.forEach(this::start);
    connections.begin();
  }

  /** From now on disks have room. */
  public void heal() {
    healed = true;
    isCalm = true;
    connections.heal();
    for (SimulatedMachine machine : members) machine.disk().heal();
    while (!keptDown.isEmpty()) start(keptDown.remove(0));
  }

  /** The machine stops, and does not start before all is healed. */
  public void keepDown(SimulatedMachine machine) {
    keptDown.add(machine);
    crash(machine);
  }

  public boolean isKeptDown(SimulatedMachine machine) {
    return keptDown.contains(machine);
  }

  /** Tells whether a fault has begun or lasted since then. A machine that stays down is none. */
  public boolean hasFaultSince(long nanos) {
    return !isCalm || members.stream().anyMatch(machine -> hasFaultSince(machine, nanos));
  }

  private boolean hasFaultSince(SimulatedMachine machine, long nanos) {
    if (machine.endedNanos() > nanos) return true;
    if (machine.isLost() || isKeptDown(machine)) return false;
    return !machine.isAlive()
        || machine.isClosing()
        || machine.life().wasHeldWithin(time.nowNanos() - nanos)
        || machine.disk().hasFaultSince(nanos)
        || members.stream().anyMatch(other -> !network.reaches(machine.address(), other.address()));
  }

  /** Stops telling nodes that a running process has ended. */
  public void endWrongReports() {
    connections.heal();
  }

  public boolean isHealed() {
    return healed;
  }

  /** Starts a machine that is down, with what its disk has. */
  public void start(SimulatedMachine machine) {
    if (machine.isAlive() || machine.isLost() || isKeptDown(machine)) return;
    machine.begin();
    network.listen(machine.address(), processes.start(machine));
    machine.lives();
    greet(machine, machine.life());
  }

  /** Every node says Hello to all others, now and then; a peer may have waited for that. */
  private void greet(SimulatedMachine machine, VirtualTime.Life life) {
    if (machine.life() != life || !machine.isAlive()) return;
    for (SimulatedMachine other : members) {
      if (other != machine) network.greet(machine.address(), other.address());
    }
    if (network.isShunned(machine.address())) {
      time.laterForNobody(HELLO.toNanos(), () -> greet(machine, life));
    }
  }

  /** The machine stops, at once, and starts again. */
  public void crash(SimulatedMachine machine, int forMillis) {
    if (!machine.isAlive()) return;
    crash(machine);
    startAgain(machine, forMillis);
  }

  /** The machine stops, at once, until it is started. */
  public void crash(SimulatedMachine machine) {
    if (!machine.isAlive()) return;
    log.note("%s crashes", machine);
    cutOff(machine);
    crashDisk(machine);
  }

  /** The machine starts again with an empty disk. */
  public void wipe(SimulatedMachine machine) {
    crash(machine);
    machine.wipe();
    log.note("%s is wiped", machine);
    start(machine);
  }

  private void crashDisk(SimulatedMachine machine) {
    if (machine.disk().crash(machine.lot("crash"))) count("torn_write");
  }

  /** The process dies; the machine lives, and has in its cache what was not synced. */
  public void kill(SimulatedMachine machine, int forMillis) {
    if (!machine.isAlive()) return;
    kill(machine);
    startAgain(machine, forMillis);
  }

  /** The same, until the process is started. */
  public void kill(SimulatedMachine machine) {
    if (!machine.isAlive()) return;
    log.note("the process of %s dies", machine);
    cutOff(machine);
    connections.ended(machine);
    machine.disk().kill(machine.lot("kill"));
  }

  private void startAgain(SimulatedMachine machine, int afterMillis) {
    time.laterForNobody(Duration.ofMillis(afterMillis).toNanos(), () -> start(machine));
  }

  private void cutOff(SimulatedMachine machine) {
    machine.ends();
    network.silence(machine.address());
    processes.ended(machine);
  }

  public void pause(SimulatedMachine machine, int forMillis) {
    if (!machine.isAlive()) return;
    log.note("%s does not run for %s ms", machine, forMillis);
    Duration span = Duration.ofMillis(forMillis);
    processes.paused(machine, span);
    machine.life().hold(span.toNanos());
  }

  public void slowDisk(SimulatedMachine machine, int forMillis) {
    machine.disk().slow(forMillis);
  }

  public void hangDisk(SimulatedMachine machine, int forMillis) {
    machine.disk().hang(forMillis);
  }

  /** The disk has no room at all for so long. */
  public void fillDisk(SimulatedMachine machine, int forMillis) {
    fillDisk(machine, forMillis, OptionalLong.empty());
  }

  /**
   * The disk is full for so long.
   *
   * @param usable how much files may yet grow; empty if not even what they have can be overwritten
   */
  public void fillDisk(SimulatedMachine machine, int forMillis, OptionalLong usable) {
    if (machine.isAlive()) machine.disk().fill(forMillis, usable);
  }

  /** The next sync of the disk fails. */
  public void failSync(SimulatedMachine machine) {
    if (machine.isAlive()) machine.disk().failSync();
  }

  public void drift(SimulatedMachine machine, double pace) {
    machine.drift(pace);
  }

  /** Asks the process to prepare its stop; it goes on if it is not stopped. */
  public void prepareStop(SimulatedMachine machine) {
    if (!machine.isAlive()) return;
    log.note("%s is to prepare its stop", machine);
    processes.prepareStop(machine);
  }

  /** Asks the process to stop; it is started again when it has, or crashes if it does not. */
  public void stop(SimulatedMachine machine) {
    if (!machine.isAlive() || machine.isClosing()) return;
    log.note("%s is to close", machine);
    machine.isToClose();
    processes.stop(machine);
    VirtualTime.Life closing = machine.life();
    time.laterForNobody(
        Duration.ofSeconds(3).toNanos(),
        () -> {
          if (closing == machine.life()) crash(machine, 100);
        });
  }

  /**
   * The process has ended: the disk keeps all, what is not synced still at risk. Remoting has said
   * good-bye, so nobody reaches the next one on this address before that has spoken.
   */
  void closed(SimulatedMachine machine, VirtualTime.Life life) {
    if (!machine.isAlive() || life != machine.life()) return;
    log.note("%s has closed", machine);
    count("closed");
    cutOff(machine);
    connections.ended(machine);
    network.shun(machine.address());
    if (machine.disk().fails()) crashDisk(machine);
    else machine.disk().close();
    startAgain(machine, 50 + machine.lot("close").nextInt(500));
  }

  /**
   * An actor of it has failed, and with it the node, as it must when its disk does.
   *
   * @param forGood it may have forgotten a vote, and does not come back
   */
  void failed(SimulatedMachine machine, VirtualTime.Life life, boolean forGood) {
    if (!machine.isAlive() || machine.life() != life) return;
    if (forGood) {
      log.note("%s may have forgotten a vote, and stays down", machine);
      count("vote_forgotten");
      machine.staysDown();
      cutOff(machine);
    } else {
      crash(machine, 100 + machine.lot("failure").nextInt(1000));
    }
  }

  /** The node has met damage in its state, and starts again without it. */
  public void stateDamaged(SimulatedMachine machine, VirtualTime.Life life) {
    if (!machine.isAlive() || machine.life() != life) return;
    crash(machine);
    machine.disk().putStatesAside();
    startAgain(machine, 100 + machine.lot("state").nextInt(1000));
  }
}
