package folkmoot.protocol.monitor;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.DiskRoom;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.Mobility;
import folkmoot.protocol.engine.Quorums;
import folkmoot.protocol.engine.Reach;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.monitor.Availability.Problem;
import folkmoot.protocol.monitor.Availability.State;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Decides which requests a node serves: now, or after a partition of the network. Each strategy
 * says which members it needs ({@link EngineType#quorums}).
 */
public final class AvailabilityRule {
  /** Tells what the replicas of a group report. A forecast expects that they elect a leader. */
  private enum Condition {
    SERVING,
    NO_LEADER,
    DISK_FULL,
    REPLICA_REFUSES,
    UNKNOWN,
    /** The leader reaches members that this node does not reach, and may serve for it. */
    BRIDGED
  }

  /** Holds all that decides about a partition. Most partitions of a keyspace are alike in that. */
  private record Situation(
      Reach reach, SortedSet<String> unreached, Condition condition, Room room) {}

  /**
   * Tells what the disks of the members allow.
   *
   * @param acknowledging those that store the writes of others
   * @param taking so many of them also take writes of clients
   * @param isExact is false for engines that go on storing a little longer than a report shows
   */
  private record Room(List<String> acknowledging, int taking, boolean isExact) {}

  private final Observation seen;
  private final SortedMap<String, NodeReport> reports;
  private final String node;
  private final SortedSet<String> side;

  private AvailabilityRule(Observation seen, String node, SortedSet<String> side) {
    this.seen = seen;
    this.reports = seen.reports();
    this.node = node;
    this.side = side;
  }

  /** Returns what the observer serves now. */
  public static List<Availability> now(Observation seen) {
    AvailabilityRule rule = new AvailabilityRule(seen, seen.observer(), seen.reachable());
    return rule.judge(false);
  }

  /**
   * Returns whether the observer can change keyspaces and nodes. That needs the group {@code
   * system}, which belongs to no keyspace. Empty while the observer does not know the catalog.
   */
  static Optional<Availability> ofCatalog(Observation seen) {
    Keyspace.Group system = seen.layout().groups().get(Keyspace.SYSTEM);
    if (system == null || seen.keyspaces().isEmpty()) return Optional.empty();
    KeyspaceSettings settings =
        new KeyspaceSettings("raft", system.settled().size(), 1, new TreeSet<>())
            .withConcern("majority");
    Keyspace catalog = new Keyspace("the catalog", 0, settings, List.of(system));
    AvailabilityRule rule = new AvailabilityRule(seen, seen.observer(), seen.reachable());
    return seen.types().of(catalog).map(type -> rule.judge(catalog, type, false));
  }

  /** Returns what a node would serve if it reached only the nodes of this side. */
  static List<Availability> within(Observation seen, String node, SortedSet<String> side) {
    return new AvailabilityRule(seen, node, side).judge(true);
  }

  private List<Availability> judge(boolean isForecast) {
    List<Availability> all = new ArrayList<>();
    for (Keyspace keyspace : seen.keyspaces()) {
      Optional<EngineType> type = seen.types().of(keyspace);
      all.add(
          type.isPresent()
              ? judge(keyspace, type.get(), isForecast)
              : withoutEngine(keyspace, isForecast));
    }
    return all;
  }

  /** The observer rejects all requests to such a keyspace, and cannot tell what other nodes do. */
  private static Availability withoutEngine(Keyspace keyspace, boolean isForecast) {
    State state = isForecast ? State.UNKNOWN : State.REJECTING;
    return result(
        keyspace,
        List.of(state, state, state),
        0,
        new TreeSet<>(isForecast ? List.<Problem>of() : List.of(Problem.NO_ENGINE)));
  }

  private Availability judge(Keyspace keyspace, EngineType type, boolean isForecast) {

    Set<Situation> situations = new LinkedHashSet<>();
    for (Keyspace.Group group : keyspace.groups()) {
      Reach reach = reach(group, type);
      SortedSet<String> unreached = new TreeSet<>(reach.places().keySet());
      unreached.removeAll(side);
      Condition condition = Condition.SERVING;
      if (!isForecast)
        condition =
            type.replacesLeaderOnRequest()
                ? conditionOfMembers(group, reach, quorums(keyspace, type, reach))
                : condition(group);
      situations.add(new Situation(reach, unreached, condition, room(group, type, reach)));
    }
    return situations.stream()
        .map(each -> judge(keyspace, quorums(keyspace, type, each.reach()), each))
        .reduce(Availability::and)
        .orElseThrow();
  }

  private Room room(Keyspace.Group group, EngineType type, Reach reach) {
    List<String> acknowledging = new ArrayList<>();
    int taking = 0;
    for (String member : reach.members()) {
      Optional<NodeReport.Host> host =
          Optional.ofNullable(reports.get(member)).map(NodeReport::host);
      DiskRoom disk = host.flatMap(NodeReport.Host::disk).orElse(DiskRoom.AMPLE);
      if (disk == DiskRoom.NONE || host.filter(it -> it.waitsForRoom(group.id())).isPresent())
        continue;
      acknowledging.add(member);
      if (disk == DiskRoom.AMPLE) taking++;
    }
    boolean isExact = type instanceof RaftStrategy && !group.id().equals(Keyspace.SYSTEM);
    return new Room(acknowledging, taking, isExact);
  }

  /** A group has fewer copies than its keyspace asks for while there are too few nodes. */
  private Quorums quorums(Keyspace keyspace, EngineType type, Reach reach) {
    return type.quorums(
        keyspace.settings().withReplicas(reach.places().size()), seen.writeQuorum());
  }

  private static Availability judge(Keyspace keyspace, Quorums quorums, Situation situation) {
    Reach reach = situation.reach();
    SortedSet<Problem> problems = new TreeSet<>();
    State reads = state(quorums.read().test(reach), situation.condition(), problems);
    State writes = state(quorums.write().test(reach), situation.condition(), problems);
    boolean isDiskFull = situation.condition() == Condition.DISK_FULL;
    Room room = situation.room();
    Reach storing = reach.with(room.acknowledging());
    boolean refuses =
        situation.condition() == Condition.REPLICA_REFUSES
            || (room.isExact() && !quorums.write().test(storing));
    if (writes == State.AVAILABLE && (isDiskFull || refuses)) {
      writes = State.REJECTING;
      problems.add(isDiskFull ? Problem.DISK_FULL : Problem.REPLICA_REFUSES);
    }
    if (writes == State.AVAILABLE && othersMayWrite(quorums, situation)) writes = State.DIVERGING;
    Predicate<Reach> serves = quorums.write().and(quorums.read());
    int canLose = Math.min(spare(storing, serves), room.taking() - 1);
    if (canLose == 0 && spare(reach.with(reach.places().keySet()), serves) > 0)
      problems.add(Problem.NO_REDUNDANCY);
    return result(
        keyspace, List.of(writes, reads, eventualReads(situation)), Math.max(0, canLose), problems);
  }

  private static Availability result(
      Keyspace keyspace, List<State> states, int canLose, SortedSet<Problem> problems) {
    KeyspaceSettings settings = keyspace.settings();
    return new Availability(
        keyspace.name(),
        settings.strategy(),
        KeyspaceContent.of(settings).label(),
        keyspace.groups().get(0).settled().size(),
        settings.partitions(),
        states.get(0),
        states.get(1),
        states.get(2),
        canLose,
        problems);
  }

  private static State state(boolean hasQuorum, Condition condition, SortedSet<Problem> problems) {
    if (!hasQuorum && condition == Condition.BRIDGED) return State.UNKNOWN;
    if (hasQuorum && condition != Condition.NO_LEADER)
      return condition == Condition.UNKNOWN ? State.UNKNOWN : State.AVAILABLE;
    problems.add(hasQuorum ? Problem.NO_LEADER : Problem.NO_QUORUM);
    return State.REJECTING;
  }

  private static State eventualReads(Situation situation) {
    Reach reach = situation.reach();
    if (situation.unreached().size() == reach.places().size()) return State.REJECTING;
    return reach.members().isEmpty() || situation.condition() == Condition.UNKNOWN
        ? State.UNKNOWN
        : State.AVAILABLE;
  }

  private static boolean othersMayWrite(Quorums quorums, Situation situation) {
    SortedMap<String, String> places = situation.reach().places();
    for (String other : situation.unreached())
      if (quorums.write().test(new Reach(places, situation.unreached(), places.get(other))))
        return true;
    return false;
  }

  /**
   * Returns how many members may fail in the worst case; -1 if there are too few already. A quorum
   * counts members in all datacenters or in single ones, so the worst failures begin in one of
   * them.
   */
  private static int spare(Reach reach, Predicate<Reach> serves) {
    int spare = reach.members().size() - 1;
    for (String place : new TreeSet<>(reach.places().values())) {
      List<String> left = new ArrayList<>(reach.members());
      left.sort(Comparator.comparing(member -> !reach.places().get(member).equals(place)));
      while (spare >= 0 && !serves.test(reach.with(left.subList(spare, left.size())))) spare--;
    }
    return spare;
  }

  private Reach reach(Keyspace.Group group, EngineType type) {
    SortedMap<String, String> places = new TreeMap<>();
    SortedSet<String> counted = new TreeSet<>();
    for (Voter member : group.settled()) {
      NodeView known = seen.nodes().get(member.nodeId());
      places.put(member.nodeId(), known == null ? "" : known.place());
      if (!side.contains(member.nodeId())) continue;
      if (votes(member, group) && isOnItsDisk(member, known, type)) counted.add(member.nodeId());
    }
    return new Reach(places, counted, seen.nodes().get(node).place());
  }

  /**
   * The catalog and the reports tell of the end of a move at different times. A leaving copy may
   * have passed its vote on already, and the report of a new one may be from before it got its
   * vote.
   */
  private boolean votes(Voter member, Keyspace.Group group) {
    Optional<ReplicaReport> copy = replica(member.nodeId(), group);
    if (copy.isEmpty() || copy.get().votes()) return true;
    if (group.move().isEmpty()) return reports.get(member.nodeId()).groups().isMoving(group.id());
    return !group.members().contains(member) && copy.get().role() == Role.LEARNER;
  }

  /**
   * A vote for a leader belongs to a disk. Without leaders, a new disk counts once it is filled.
   */
  private boolean isOnItsDisk(Voter member, NodeView known, EngineType type) {
    Voter present = new Voter(known.id(), known.disk());
    return !type.hasLeaders()
        || member.disk().equals(present)
        || type.mobility() == Mobility.BY_NODE && seen.layout().disks().say(present);
  }

  private Optional<ReplicaReport> replica(String member, Keyspace.Group group) {
    NodeReport report = reports.get(member);
    return report == null
        ? Optional.empty()
        : Optional.ofNullable(report.groups().replicas().get(group.id()));
  }

  /**
   * The group serves if a quorum is in a view, whoever leads it and whatever this node's replica
   * does.
   */
  private Condition conditionOfMembers(Keyspace.Group group, Reach reach, Quorums quorums) {
    List<String> serving = new ArrayList<>();
    boolean isComplete = true;
    for (String member : reach.members()) {
      Optional<ReplicaReport> replica = replica(member, group);
      if (replica.map(ReplicaReport::serves).orElse(false) || isOmittedAsServing(member, group))
        serving.add(member);
      else if (replica.isEmpty()) isComplete = false;
    }
    if (quorums.write().test(reach.with(serving))) return Condition.SERVING;
    return isComplete ? Condition.NO_LEADER : Condition.UNKNOWN;
  }

  /**
   * A member that stays goes by its own replica. Another node goes by the replica with the latest
   * term.
   */
  private Condition condition(Keyspace.Group group) {
    if (Layout.steadyNodes(group).contains(node))
      return replica(node, group).map(own -> condition(group, own)).orElse(Condition.UNKNOWN);
    Optional<ReplicaReport> latest =
        group.nodes().stream()
            .flatMap(member -> replica(member, group).stream())
            .max(
                Comparator.comparingLong(ReplicaReport::term).thenComparing(ReplicaReport::serves));
    if (latest.filter(ReplicaReport::serves).isEmpty()
        && group.nodes().stream().anyMatch(member -> isOmittedAsServing(member, group)))
      return Condition.SERVING;
    return latest.map(replica -> condition(group, replica)).orElse(Condition.UNKNOWN);
  }

  private boolean isOmittedAsServing(String member, Keyspace.Group group) {
    return reports.containsKey(member)
        && reports.get(member).groups().omittedServe()
        && replica(member, group).isEmpty();
  }

  private Condition condition(Keyspace.Group group, ReplicaReport replica) {
    if (replica.refusesWrites()) return Condition.REPLICA_REFUSES;
    if (replica.role() == Role.PEER) return Condition.SERVING;
    if (replica.leader().filter(side::contains).isEmpty())
      return replica.role() == Role.RECOVERING ? Condition.UNKNOWN : Condition.NO_LEADER;
    NodeReport leader = reports.get(replica.leader().get());
    if (leader == null) return Condition.SERVING;
    if (leader.host().isFull()) return Condition.DISK_FULL;
    for (String other : group.nodes())
      if (!side.contains(other) && leader.links().reaches().contains(other))
        return Condition.BRIDGED;
    return Condition.SERVING;
  }
}
