package folkmoot.node.heartbeat;

import folkmoot.node.time.Clock;
import folkmoot.protocol.membership.NodeHeartbeat;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BooleanSupplier;

/**
 * Whose pulse this node has heard, and who has heard its own: written by the {@link
 * HeartbeatSender}, read by every replica, from any thread.
 */
public final class HeartbeatTable implements PeerLiveness {
  /** Beats of which it is remembered when they were; who answers an earlier one is late. */
  private static final int REMEMBERED = 1024;

  private static final int LIFE_SHIFT = 32;

  /** All replicas have run again so many heartbeats after a pause. */
  private static final int BEATS_AFTER_WARNING = 4;

  /** A node that was silent for so many usual gaps is not sent the ids of a list. */
  private static final int GAPS_WITHOUT_LIST = 12;

  /**
   * A late heartbeat of a lost disk counts for the next disk of its node, whose numbers are lower.
   * They are heard after so many in a row.
   */
  private static final int BEATS_TO_RETURN = 20;

  /** The field {@code overtaken} counts the heartbeats with lower numbers since this one. */
  private record Peer(long number, long heardNanos, OptionalLong answeredNanos, int overtaken) {
    Peer withOneMoreOvertaken() {
      return new Peer(number, heardNanos, answeredNanos, overtaken + 1);
    }
  }

  /** The heartbeats of one start of a node. Nothing of an earlier start comes after them. */
  private record Link(long life, Silences silences) {}

  private final Clock clock;
  private final ConcurrentMap<String, Link> links = new ConcurrentHashMap<>();
  private final Silences own;
  private final ConcurrentMap<Voter, Peer> peers = new ConcurrentHashMap<>();
  private final long[] sentNanos = new long[REMEMBERED];
  private final ReplicaLists lists = new ReplicaLists();
  private final RoundTripTimes roundTrips = new RoundTripTimes();
  private final long firstNumber;
  private volatile long beatNanos;
  private final BooleanSupplier isPauseNear;

  /** The number of the latest heartbeat that has warned of a pause. */
  private volatile long warned;

  private volatile long latest;
  private volatile long usualGapNanos = Long.MAX_VALUE / 2;
  private volatile Duration lag = Duration.ZERO;

  /**
   * @param incarnation the number of this start of the node on its disk, from 1
   * @param isPauseNear lets the node warn of its pauses, see {@link PauseForecast}
   */
  public HeartbeatTable(Clock clock, long incarnation, BooleanSupplier isPauseNear) {
    this.isPauseNear = isPauseNear;
    this.clock = clock;
    this.firstNumber = incarnation << LIFE_SHIFT;
    this.latest = firstNumber;
    this.beatNanos = clock.nanos();
    this.own = new Silences(clock.nanos());
  }

  @Override
  public OptionalLong heardNanos(Voter voter) {
    Peer peer = peers.get(voter);
    return peer == null ? OptionalLong.empty() : OptionalLong.of(peer.heardNanos());
  }

  @Override
  public long life(Voter voter) {
    return numberOf(voter) >>> LIFE_SHIFT;
  }

  @Override
  public OptionalLong answeredNanos(Voter voter) {
    Peer peer = peers.get(voter);
    return peer == null ? OptionalLong.empty() : peer.answeredNanos();
  }

  @Override
  public Duration lag() {
    return lag;
  }

  @Override
  public long heldHereNanos() {
    return latest == firstNumber ? 0 : own.heldNanos(clock.nanos(), latest, usualGapNanos);
  }

  @Override
  public long heldNanos(String nodeId) {
    Link link = links.get(nodeId);
    return link == null
        ? 0
        : link.silences().heldNanos(clock.nanos(), latest, usualGapNanos + lag.toNanos());
  }

  public ReplicaLists lists() {
    return lists;
  }

  public RoundTripTimes roundTrips() {
    return roundTrips;
  }

  /** Returns when this node sent its latest heartbeat. */
  public long beatNanos() {
    return beatNanos;
  }

  /** Returns true if this node has warned of a pause, which may just have ended. */
  public boolean hasWarnedOfPause() {
    return latest - warned <= BEATS_AFTER_WARNING;
  }

  /** A longer time between two heartbeats is a silence. */
  void setUsualGap(Duration gap) {
    usualGapNanos = gap.toNanos();
  }

  void setLag(Duration next) {
    lag = next;
  }

  /** The number of the next beat, which is now. */
  long beat() {
    long number = latest + 1;
    long now = clock.nanos();
    sentNanos[(int) (number % REMEMBERED)] = now;
    // A slow start has held up no request.
    own.heard(now, number, latest == firstNumber ? Long.MAX_VALUE : usualGapNanos);
    latest = number;
    long gap = now - beatNanos;
    lists.beat(number, gap, gap > usualGapNanos, other -> isOlder(answeredNanos(other), 1));
    beatNanos = now;
    roundTrips.onBeat(now);
    if (isPauseNear.getAsBoolean()) warned = number;
    return number;
  }

  /** Returns the latest heartbeat of this node, as another node gets it. */
  NodeHeartbeat heartbeatFor(Voter other) {
    return new NodeHeartbeat(
        latest,
        numberOf(other),
        lists.partFor(other, !isOlder(heardNanos(other), GAPS_WITHOUT_LIST), warned == latest));
  }

  private boolean isOlder(OptionalLong nanos, int usualGaps) {
    return nanos.isEmpty() || (clock.nanos() - nanos.getAsLong()) / usualGaps > usualGapNanos;
  }

  /** The highest number of this node that has come; 0 for none. */
  long numberOf(Voter voter) {
    Peer peer = peers.get(voter);
    return peer == null ? 0 : peer.number();
  }

  /** Its node is another on another disk now. */
  void forget(Voter voter) {
    peers.remove(voter);
    lists.forget(voter);
    links.remove(voter.nodeId());
  }

  /** One that was overtaken says nothing new. */
  void heard(Voter voter, NodeHeartbeat heartbeat) {
    long number = heartbeat.number();
    Peer before = peers.get(voter);
    if (before != null && number == before.number()) return;
    if (before != null && number < before.number() && before.overtaken() < BEATS_TO_RETURN) {
      peers.put(voter, before.withOneMoreOvertaken());
      return;
    }
    OptionalLong known = before == null ? OptionalLong.empty() : before.answeredNanos();
    long now = clock.nanos();
    lists.heard(voter, heartbeat.replicas(), before == null ? now : before.heardNanos());
    OptionalLong answered = answered(heartbeat.echoed(), known);
    // An echo that is repeated says only that the node hears no more heartbeats.
    if (!answered.equals(known)) roundTrips.onEcho(voter.nodeId(), answered.getAsLong(), now);
    peers.put(voter, new Peer(number, now, answered, 0));
    Link link = links.get(voter.nodeId());
    if (link == null || link.life() != life(voter))
      links.put(voter.nodeId(), new Link(life(voter), new Silences(now)));
    else link.silences().heard(now, latest, usualGapNanos + lag.toNanos());
  }

  private OptionalLong answered(long echoed, OptionalLong known) {
    boolean isOurs = echoed > firstNumber && echoed <= latest && echoed > latest - REMEMBERED;
    if (!isOurs) return known;
    long sent = sentNanos[(int) (echoed % REMEMBERED)];
    return known.isPresent() && known.getAsLong() - sent > 0 ? known : OptionalLong.of(sent);
  }
}
