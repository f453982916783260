package folkmoot.node.heartbeat;

import folkmoot.node.health.NodeHealth;
import folkmoot.node.time.AgreedClock;
import folkmoot.protocol.membership.ClockRule;
import folkmoot.protocol.membership.NodeHeartbeat;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the clock of this node with those in the heartbeats of the members, by the {@link
 * ClockRule}. It sets the {@link AgreedClock}, and tells the health of the node. Only the {@link
 * HeartbeatSender} may call it, apart from {@link #begin}.
 */
public final class ClockComparison {
  private static final Logger LOG = LoggerFactory.getLogger(ClockComparison.class);
  private static final long SECOND_NANOS = 1_000_000_000;

  /** A node that has just started is told the time in so many heartbeats, and then each second. */
  private static final int FIRST_BEATS = 8;

  /** A node that is silent for so long no longer counts. */
  private static final long READING_NANOS = 10 * SECOND_NANOS;

  /** A shorter difference is not reported, since all clocks may just be being set. */
  private static final long LASTING_NANOS = 2 * SECOND_NANOS;

  private record Told(long life, int beats, long lastNanos) {}

  private record Reading(long offsetMillis, boolean isConfirmed, long atNanos) {}

  private final String self;
  private final AgreedClock clock;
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
      AgreedClock clock,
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
    health.awaitClocks();
    hasBegun = true;
  }

  /** Adds the time to the next heartbeat for one start of a node. */
  NodeHeartbeat withTimeIfDue(NodeHeartbeat heartbeat, String nodeId, long life) {
    long now = clock.nanos();
    Told before = told.get(nodeId);
    int beats = before == null || before.life() != life ? 0 : before.beats();
    if (!hasBegun || (beats >= FIRST_BEATS && now - before.lastNanos() < SECOND_NANOS))
      return heartbeat;
    told.put(nodeId, new Told(life, Math.min(FIRST_BEATS, beats + 1), now));
    return heartbeat.withClock(
        clock.own().wallMillis(), clock.agreedOffset().isPresent() && !clock.isCorrected());
  }

  /** Notes the time in a heartbeat that answers one which this node has sent then. */
  void onTime(String nodeId, NodeHeartbeat heartbeat, long sentNanos) {
    long now = clock.nanos();
    boolean isConfirmed = heartbeat.confirmed().orElse(false);
    rule.offset(heartbeat.wallMillis().orElseThrow(), sentNanos / 1_000_000, now / 1_000_000)
        .ifPresent(offset -> readings.put(nodeId, new Reading(offset, isConfirmed, now)));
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
    readings.values().removeIf(reading -> now - reading.atNanos() > READING_NANOS);
    SortedMap<String, Long> offsets = new TreeMap<>();
    readings.forEach((nodeId, reading) -> offsets.put(nodeId, reading.offsetMillis()));
    offsets.keySet().retainAll(all);
    long own = clock.ownOffset();
    boolean isAlone = all.equals(Set.of(self));
    long supporters =
        (all.contains(self) ? 1 : 0)
            + offsets.values().stream().filter(other -> rule.agrees(own, other, isWrong)).count();
    boolean isSupported = supporters > all.size() / 2;
    OptionalLong agreed =
        isSupported ? OptionalLong.of(own) : agreedByOthers(offsets, all.size() / 2 + 1);
    isWrong = agreed.isPresent() && !rule.agrees(own, agreed.getAsLong(), isWrong);
    if (isAlone) clock.forgetAgreement();
    else agreed.ifPresent(offset -> clock.agreeOn(offset, isWrong));
    health.setMayDate(
        rule.mayDate(agreed.isPresent(), now - newsNanos >= ClockRule.PATIENCE.toNanos()));
    report(
        isWrong
            ? Optional.of(inWords(own - agreed.getAsLong(), "the majority"))
            : agreed.isPresent() ? Optional.empty() : difference(own, offsets));
  }

  /**
   * The time that was last agreed stays while it fits, and also while no majority agrees. A node
   * that has started meanwhile takes it from one that still has it.
   */
  private OptionalLong agreedByOthers(SortedMap<String, Long> offsets, int majority) {
    OptionalLong last = clock.agreedOffset();
    OptionalLong next = rule.agreed(offsets.values(), majority);
    if (next.isEmpty() && last.isEmpty())
      return offsets.keySet().stream()
          .map(readings::get)
          .filter(reading -> rule.passesOn(reading.isConfirmed()))
          .mapToLong(Reading::offsetMillis)
          .findFirst();
    return next.isEmpty()
            || (last.isPresent() && rule.agrees(last.getAsLong(), next.getAsLong(), true))
        ? last
        : next;
  }

  private Optional<String> difference(long own, SortedMap<String, Long> offsets) {
    return offsets.entrySet().stream()
        .filter(other -> !rule.agrees(own, other.getValue(), false))
        .findFirst()
        .map(other -> inWords(own - other.getValue(), other.getKey()) + " (no majority agrees)");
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
    health.setClockSkew(lasting, lasting.isPresent() && isWrong);
  }
}
