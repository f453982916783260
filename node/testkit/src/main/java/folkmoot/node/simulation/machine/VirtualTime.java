package folkmoot.node.simulation.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * One thread's whole world: what can run now, and what happens later. The seed chooses what runs
 * next; time passes only when nobody has work. Everything belongs to an owner, one life of one
 * node, so that a life can be ended or held without asking it.
 */
public final class VirtualTime {
  /** Owner of what belongs to no node: clients, faults, the network. */
  static final String NOBODY = "";

  /** One life of a node, from a start to its end: what it does, and when. */
  public final class Life {
    private final String name;
    private boolean ended;
    private long heldUntil = Long.MIN_VALUE / 2;
    private long statesHeldUntil = Long.MIN_VALUE / 2;
    private double pace = 1;
    private LongSupplier diskDelayNanos = () -> 0;
    private LongSupplier diskUseNanos = () -> 0;

    private Life(String name) {
      this.name = name;
    }

    public String name() {
      return name;
    }

    /** This life is over: nothing of it runs any more, not even what ends it gracefully. */
    public void end() {
      ended = true;
    }

    /** This life does not run for a time; what is due meanwhile is due then. */
    void hold(long nanos) {
      heldUntil = Math.max(heldUntil, nowNanos + nanos);
    }

    /** Its state machines do not run for a time, as if their store hung. Its journal works. */
    public void holdStates(long nanos) {
      statesHeldUntil = nowNanos + nanos;
    }

    /** Its timers run at this pace; 1 is right. */
    void pace(double next) {
      pace = next;
    }

    /**
     * Sets the times of its actors that use the disk.
     *
     * @param delayNanos how long such an actor waits before a step
     * @param useNanos how long the disk takes for all that was asked of it since the last call
     */
    void onDisk(LongSupplier delayNanos, LongSupplier useNanos) {
      diskDelayNanos = delayNanos;
      diskUseNanos = useNanos;
    }

    /** True if it does not run now, or ran again only since {@code nanos} ago. */
    public boolean wasHeldWithin(long nanos) {
      return heldUntil > nowNanos - nanos;
    }
  }

  /** Later events of equal time keep the order in which they were scheduled. */
  private record Event(long atNanos, long order, Life owner, Runnable action)
      implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(atNanos, other.atNanos);
      return byTime != 0 ? byTime : Long.compare(order, other.order);
    }
  }

  /** A step that may be taken now. */
  private record Task(Place place, Runnable action) {}

  /**
   * An actor, as the trace knows it: by a number in the order in which actors take their first
   * step. Neither its path nor any class name is part of the trace, so renaming them changes no
   * trace hash.
   */
  static final class Place {
    private final Life life;
    private final boolean usesDisk;

    /** The actor reads or writes the store of the states. */
    boolean usesStates;

    /** 0 until the first step. */
    private long number;

    /** The actor takes no step before the disk has done what its last step has asked for. */
    private long busyUntil;

    /**
     * @param usesDisk true if each step of the actor waits for the disk of its life
     */
    Place(Life life, boolean usesDisk) {
      this.life = life;
      this.usesDisk = usesDisk;
    }
  }

  private final Random chance;
  private final List<Task> ready = new ArrayList<>();
  private final PriorityQueue<Event> agenda = new PriorityQueue<>();
  private final SortedMap<String, Life> lives = new TreeMap<>();
  private final Life nobody = lifeOf(NOBODY);
  private long nowNanos;
  private long scheduled;
  private long steps;
  private long second;
  private long stepsBeforeSecond;
  private long places;
  private long traceHash;
  private Life owner = nobody;
  private volatile boolean booting = true;

  public VirtualTime(SeededRandom seededRandom) {
    this.chance = seededRandom.ofMoments("order", () -> nowNanos);
  }

  /** The life of this name; two threads ask for one while the system comes up. */
  public synchronized Life lifeOf(String name) {
    return lives.computeIfAbsent(name, Life::new);
  }

  public long nowNanos() {
    return nowNanos;
  }

  public long steps() {
    return steps;
  }

  /** Returns those since the last whole second began, apart from the discounted ones. */
  public long stepsOfThisSecond() {
    return steps - stepsBeforeSecond;
  }

  /** Leaves steps out of the count of this second. */
  public void discount(long askedForSteps) {
    stepsBeforeSecond += askedForSteps;
  }

  /**
   * Equal for two runs in which the same actors ran in the same order at the same times, whatever
   * their names are.
   */
  public long traceHash() {
    return traceHash;
  }

  /** An actor has work. */
  void ready(Place place, Runnable action) {
    Task task = new Task(place, action);
    if (booting && addWhileBooting(task)) return;
    long delay = place.usesDisk ? place.life.diskDelayNanos.getAsLong() : 0;
    if (delay == 0) ready.add(task);
    else at(nowNanos + delay, place.life, () -> ready.add(task));
  }

  private boolean addWhileBooting(Task task) {
    synchronized (ready) {
      if (!booting) return false;
      ready.add(task);
      ready.notifyAll();
      return true;
    }
  }

  /** Something happens later, to whoever is running now and, by that one's clock, never early. */
  void later(long delayNanos, Runnable action) {
    double pace = owner.pace;
    long delay = pace == 1.0 ? delayNanos : (long) Math.ceil(delayNanos / pace) + 1;
    at(nowNanos + Math.max(0, delay), owner, action);
  }

  /** Something happens later, to nobody in particular. */
  public void laterForNobody(long delayNanos, Runnable action) {
    at(nowNanos + Math.max(0, delayNanos), nobody, action);
  }

  private void at(long atNanos, Life eventOwner, Runnable action) {
    agenda.add(new Event(atNanos, scheduled++, eventOwner, action));
  }

  /**
   * Runs what there is while a system of actors comes up, until {@link #endBoot}; nothing of it is
   * part of the trace.
   */
  void boot() throws InterruptedException {
    while (true) {
      Task task;
      synchronized (ready) {
        while (ready.isEmpty() && booting) ready.wait();
        if (ready.isEmpty()) return;
        task = ready.remove(0);
      }
      task.action().run();
    }
  }

  /** The actors are up: once {@link #boot} has returned, one thread alone decides what runs. */
  void endBoot() {
    synchronized (ready) {
      booting = false;
      ready.notifyAll();
    }
  }

  /** What was planned while the actors came up is none of the simulation's. */
  void begin() {
    while (!ready.isEmpty()) ready.remove(0).action().run();
    agenda.clear();
    scheduled = 0;
  }

  /** Runs until nobody has work, without letting time pass. */
  void settle() {
    while (!ready.isEmpty()) runOne();
  }

  /** Runs everything up to a time, as long as all is well after each step. */
  public void runUntil(long untilNanos, BooleanSupplier allIsWell) {
    while (allIsWell.getAsBoolean()) {
      if (!ready.isEmpty()) {
        runOne();
        continue;
      }
      Event event = agenda.peek();
      if (event == null || event.atNanos() > untilNanos) {
        nowNanos = untilNanos;
        return;
      }
      agenda.remove();
      pass(event.atNanos());
      happen(event);
    }
  }

  private void pass(long untilNanos) {
    nowNanos = Math.max(nowNanos, untilNanos);
    long now = nowNanos / 1_000_000_000L;
    if (now == second) return;
    second = now;
    stepsBeforeSecond = steps;
  }

  private void happen(Event event) {
    if (event.owner().ended) return;
    if (event.owner().heldUntil > nowNanos) {
      at(event.owner().heldUntil, event.owner(), event.action());
      return;
    }
    run(event.owner(), event.action());
  }

  private void runOne() {
    int chosen = chance.nextInt(ready.size());
    Task task = ready.get(chosen);
    ready.set(chosen, ready.getLast());
    ready.removeLast();
    Life life = task.place().life;
    if (life.ended) return;
    long notBefore = Math.max(life.heldUntil, task.place().busyUntil);
    if (task.place().usesStates) notBefore = Math.max(notBefore, life.statesHeldUntil);
    if (notBefore > nowNanos) {
      at(notBefore, life, () -> ready.add(task));
      return;
    }
    steps++;
    trace(task.place());
    run(life, task.action());
    if (task.place().usesDisk) task.place().busyUntil = nowNanos + life.diskUseNanos.getAsLong();
  }

  private void trace(Place place) {
    if (place.number == 0) place.number = ++places;
    traceHash = SeededRandom.mix(SeededRandom.mix(traceHash + place.number) + nowNanos);
  }

  private void run(Life newOwner, Runnable action) {
    Life before = owner;
    owner = newOwner;
    try {
      action.run();
    } finally {
      owner = before;
    }
  }
}
