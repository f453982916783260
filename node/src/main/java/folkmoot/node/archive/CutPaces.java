package folkmoot.node.archive;

import folkmoot.gateway.hold.Cut;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Says for each keyspace how long a cut may pause its writes, and when the next one may begin. */
final class CutPaces {
  private final Archive.Dependencies node;
  private final Map<String, Duration> limits = new TreeMap<>();

  /** Has the time at which the rest of each keyspace ends. */
  private final Map<String, Long> rests = new TreeMap<>();

  CutPaces(Archive.Dependencies node) {
    this.node = node;
  }

  /** Keyspaces that took turns would never be in one point, so all present rests end together. */
  void onRoundBegun(boolean endsRests) {
    long now = node.clock().nanos();
    long end = now + longestRest().toNanos();
    rests.values().removeIf(until -> endsRests || until - now <= 0);
    rests.replaceAll((keyspace, until) -> end);
    limits.keySet().removeIf(keyspace -> node.store().keyspaces().find(keyspace).isEmpty());
  }

  boolean rests(String keyspace) {
    return rests.containsKey(keyspace);
  }

  Duration longestRest() {
    long now = node.clock().nanos();
    return Duration.ofNanos(
        rests.values().stream().mapToLong(until -> until - now).reduce(0, Math::max));
  }

  Duration limitOf(String keyspace) {
    Duration least = Duration.ofMillis(node.store().coordinator().rules().cut().firstLimitMillis());
    return Collections.max(List.of(least, limits.getOrDefault(keyspace, least)));
  }

  void onCut(String keyspace, Cut.Thaws thaws) {
    // A cut that has failed before its freeze says nothing about the limit.
    if (thaws.pause().isZero()) return;
    limits.put(
        keyspace,
        node.rule().nextCutLimit(limitOf(keyspace), thaws.pause(), thaws.replies().isEmpty()));
    rests.put(keyspace, node.clock().nanos() + node.rule().restAfter(thaws.pause()).toNanos());
  }
}
