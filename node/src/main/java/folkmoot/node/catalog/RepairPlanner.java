package folkmoot.node.catalog;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.placement.DiskRepairRule;
import folkmoot.protocol.raft.Voter;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Plans the exchange of one silent disk for a volunteer, and finds what speaks against it. */
final class RepairPlanner {
  private final DiskRepairRule rule;
  private final CatalogPlanner planner;
  private final Catalog catalog;
  private final DiskWatch.Candidate candidate;
  private final String lostId;
  private final Topology topology;

  /** The catalog, which has a topology here even before the first change of its nodes. */
  private final Catalog before;

  RepairPlanner(
      DiskRepairRule rule, CatalogPlanner planner, Catalog catalog, DiskWatch.Candidate candidate) {
    this.rule = rule;
    this.planner = planner;
    this.catalog = catalog;
    this.candidate = candidate;
    this.lostId = candidate.lost().nodeId();
    this.topology = planner.membership().nodes().topology(catalog);
    this.before = catalog.with(topology);
  }

  /**
   * Makes the repair in a later catalog, or returns that as it is if the checks do not hold for it.
   * The {@link #reads} must have succeeded.
   */
  Catalog applyTo(Catalog present) {
    if (!rule.isStillValid(catalog, present, lostId)) return present;
    RepairPlanner again = new RepairPlanner(rule, planner, present, candidate);
    return again.obstacle().isEmpty() ? again.next() : present;
  }

  /** Returns what an operator's replacement writes, or an addition and a removal at once. */
  private Catalog next() {
    Topology others =
        candidate.isSameNode()
            ? topology
            : topology.with(topology.nodes().get(lostId).in(NodeEntry.State.LOST));
    NodeEntry volunteer = planner.membership().nodes().entry(candidate.volunteer());
    return catalog.with(others.with(volunteer)).onDisk(candidate.volunteer());
  }

  /** Says why the repair must wait, as a clause that can follow "because". */
  Optional<String> obstacle() {
    EngineTypes types = planner.types();
    SortedSet<Voter> heard = planner.membership().nodes().live();
    heard.retainAll(topology.disksIn(NodeEntry.State.values()));
    if (!rule.hearsMajority(topology.disksIn(NodeEntry.State.MEMBER), heard))
      return Optional.of("no majority of the members answers");
    if (!planner.membership().allows(candidate.volunteer().nodeId(), catalog.level()))
      return Optional.of("the new disk does not allow the format in use");
    return candidate
        .lackOfRoom()
        .or(() -> naming(keyspaces(this::isOfPlugin), "these keyspaces belong to plug-ins: "))
        .or(() -> naming(keyspaces(this::needsSpare), "these PBFT keyspaces need a spare: "))
        .or(() ->
            naming(rule.losingCopies(before, next(), types), "these groups would lose a copy: "))
        .or(() ->
            naming(
                rule.withoutMajority(before, lostId, types, heard),
                "too few other copies of these groups answer: "))
        .or(() ->
            naming(awaitedMoves(), "these groups are still moving away from another lost disk: "))
        .or(() ->
            planner
                .membership()
                .plugins()
                .objectionToMoves(next())
                .map(any -> "a node lacks a plug-in for the copies that it would get"));
  }

  /** Returns the reads that must succeed first, by group. There must be no obstacle. */
  SortedMap<String, Operation> reads() {
    SortedMap<String, Operation> reads = new TreeMap<>();
    reads.put(Keyspace.SYSTEM, RaftStrategy.RAFT.majorityRead().orElseThrow());
    for (Keyspace keyspace : catalog.keyspaces().values())
      for (Keyspace.Group group : keyspace.groups())
        if (rule.mustAnswer(group, lostId))
          reads.put(group.id(), majorityRead(keyspace).orElseThrow());
    return reads;
  }

  private SortedSet<String> awaitedMoves() {
    return rule.waitsForMoves(candidate.timeLeft().negated(), candidate.waitingTime())
        ? rule.awaitedMoves(before, planner.types())
        : new TreeSet<>();
  }

  /** Returns those keyspaces of the lost disk that meet a condition. */
  private SortedSet<String> keyspaces(Predicate<Keyspace> condition) {
    SortedSet<String> names = new TreeSet<>();
    for (Keyspace keyspace : catalog.keyspaces().values())
      if (keyspace.groups().stream().anyMatch(group -> group.isAt(lostId))
          && condition.test(keyspace)) names.add(keyspace.name());
    return names;
  }

  private Optional<Operation> majorityRead(Keyspace keyspace) {
    return planner.types().of(keyspace).flatMap(EngineType::majorityRead);
  }

  private boolean isOfPlugin(Keyspace keyspace) {
    return majorityRead(keyspace).isEmpty();
  }

  private boolean needsSpare(Keyspace keyspace) {
    return candidate.isSameNode()
        && rule.needsSpare(planner.types().of(keyspace).orElseThrow(), keyspace.settings());
  }

  private static Optional<String> naming(SortedSet<String> names, String beginning) {
    return names.isEmpty() ? Optional.empty() : Optional.of(beginning + NodePlanner.names(names));
  }
}
