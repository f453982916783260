package folkmoot.node;

import folkmoot.node.health.DiskCalls;
import folkmoot.node.health.NodeHealth;
import folkmoot.node.journal.QuotaDisk;
import java.io.IOException;
import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the free space of the {@link QuotaDisk} up to date, and tells it and the health of the node
 * when any engine finds no room.
 */
final class QuotaWatch {
  record Look() {}

  static final Duration INTERVAL = Duration.ofMillis(100);

  /** A compaction may need more room than the probe, and then fails again after each restart. */
  static final Duration LEAST_AGE = Duration.ofMinutes(1);

  private static final Logger LOG = LoggerFactory.getLogger(QuotaWatch.class);

  private final QuotaDisk disk;
  private final DiskCalls calls;
  private final NodeHealth health;
  private final Runnable restart;
  private long refusals;
  private boolean awaitsRestart;
  private boolean hasRestarted;
  private Duration age = Duration.ZERO;

  /**
   * @param restart starts the node again, for a database that takes no write until then
   */
  QuotaWatch(QuotaDisk disk, DiskCalls calls, NodeHealth health, Runnable restart) {
    this.disk = disk;
    this.calls = calls;
    this.health = health;
    this.restart = restart;
  }

  /** Returns an actor that blocks on the disk. */
  Behavior<Look> behavior() {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(new Look(), INTERVAL);
      return Behaviors.receiveMessage(due -> {
        try {
          look();
        } catch (IOException failed) {
          // The journal meets the same, and ends the node with the reason.
          LOG.debug("cannot measure the room on the disk", failed);
        }
        return Behaviors.same();
      });
    });
  }

  void look() throws IOException {
    boolean wasLimited = disk.isLimited();
    long before = refusals;
    refusals = calls.refusals();
    // Such a database repeats its old error, which says nothing of the disk.
    if (calls.needsRestart() && !awaitsRestart) disk.setNoRoom();
    else if (refusals > before && !awaitsRestart) disk.onRefusal();
    awaitsRestart = calls.needsRestart() && (awaitsRestart || disk.isLimited());
    disk.look(INTERVAL);
    health.setRefusesWrites(disk.isLimited() || awaitsRestart);
    if (disk.isLimited() && !wasLimited)
      LOG.warn("the disk refuses writes, although it shows free space: a quota may be used up");
    age = age.plus(INTERVAL);
    if (awaitsRestart && !disk.isLimited() && !hasRestarted && age.compareTo(LEAST_AGE) >= 0) {
      hasRestarted = true;
      restart.run();
    }
  }
}
