package folkmoot.node.raft;

import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The followers whose logs end before the leader's begins. Each is told where to fetch a snapshot,
 * again and again, until the log continues it; and what it will need after the snapshot that is on
 * its way is kept, within bounds (thesis §5.1).
 */
final class SnapshotScheduler {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
  private static final int MOST_DOUBLINGS = 3;

  /** One of them. */
  private static final class Case {
    Voter source;
    int failures;
    long heldFrom;
    long heardNanos;
    long toldNanos;
    long pausedUntilNanos;
  }

  private final Replica replica;
  private final long term;
  private final FollowerTable followers;
  private final Predicate<Voter> answers;
  private final SortedMap<Voter, Case> cases = new TreeMap<>();

  /**
   * Followers for which the log is kept after a snapshot or in a split, and when each was heard.
   */
  private final SortedMap<Voter, Long> catchingUp = new TreeMap<>();

  /**
   * @param answers whether a voter has answered lately
   */
  SnapshotScheduler(Replica replica, long term, FollowerTable followers, Predicate<Voter> answers) {
    this.replica = replica;
    this.term = term;
    this.followers = followers;
    this.answers = answers;
  }

  /** A replicator says that its follower cannot be served by the log. */
  void lags(Voter peer) {
    long now = replica.clock().nanos();
    Case lagging = cases.computeIfAbsent(peer, voter -> open(now));
    if (now - lagging.pausedUntilNanos < 0) return;
    if (now - lagging.toldNanos < replica.settings().timing().heartbeat().toNanos() / 2) return;
    long leastIndex = replica.log().terms().base().index();
    lagging.source =
        replica
            .rules()
            .source()
            .choose(
                replica.self(),
                peer,
                replica.configuration().voters(),
                followers::durable,
                answers,
                leastIndex,
                lagging.failures);
    lagging.toldNanos = now;
    RaftMessage install =
        new RaftMessage.InstallSnapshot(
            replica.settings().group(), term, replica.self(), lagging.source, leastIndex);
    replica.peers().send(peer, install);
  }

  private static Case open(long now) {
    Case opened = new Case();
    opened.heardNanos = now;
    opened.toldNanos = now - Duration.ofHours(1).toNanos();
    opened.pausedUntilNanos = now;
    return opened;
  }

  void replied(RaftMessage.InstallSnapshotReply reply) {
    Case lagging = cases.get(reply.from());
    if (lagging == null) return;
    lagging.heardNanos = replica.clock().nanos();
    // A follower names no index while it installs what it has fetched.
    if (reply.snapshotIndex() > 0) hold(reply.from(), lagging, reply.snapshotIndex());
    if (reply.failed()) pause(reply.from(), lagging);
  }

  private void hold(Voter peer, Case lagging, long from) {
    lagging.heldFrom = from;
    replica.observer().held(replica.self(), peer, from);
  }

  boolean awaitsSnapshot(Voter peer) {
    return cases.containsKey(peer);
  }

  /**
   * The log continues this follower's. It is kept until the follower has all that is committed, and
   * during a split.
   */
  void continues(Voter peer) {
    boolean isSplitting = replica.split().rule().keepsLog(replica.split().applied());
    if (cases.remove(peer) != null) replica.observer().held(replica.self(), peer, 0);
    else if (catchingUp.remove(peer) == null && !isSplitting) return;
    if (isSplitting || followers.durable(peer) < replica.commitIndex())
      catchingUp.put(peer, replica.clock().nanos());
  }

  /** Waits longer each time, so that a transfer that cannot end in time does not go on for ever. */
  private void pause(Voter peer, Case lagging) {
    long doublings = 1L << Math.min(lagging.failures, MOST_DOUBLINGS);
    lagging.failures++;
    hold(peer, lagging, 0);
    lagging.pausedUntilNanos = replica.clock().nanos() + FIRST_PAUSE.toNanos() * doublings;
  }

  /**
   * Up to where nobody will need the log once it has its snapshot; the greatest number if nobody is
   * on the way to one.
   */
  long held(LogSizes sizes) {
    long held = Long.MAX_VALUE;
    long now = replica.clock().nanos();
    RaftSettings.Snapshots limits = replica.settings().snapshots();
    for (Map.Entry<Voter, Case> each : cases.entrySet()) {
      Case lagging = each.getValue();
      if (lagging.heldFrom == 0) continue;
      boolean silent = now - lagging.heardNanos > limits.timeout().toNanos();
      long bytes = sizes.bytesAfter(lagging.heldFrom);
      if (replica.peers().wanted().move().isPresent()
          && replica.membership().rules().throttle().isLifted(bytes, limits.heldBytes()))
        replica
            .peers()
            .send(
                each.getKey(),
                new RaftMessage.LiftThrottle(
                    replica.settings().group(), term, replica.self(), bytes));
      if (silent || bytes > limits.heldBytes()) {
        if (!silent) replica.observer().released(replica.self(), each.getKey());
        pause(each.getKey(), lagging);
      } else {
        held = Math.min(held, lagging.heldFrom);
      }
    }
    return Math.min(held, heldForCatchUp(sizes, now));
  }

  /** Without this, a follower of a busy group would need one snapshot after the other. */
  private long heldForCatchUp(LogSizes sizes, long now) {
    RaftSettings.Snapshots limits = replica.settings().snapshots();
    catchingUp.values().removeIf(heard -> now - heard > limits.timeout().toNanos());
    catchingUp
        .keySet()
        .removeIf(peer -> sizes.bytesAfter(followers.durable(peer)) > limits.heldBytes());
    return catchingUp.keySet().stream().mapToLong(followers::durable).min().orElse(Long.MAX_VALUE);
  }
}
