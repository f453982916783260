package folkmoot.node.monitor;

import folkmoot.node.time.Clock;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.monitor.Alert;
import folkmoot.protocol.monitor.Alerts;
import folkmoot.protocol.monitor.ClusterEvent;
import folkmoot.protocol.monitor.ClusterEvent.Kind;
import folkmoot.protocol.monitor.MembershipEvents;
import folkmoot.protocol.monitor.NodeReport;
import folkmoot.protocol.monitor.NodeView;
import folkmoot.protocol.monitor.Observation;
import folkmoot.protocol.monitor.Redaction;
import folkmoot.protocol.monitor.ReplicaReport;
import folkmoot.protocol.split.Splits;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds what has changed between two observations, and keeps the latest changes as events. */
final class EventLog {
  private static final int KEPT = 1000;
  private static final Logger LOG = LoggerFactory.getLogger(Monitor.class);

  /** Holds the last known leader of a group, and since when there is none. */
  private record Leadership(long term, String leader, OptionalLong lostNanos) {}

  private final Clock clock;
  private final Deque<ClusterEvent> events = new ArrayDeque<>();
  private final SortedMap<String, Leadership> leaders = new TreeMap<>();
  private List<ClusterEvent> copy = List.of();
  private Optional<Observation> before = Optional.empty();
  private Alerts alertsBefore = Alerts.NONE;
  private long lastId;

  EventLog(Clock clock, long incarnation) {
    this.clock = clock;
    this.lastId = incarnation << 32;
  }

  /** Returns the events, the oldest first. */
  List<ClusterEvent> all() {
    if (copy.isEmpty()) copy = List.copyOf(events);
    return copy;
  }

  /** Adds an event that every token sees. It may have no text of a client, nor of a user's code. */
  private void addPublic(Kind kind, String text) {
    add(kind, text, new TreeMap<>(Map.of(ClusterEvent.ANY_TOKEN, text)));
  }

  private void add(Kind kind, String text, SortedMap<String, String> textByKeyspace) {
    events.addLast(new ClusterEvent(++lastId, clock.wallMillis(), kind, text, textByKeyspace));
    if (events.size() > KEPT) events.removeFirst();
    copy = List.of();
  }

  /** Notes which leader the replica at this node knows. */
  void leaderIs(String group, long term, Optional<String> leader) {
    Leadership last = leaders.get(group);
    boolean hadLeader = last != null && last.lostNanos().isEmpty();
    if (leader.isEmpty()) {
      if (!hadLeader) return;
      leaders.put(
          group, new Leadership(last.term(), last.leader(), OptionalLong.of(clock.nanos())));
      addPublic(Kind.ELECTION, group + " lost its leader " + last.leader() + ".");
    } else if (!hadLeader || term > last.term()) {
      leaders.put(group, new Leadership(term, leader.get(), OptionalLong.empty()));
      String gap =
          last == null || hadLeader
              ? ""
              : ", after "
                  + (clock.nanos() - last.lostNanos().getAsLong()) / 1_000_000
                  + " ms without a leader";
      addPublic(Kind.ELECTION, leader.get() + " leads " + group + " in term " + term + gap + ".");
    }
  }

  void compare(Observation now, Alerts alerts) {
    if (before.isPresent()) {
      compareFaults(own(before.get()).links().faults(), own(now).links().faults());
      compareNodes(before.get(), now);
      if (!before.get().keyspaces().isEmpty()) compareMembers(before.get(), now);
      if (!before.get().keyspaces().isEmpty() && !before.get().keyspaces().equals(now.keyspaces()))
        compareKeyspaces(before.get().keyspaces(), now.keyspaces());
    } else {
      addPublic(Kind.NODE, now.observer() + " started.");
    }
    // Raft replicas tell of new leaders at once. Those of other engines show in their reports.
    for (ReplicaReport replica : own(now).groups().replicas().values()) {
      Leadership last = leaders.get(replica.group());
      if (last == null || replica.term() > last.term())
        leaderIs(replica.group(), replica.term(), replica.leader());
    }
    compareAlerts(now, alerts);
    before = Optional.of(now);
  }

  private static NodeReport own(Observation seen) {
    return seen.nodes().get(seen.observer()).report().orElseThrow();
  }

  private void compareNodes(Observation earlier, Observation now) {
    for (NodeView node : now.nodes().values()) {
      NodeView was = earlier.nodes().get(node.id());
      if (was == null || was.silentMs().isEmpty()) continue;
      if (was.reachable() != node.reachable())
        addPublic(
            Kind.NODE, node.id() + (node.reachable() ? " is reachable." : " is unreachable."));
      if (was.report().isPresent()
          && node.report().isPresent()
          && incarnation(was) != incarnation(node)) addPublic(Kind.NODE, node.id() + " restarted.");
    }
  }

  private void compareMembers(Observation earlier, Observation now) {
    MembershipEvents.ofNodes(earlier, now).forEach(text -> addPublic(Kind.NODE, text));
    MembershipEvents.ofMoves(earlier.layout(), now.layout())
        .forEach(text -> addPublic(Kind.MOVE, text));
  }

  private static long incarnation(NodeView node) {
    return node.report().orElseThrow().sequence() >> 32;
  }

  private void compareFaults(
      List<NodeReport.InjectedFault> earlier, List<NodeReport.InjectedFault> now) {
    for (NodeReport.InjectedFault fault : without(now, earlier, NodeReport.InjectedFault::id))
      addPublic(Kind.FAULT, "A fault began: " + fault.text() + ".");
    for (NodeReport.InjectedFault fault : without(earlier, now, NodeReport.InjectedFault::id))
      addPublic(Kind.FAULT, "A fault ended: " + fault.text() + ".");
  }

  private void compareKeyspaces(List<Keyspace> earlier, List<Keyspace> now) {
    for (Keyspace dropped : without(earlier, now, EventLog::firstNumber)) {
      addPublic(Kind.KEYSPACE, "The keyspace " + dropped.name() + " was dropped.");
      dropped.groups().forEach(group -> leaders.remove(group.id()));
    }
    for (Keyspace created : without(now, earlier, EventLog::firstNumber))
      addPublic(Kind.KEYSPACE, "The keyspace " + created.name() + " was created.");
    Map<Long, Keyspace> known = new TreeMap<>();
    earlier.forEach(each -> known.put(firstNumber(each), each));
    for (Keyspace each : now)
      compareSplits(known.getOrDefault(firstNumber(each), each.with(Splits.NONE)), each);
  }

  /** Returns the number that a keyspace had before all its splits. */
  private static long firstNumber(Keyspace keyspace) {
    List<Splits.Former> former = keyspace.splits().former();
    return former.isEmpty() ? keyspace.number() : former.get(0).number();
  }

  private void compareSplits(Keyspace was, Keyspace now) {
    String subject = "The keyspace " + now.name();
    if (was.number() != now.number()) {
      addPublic(Kind.KEYSPACE, subject + " was split into " + now.groups().size() + " partitions.");
      was.groups().forEach(group -> leaders.remove(group.id()));
    }
    if (now.splits().runningNumber() > was.splits().runningNumber())
      addPublic(
          Kind.KEYSPACE,
          subject + " is being split into " + now.plannedPartitions() + " partitions.");
    if (!now.splits().equals(was.splits()))
      now.splits()
          .failure()
          .ifPresent(failure ->
              addPublic(Kind.KEYSPACE, subject + " was not split. " + failure.reason() + "."));
  }

  private static <T, K extends Comparable<K>> Collection<T> without(
      List<T> all, List<T> others, Function<T, K> id) {
    SortedMap<K, T> left = new TreeMap<>();
    for (T each : all) left.put(id.apply(each), each);
    for (T other : others) left.remove(id.apply(other));
    return left.values();
  }

  /** The log gets only the name of an alert, because its text may contain a key. */
  private void compareAlerts(Observation now, Alerts alerts) {
    for (Alert alert : alerts.all()) {
      if (alert.state().notifies() == alertsBefore.state(alert.name()).notifies()) continue;
      String name = alert.name().label();
      if (alert.state().notifies()) {
        LOG.warn("the alert {} fires: /v1/alerts has the details", name);
        add(
            Kind.ALERT,
            ClusterEvent.fires(alert.name()) + alert.text(),
            Redaction.textsOfFiring(alert.name(), alerts, now));
      } else {
        LOG.info("the alert {} has ended", name);
        addPublic(Kind.ALERT, "The alert " + name + " ended.");
      }
    }
    alertsBefore = alerts;
  }
}
