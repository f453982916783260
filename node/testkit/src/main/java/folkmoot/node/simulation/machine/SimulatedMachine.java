package folkmoot.node.simulation.machine;

import folkmoot.node.journal.CorruptJournalException;
import folkmoot.node.journal.DiskFullException;
import folkmoot.node.journal.JournalFailedException;
import folkmoot.node.journal.VoteLostException;
import folkmoot.node.raft.DivergedCatalogException;
import folkmoot.node.store.StoreFailedException;
import folkmoot.node.time.Clock;
import folkmoot.protocol.raft.Voter;
import java.util.Random;

/** One node of a cluster over all its lives: its disk, its clock, and who it is just now. */
public final class SimulatedMachine implements Clock {
  private record FormerDisk(Voter voter, MachineDisk disk, long startsBefore) {}

  /** Its node id and its present disk. */
  public Voter voter;

  private final String address;
  private final Machines.World world;
  private MachineDisk disk;
  private final VirtualTime time;
  private final ViolationLog log;
  private final SeededRandom seededRandom;
  private final Machines machines;
  private long wallAheadMillis;
  private boolean hasTimeService;
  private long passedMillis;
  private double pace;
  private long incarnation;
  private long startsOnLostDisks;
  private FormerDisk former;
  private VirtualTime.Life life;
  private boolean alive;
  private long endedNanos;
  private boolean closing;
  private boolean lost;

  /** Its clock showed this when its pace was changed last. */
  private long clockNanos;

  private long paceSinceNanos;

  /**
   * @param pace of its clocks; 1 is right
   * @param wallAheadMillis by how much its wall clock is ahead of the time since the beginning
   */
  public SimulatedMachine(
      Voter voter, double pace, long wallAheadMillis, Machines.World world, Machines machines) {
    this.voter = voter;
    this.address = addressOf(voter.nodeId());
    this.pace = pace;
    this.wallAheadMillis = wallAheadMillis;
    this.time = world.time();
    this.log = world.findings();
    this.seededRandom = world.lots();
    this.disk = new MachineDisk(voter.nodeId(), world);
    this.machines = machines;
    this.world = world;
  }

  public static String addressOf(String nodeId) {
    return nodeId + ":7000";
  }

  /** Its life, of the present or the latest start. */
  public VirtualTime.Life life() {
    return life;
  }

  public long incarnation() {
    return incarnation - startsOnLostDisks;
  }

  /** A new disk has a new key. */
  public SimulatedSignatures signatures() {
    return new SimulatedSignatures(startsOnLostDisks == 0 ? voter.nodeId() : voter.toString());
  }

  public String address() {
    return address;
  }

  public MachineDisk disk() {
    return disk;
  }

  public boolean isAlive() {
    return alive;
  }

  public boolean isClosing() {
    return closing;
  }

  /** True if it has found that its disk has not what it had, and stays down for good. */
  public boolean isLost() {
    return lost;
  }

  /** A source of chance of its own for something that befalls it in this life. */
  public Random lot(String what) {
    return seededRandom.of(what + " of " + voter.nodeId(), incarnation);
  }

  /** Another life begins, on what the disk has. */
  void begin() {
    incarnation++;
    closing = false;
    disk.starts();
    life = time.lifeOf(voter.nodeId() + "-life-" + incarnation);
    life.pace(pace);
    life.onDisk(disk::delayNanos, disk::takeUseNanos);
  }

  /** Its process has started. */
  void lives() {
    alive = true;
  }

  void isToClose() {
    closing = true;
  }

  /** Nothing of it runs any more. */
  void ends() {
    life.end();
    alive = false;
    endedNanos = time.nowNanos();
  }

  /** Returns when its last life has ended, in the time of the simulation. */
  public long endedNanos() {
    return endedNanos;
  }

  /** It gets an empty disk while it is down. */
  public void wipe() {
    former = new FormerDisk(voter, disk, startsOnLostDisks);
    voter = new Voter(voter.nodeId(), "disk-after-" + incarnation);
    disk = new MachineDisk(voter.nodeId(), world);
    lost = false;
    startsOnLostDisks = incarnation;
  }

  /** It gets its former disk back while it is down, and the present one becomes the former. */
  public void mountFormerDisk() {
    FormerDisk mounted = former;
    former = new FormerDisk(voter, disk, startsOnLostDisks);
    voter = mounted.voter();
    disk = mounted.disk();
    startsOnLostDisks = mounted.startsBefore();
    if (machines.isHealed()) disk.heal();
  }

  public void staysDown() {
    lost = true;
  }

  /** Its wall clock jumps ahead, or back. Its timers do not. */
  public void skip(long millis) {
    wallAheadMillis += millis;
  }

  /** Lets time pass in which nothing runs. Its node sees no jump, so all machines must do it. */
  public void pass(long millis) {
    passedMillis += millis;
  }

  public long passedMillis() {
    return passedMillis;
  }

  /**
   * Sets its wall clock to the true time, and keeps it at the true pace from now on. Only its
   * monotonic clock still drifts.
   */
  public void useTimeService() {
    hasTimeService = true;
    wallAheadMillis = 0;
  }

  /** From now on its clock runs at this pace; 1 is right. */
  void drift(double nowPace) {
    log.note("the clock of %s runs at %.3f", this, nowPace);
    clockNanos = nanos();
    paceSinceNanos = time.nowNanos();
    pace = nowPace;
    life.pace(nowPace);
  }

  /** The journal must fail if the disk does, the state machine if the state is damaged. */
  public void failed(String actor, Throwable cause) {
    if (disk.stateIsRotten() && isForDamage(cause)) {
      log.note("%s of %s finds its state damaged", actor, voter);
      VirtualTime.Life failedLife = life;
      time.laterForNobody(0, () -> machines.stateDamaged(this, failedLife));
      return;
    }
    StringBuilder causes = new StringBuilder();
    boolean byJournal = false;
    boolean byRot = false;
    boolean forgotten = false;
    boolean opening = false;
    boolean noRoom = false;
    for (Throwable next = cause; next != null; next = next.getCause()) {
      if (next instanceof DivergedCatalogException && disk.states().size() == 1) {
        // The operator does as the message says. That is allowed only if the disk has no data.
        time.laterForNobody(0, () -> machines.wipe(this));
        return;
      }
      byJournal |= next instanceof JournalFailedException;
      byRot |= next instanceof CorruptJournalException || next instanceof VoteLostException;
      forgotten |= next instanceof VoteLostException;
      opening |= String.valueOf(next.getMessage()).contains("cannot be opened");
      noRoom |= next instanceof DiskFullException;
      causes.append(" <- ").append(next);
    }
    boolean forGood = forgotten;
    boolean noRoomToOpen = opening && noRoom;
    if (byRot ? !disk.isRotten() : !(disk.fails() || noRoomToOpen) || !byJournal) {
      log.violated("failure: %s of %s fails%s", actor, voter, causes);
      return;
    }
    log.note("%s of %s fails%s", actor, voter, causes);
    VirtualTime.Life failedLife = life;
    time.laterForNobody(0, () -> machines.failed(this, failedLife, forGood));
  }

  private static boolean isForDamage(Throwable failure) {
    for (Throwable next = failure; next != null; next = next.getCause()) {
      if (next instanceof StoreFailedException failed && failed.isForDamage()) return true;
    }
    return false;
  }

  public void closed() {
    VirtualTime.Life closedLife = life;
    time.laterForNobody(0, () -> machines.closed(this, closedLife));
  }

  @Override
  public long nanos() {
    return clockNanos + (long) ((time.nowNanos() - paceSinceNanos) * pace);
  }

  @Override
  public long wallMillis() {
    return wallAheadMillis
        + passedMillis
        + (hasTimeService ? time.nowNanos() : nanos()) / 1_000_000;
  }

  @Override
  public String toString() {
    return voter.nodeId();
  }
}
