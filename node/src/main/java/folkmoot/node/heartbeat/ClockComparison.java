package folkmoot.node.heartbeat;

import folkmoot.node.health.NodeHealth;
import folkmoot.node.time.NodeClock;
import folkmoot.node.time.NodeClock.Reading;
import folkmoot.protocol.membership.ClockRule;
import folkmoot.protocol.membership.ClockRule.Span;
import folkmoot.protocol.membership.NodeHeartbeat;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries the clocks of the {@link ClockRule} between the members, in their heartbeats. It gives
 * them to the {@link NodeClock}, and reports a wrong one. Only the {@link HeartbeatSender} may call
 * it, apart from {@link #begin}.
 */
public final class ClockComparison {
  private static final Logger LOG = LoggerFactory.getLogger(ClockComparison.class);
  private static final long SECOND_NANOS = 1_000_000_000;

  /** A node that has just started is told the time in so many heartbeats, and then each second. */
  private static final int FIRST_BEATS = 8;

  /** A node that is silent for so long no longer counts. */
  private static final long READING_MILLIS = 10_000;

  /** A shorter difference is not reported, since all clocks may just be being set. */
  private static final long LASTING_NANOS = 2 * SECOND_NANOS;

  private record Told(long life, int beats, long lastNanos) {}

  private final String self;
  private final NodeClock clock;
  private final ClockRule rule;
  private final Supplier<Set<String>> members;
  private final NodeHealth health;
  private final Map<String, Told> told = new HashMap<>();
  private final NavigableMap<String, Reading> readings = new TreeMap<>();
  private final Set<String> heard = new HashSet<>();

  /** When this node has started, or has last heard a new node before it had heard a majority. */
  private long newsNanos;

  private volatile boolean hasBegun;
  private boolean isWrong;
  private long agreedNanos;

  public ClockComparison(
      String self,
      NodeClock clock,
      ClockRule rule,
      Supplier<Set<String>> members,
      NodeHealth health) {
    this.self = self;
    this.clock = clock;
    this.rule = rule;
    this.members = members;
    this.health = health;
    this.newsNanos = clock.nanos();
    this.agreedNanos = clock.nanos();
    heard.add(self);
  }

  /**
   * The node belongs to a cluster from now on, and dates nothing until it has compared its clock.
   */
  public void begin() {
    if (!rule.compares()) return;
    clock.awaitComparison();
    hasBegun = true;
  }

  /** Adds the time to the next heartbeat for one start of a node. After a jump, each one has it. */
  NodeHeartbeat withTimeIfDue(NodeHeartbeat heartbeat, String nodeId, long life) {
    if (!hasBegun) return heartbeat;
    long now = clock.nanos();
    NodeClock.Offsets own = clock.offsets();
    Told before = told.get(nodeId);
    int beats = before == null || before.life() != life ? 0 : before.beats();
    if (beats >= FIRST_BEATS
        && now - before.lastNanos() < SECOND_NANOS
        && own.shown() == own.steady()) return heartbeat;
    told.put(nodeId, new Told(life, Math.min(FIRST_BEATS, beats + 1), now));
    long millis = now / 1_000_000;
    return heartbeat.withClocks(
        millis + own.steady(), millis + own.shown(), own.agreed().map(offset -> millis + offset));
  }

  /** Notes the time in a heartbeat that answers one which this node has sent then. */
  void onTime(String nodeId, NodeHeartbeat heartbeat, long sentNanos) {
    long sent = sentNanos / 1_000_000;
    long received = clock.nanos() / 1_000_000;
    long steady = heartbeat.wallMillis().orElseThrow();
    Optional<Long> agreed =
        heartbeat
            .agreedMillis()
            .or(() -> heartbeat.wallMillis().filter(any -> heartbeat.confirmed().orElse(false)));
    readings.put(
        nodeId,
        new Reading(
            Span.of(steady, sent, received),
            Span.of(heartbeat.shownMillis().orElse(steady), sent, received),
            agreed.map(millis -> Span.of(millis, sent, received)),
            sent));
    compare();
  }

  /** These other nodes have been heard. Their votes may elect this one before their clocks come. */
  void onOthers(Collection<String> nodeIds) {
    Set<String> all = members.get();
    boolean hadMajority =
        !all.isEmpty() && heard.stream().filter(all::contains).count() > all.size() / 2;
    if (heard.addAll(nodeIds) && !hadMajority) newsNanos = clock.nanos();
    heard.removeIf(nodeId -> !nodeId.equals(self) && !nodeIds.contains(nodeId));
    told.keySet().retainAll(heard);
    compare();
  }

  void compare() {
    if (!hasBegun) return;
    long now = clock.nanos();
    Set<String> all = members.get();
    readings.values().removeIf(reading -> now / 1_000_000 - reading.sentMillis() > READING_MILLIS);
    readings.keySet().retainAll(all);
    clock.compare(
        readings.values(),
        all.size() + (all.contains(self) ? 0 : 1),
        now - newsNanos >= ClockRule.PATIENCE.toNanos());
    NodeClock.Offsets own = clock.offsets();
    // After all clocks were set, the steady ones of the others may follow before that of this node.
    isWrong =
        own.agreed()
            .filter(time -> !ClockRule.agrees(own.steady(), time, isWrong))
            .filter(time -> !ClockRule.agrees(own.shown(), time, isWrong))
            .isPresent();
    report(
        own.agreed().isEmpty()
            ? difference(own.steady())
            : own.agreed()
                .filter(any -> isWrong)
                .map(time -> inWords(own.steady() - time, "the majority")));
  }

  private Optional<String> difference(long own) {
    for (Map.Entry<String, Reading> other : readings.entrySet()) {
      long offset = other.getValue().steady().nearest(own);
      if (!ClockRule.agrees(own, offset, false))
        return Optional.of(inWords(own - offset, other.getKey()) + " (no majority agrees)");
    }
    return Optional.empty();
  }

  private static String inWords(long aheadMillis, String other) {
    return Math.round(Math.abs(aheadMillis) / 1000.0)
        + (aheadMillis > 0 ? " s ahead of " : " s behind ")
        + other;
  }

  private void report(Optional<String> skew) {
    if (skew.isEmpty()) agreedNanos = clock.nanos();
    Optional<String> lasting = skew.filter(any -> clock.nanos() - agreedNanos >= LASTING_NANOS);
    if (lasting.isPresent() && health.clockSkew().isEmpty())
      LOG.warn(
          "the clock of {} is {}{}",
          self,
          lasting.get(),
          isWrong ? ": it goes by the time of the others, and leaves the leaderships to them" : "");
    if (lasting.isEmpty() && health.clockSkew().isPresent())
      LOG.info("the clock of {} no longer differs", self);
    health.setClockSkew(lasting, (lasting.isPresent() && isWrong) || clock.awaitsMajority());
  }
}
