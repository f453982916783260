package folkmoot.node.raft;

import folkmoot.protocol.catalog.Keyspace;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Lets the groups of a node start a few at a time, so that their first elections neither fail for
 * each other nor hold up the groups that serve. A group makes room when it has a leader, so groups
 * start as fast as the cluster elects. All nodes go by the order in which the catalog names them,
 * so the copies of a group start together.
 *
 * <p>A node starts 16 groups at a time, in the order of the catalog; {@code system} and {@code
 * default} start at once. A group frees its slot when it has a leader. Without a leader it does so
 * after 4 election timeouts if most of its nodes are silent, and else after 40. Requests wait for
 * the turn of their group.
 *
 * <p>In a new group, and at a node with more than 16 groups, the planned leader stands at once, and
 * the others one timeout later than usual.
 */
final class StartQueue {

  static final int AT_A_TIME = 16;
  private static final int SLOW = 10;

  private final Map<String, Keyspace.Group> waiting = new LinkedHashMap<>();

  /** The groups that have no leader yet, and since when they have read their disk. */
  private final SortedMap<String, OptionalLong> starting = new TreeMap<>();

  /** Adds a group, or replaces one that waits by a later revision. */
  void add(Keyspace.Group group) {
    waiting.put(group.id(), group);
  }

  SortedSet<String> waiting() {
    return new TreeSet<>(waiting.keySet());
  }

  boolean isWaiting(String group) {
    return waiting.containsKey(group);
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Takes the next group to start, if there is room for it. */
  Optional<Keyspace.Group> next() {
    if (waiting.isEmpty() || starting.size() >= AT_A_TIME) return Optional.empty();
    return take(waiting.keySet().iterator().next());
  }

  /** Takes this group out of turn, if it waits. */
  Optional<Keyspace.Group> take(String group) {
    Optional<Keyspace.Group> taken = Optional.ofNullable(waiting.remove(group));
    if (taken.isPresent()) starting.put(group, OptionalLong.empty());
    return taken;
  }

  /** The replica of a group has told its role. */
  void observe(String group, boolean hasLeader, long now) {
    if (hasLeader) starting.remove(group);
    else starting.replace(group, OptionalLong.empty(), OptionalLong.of(now));
  }

  /**
   * A group that finds no leader for so long makes room if it lacks a majority. Else its nodes are
   * probably slow, and more groups would slow them further, so it gets far longer.
   */
  void expire(long now, Duration patience, Predicate<String> hasMajority) {
    starting
        .entrySet()
        .removeIf(group -> {
          long waited = now - group.getValue().orElse(now);
          return waited > patience.toNanos()
              && (waited > SLOW * patience.toNanos() || !hasMajority.test(group.getKey()));
        });
  }

  void remove(String group) {
    waiting.remove(group);
    starting.remove(group);
  }
}
