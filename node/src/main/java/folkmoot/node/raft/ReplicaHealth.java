package folkmoot.node.raft;

import folkmoot.node.journal.FreeSpace;
import folkmoot.node.time.Clock;
import folkmoot.protocol.raft.LocalHealth;
import folkmoot.protocol.raft.SlowDiskRule;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * How well this replica does, as it can tell itself: whether it runs, and what its disk is like.
 */
final class ReplicaHealth {
  /** Between two sweeps of a replica that has something to do. */
  static final Duration USUAL = Duration.ofMillis(50);

  /** Any lateness has faded after this time. */
  private static final long FORGOTTEN_NANOS = Duration.ofSeconds(5).toNanos();

  private final Clock clock;
  private final DurableLog log;
  private final SlowDiskRule slowDisk;
  private final Supplier<Duration> diskPatience;
  private LocalHealth health = LocalHealth.GOOD;
  private long sweptNanos;
  private long takenNanos;
  private Optional<Long> slowUntilNanos = Optional.empty();
  private FreeSpace freeSpace = FreeSpace.AMPLE;

  ReplicaHealth(
      Clock clock, DurableLog log, SlowDiskRule slowDisk, Supplier<Duration> diskPatience) {
    this.clock = clock;
    this.log = log;
    this.slowDisk = slowDisk;
    this.diskPatience = diskPatience;
  }

  /** The replica begins to serve. */
  void begin() {
    sweptNanos = clock.nanos();
    takenNanos = sweptNanos;
  }

  /** How far this replica may trust its impression that others are silent. */
  LocalHealth health() {
    return health;
  }

  /** A message is about to be taken: for how long none was. */
  long silentNanos() {
    long now = clock.nanos();
    long silent = now - takenNanos;
    takenNanos = now;
    return silent;
  }

  /**
   * A timer has struck, which says whether this process runs when it should.
   *
   * @param pause after which it was to strike
   */
  void swept(long now, Duration pause) {
    long late = now - sweptNanos - pause.toNanos();
    // What was observed before fades with time, however often it is looked.
    for (long passed = 0;
        passed < Math.min(pause.toNanos(), FORGOTTEN_NANOS);
        passed += USUAL.toNanos()) health = health.observe(late);
    sweptNanos = now;
  }

  /** True if the disk keeps a write waiting for too long. */
  boolean diskHangs() {
    return slowDisk.isSlow(log.waitedNanos(clock.nanos()), diskPatience.get());
  }

  /**
   * True if it does, or did so within the patience of that time. The present patience would grow
   * with each election that fails because this replica does not stand.
   */
  boolean diskIsSlow() {
    long now = clock.nanos();
    if (diskHangs()) slowUntilNanos = Optional.of(now + diskPatience.get().toNanos());
    return slowUntilNanos.filter(until -> now - until <= 0).isPresent();
  }

  /** How much room the disk has. */
  FreeSpace room() {
    return freeSpace;
  }

  void hasRoom(FreeSpace now) {
    freeSpace = now;
  }
}
