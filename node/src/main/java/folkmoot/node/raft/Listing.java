package folkmoot.node.raft;

import folkmoot.node.heartbeat.HeartbeatTable;
import folkmoot.node.heartbeat.ReplicaLists;
import folkmoot.node.heartbeat.ReplicaLists.Entry;
import folkmoot.protocol.catalog.Hash64;
import folkmoot.protocol.raft.RestRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Has a replica listed in the heartbeats of its node, and looks for its peers in those of theirs
 * ({@link RestRule}). The peers are the followers of a leader, or the leader of a follower. The
 * node's heartbeat actor calls the public methods, and the replica the others.
 */
final class Listing implements ReplicaLists.Member {
  private final Replica replica;
  private final RestRule rule;
  private final ActorRef<RaftReplica.Command> self;
  private final Optional<HeartbeatTable> table;

  /** Is odd while the replica handles a message. */
  private final AtomicLong steps = new AtomicLong();

  private final AtomicBoolean isAlarmSet = new AtomicBoolean();
  private final AtomicLong longestGapNanos = new AtomicLong();
  private volatile Map<Voter, Long> peerIds = Map.of();
  private volatile Entry wanted = Entry.NONE;
  private volatile boolean isOn;
  private volatile boolean isClosed;
  private boolean isAdded;

  // Only the heartbeat actor uses these three.
  private Entry entry = Entry.NONE;
  private long seenSteps;
  private int beatsInMessage;

  Listing(Replica replica) {
    this.replica = replica;
    this.rule = replica.rules().rest();
    this.self = replica.context().getSelf();
    this.table = replica.facts().heartbeatTable();
  }

  /** Sets the peers of the present role and term. */
  void setPeers(Collection<Voter> peers) {
    peerIds = peers.stream().collect(Collectors.toMap(peer -> peer, this::idOf));
    wanted =
        new Entry(
            idOf(replica.self()), peers.stream().map(Voter::disk).collect(Collectors.toSet()));
  }

  private long idOf(Voter copy) {
    return Hash64.of(replica.settings().group() + " " + replica.term() + " " + copy);
  }

  void begin() {
    if (isOn || table.isEmpty()) return;
    longestGapNanos.set(0);
    isOn = true;
    if (!isAdded) table.get().lists().add(this);
    isAdded = true;
  }

  boolean isOn() {
    return isOn;
  }

  void end() {
    isOn = false;
    clearAlarm();
  }

  void close() {
    end();
    isClosed = true;
  }

  /** The replica begins or ends to handle a message. */
  void step() {
    steps.setRelease(steps.getPlain() + 1);
  }

  boolean isListed(Voter peer) {
    Long id = peerIds.get(peer);
    return id != null && table.isPresent() && table.get().lists().isListed(peer.disk(), id, rule);
  }

  /** Returns when a peer that has just left its list was last listed. */
  OptionalLong listedUntil(Voter peer) {
    return table.orElseThrow().lists().listedUntil(peer.disk(), peerIds.get(peer));
  }

  /** Returns true if all peers are listed, and their nodes answer well before any timeout. */
  boolean reliesOnNodes() {
    if (!isOn) return false;
    Duration grace = replica.timeouts().idleGrace();
    Duration atMost =
        Duration.ofNanos(
            grace.isZero()
                ? replica.settings().timing().checkQuorum().toNanos() / 2
                : grace.toNanos() * 2 / 3);
    for (Voter peer : peerIds.keySet()) {
      OptionalLong answered = table.orElseThrow().answeredNanos(peer.disk());
      if (answered.isEmpty()
          || !rule.reliesOnNode(
              isListed(peer), replica.clock().nanos() - answered.getAsLong(), atMost)) return false;
    }
    return true;
  }

  /** Asks for one alarm when {@link #reliesOnNodes} turns false. Returns false if it is already. */
  boolean setAlarm() {
    // In this order, the check here or that of the node sees a change that comes meanwhile.
    isAlarmSet.set(true);
    if (reliesOnNodes()) return true;
    clearAlarm();
    return false;
  }

  void clearAlarm() {
    isAlarmSet.set(false);
  }

  /** Returns how much longer this leader, which may be the replica itself, may be silent now. */
  Duration graceForPauseOf(Voter leader) {
    if (table.isEmpty()) return Duration.ZERO;
    boolean hasWarned =
        leader.equals(replica.self()) ? table.get().hasWarnedOfPause() : hasWarnedFor(leader);
    RaftSettings.Timing timing = replica.settings().timing();
    // A user may lengthen the window of check-quorum far beyond any pause.
    return rule.graceForPause(
        hasWarned,
        Collections.min(List.of(timing.checkQuorum(), timing.electionMax().multipliedBy(2))));
  }

  /** A node that lists its replicas warns only for these. One with few replicas has no list. */
  private boolean hasWarnedFor(Voter leader) {
    ReplicaLists lists = table.orElseThrow().lists();
    return lists.mayPause(leader.disk())
        && (isOn ? isListed(leader) : !lists.hasList(leader.disk()));
  }

  /** Returns the longest time in which the node has not run since the last call. */
  long takePauseNanos() {
    if (!isOn) return 0;
    long present = replica.clock().nanos() - table.orElseThrow().beatNanos();
    return Math.max(present, longestGapNanos.getAndSet(0));
  }

  @Override
  public boolean refresh() {
    long now = steps.get();
    beatsInMessage = now == seenSteps && now % 2 == 1 ? beatsInMessage + 1 : 0;
    seenSteps = now;
    Entry before = entry;
    entry = rule.lists(isOn, beatsInMessage) ? wanted : Entry.NONE;
    return !entry.equals(before);
  }

  @Override
  public Entry entry() {
    return entry;
  }

  @Override
  public boolean isClosed() {
    return isClosed && entry.receivers().isEmpty();
  }

  @Override
  public void check(long gapNanos) {
    longestGapNanos.accumulateAndGet(gapNanos, Math::max);
    if (isAlarmSet.get() && rule.wakes(reliesOnNodes()) && isAlarmSet.getAndSet(false))
      self.tell(new RaftReplica.Alarm());
  }
}
