package folkmoot.node.raft;

import folkmoot.node.engine.EngineContext;
import folkmoot.node.heartbeat.PeerLiveness;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.placement.LeaderPlan;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Chooses the group that this node should hand over next, by the {@link LeaderPlan}. */
public final class LeaderBalancer {
  /** A node hands over at most so many groups in one interval. */
  private static final int MOST_AT_ONCE = 8;

  static final Duration INTERVAL = Duration.ofSeconds(2);

  /** Since when one start of a node has answered without a break. */
  private record Steady(long life, long sinceNanos) {}

  record Transfer(String group, String nodeId) {}

  private final EngineContext engine;
  private final PeerLiveness heartbeats;
  private final Duration after;
  private final SortedSet<String> led = new TreeSet<>();
  private SortedMap<String, Steady> steady = new TreeMap<>();
  private final PlannedLeaders planned;
  private List<Transfer> last = List.of();

  /**
   * @param after how long a node must have answered before it gets a group
   */
  public LeaderBalancer(
      EngineContext engine,
      PeerLiveness heartbeats,
      Duration after,
      Supplier<SortedSet<String>> avoidingLeadership) {
    this.engine = engine;
    this.heartbeats = heartbeats;
    this.after = after;
    this.planned = new PlannedLeaders(engine.directory(), avoidingLeadership);
  }

  void leads(String group, boolean isLeader) {
    if (isLeader) led.add(group);
    else led.remove(group);
  }

  /** Is called once in each {@link #INTERVAL}. */
  List<Transfer> next(SortedSet<Voter> others) {
    // A node that did not take the last group may have a slow or full disk: it waits again.
    last.stream()
        .filter(failed -> led.contains(failed.group()))
        .forEach(failed -> steady.remove(failed.nodeId()));
    long now = engine.clock().nanos();
    observe(others, now);
    LeaderPlan plan = planned.plan();
    last =
        plan.surplus(engine.self().nodeId(), led).stream()
            .filter(
                group -> engine.directory().group(group).flatMap(Keyspace.Group::move).isEmpty())
            .map(group -> new Transfer(group, plan.leaders().get(group)))
            .filter(transfer -> isSteady(transfer.nodeId(), now))
            .limit(Math.min(MOST_AT_ONCE, plan.excess(engine.self().nodeId(), led)))
            .toList();
    return last;
  }

  private boolean isSteady(String nodeId, long now) {
    return steady.containsKey(nodeId) && now - steady.get(nodeId).sinceNanos() >= after.toNanos();
  }

  private void observe(SortedSet<Voter> others, long now) {
    SortedMap<String, Steady> next = new TreeMap<>();
    for (Voter other : others) {
      OptionalLong answered = heartbeats.answeredNanos(other);
      if (answered.isEmpty()
          || now - answered.getAsLong() > INTERVAL.plus(heartbeats.lag()).toNanos()) continue;
      Steady before = steady.get(other.nodeId());
      long life = heartbeats.life(other);
      next.put(
          other.nodeId(), before != null && before.life() == life ? before : new Steady(life, now));
    }
    steady = next;
  }
}
