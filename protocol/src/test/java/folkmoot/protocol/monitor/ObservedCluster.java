package folkmoot.protocol.monitor;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.client.DiskRoom;
import folkmoot.protocol.client.QuorumSize;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.crdt.CrdtStrategy;
import folkmoot.protocol.engine.pbft.PbftStrategy;
import folkmoot.protocol.engine.quorum.QuorumStrategy;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Builds observations of five nodes. The first three are in one datacenter, and node-3 leads. */
final class ObservedCluster {
  static final Thresholds THRESHOLDS =
      new Thresholds(
          Duration.ofSeconds(1),
          Duration.ofMillis(50),
          Duration.ofMillis(200),
          Duration.ofMillis(100),
          5,
          5,
          100);
  static final EngineTypes TYPES =
      new EngineTypes(
          List.of(
              RaftStrategy.RAFT,
              RaftStrategy.PRIMARY_REPLICA,
              RaftStrategy.SINGLE,
              CrdtStrategy.CRDT,
              PbftStrategy.PBFT,
              QuorumStrategy.QUORUM,
              QuorumStrategy.MULTI_MASTER));

  /** Holds what one node will report. */
  static final class Member {
    final SortedMap<String, ReplicaReport> replicas = new TreeMap<>();
    SortedSet<String> reaches = ids(1, 2, 3, 4, 5);
    String disk = "first";
    DiskRoom room = DiskRoom.AMPLE;
    SortedSet<String> waitingForRoom = new TreeSet<>();
    Traffic traffic = Traffic.NONE;
    Latencies consensus = Latencies.NONE;
    Checks checks = Checks.NONE;
    List<ConflictReport> conflicts = List.of();
    List<NodeReport.InjectedFault> faults = List.of();
    SortedSet<String> slow = ids();
    long reportAgeMillis = 500;
    int silentReplicas;
    Optional<NodeReport.Archive> archive = Optional.empty();
    Optional<Integer> stuckSagas = Optional.empty();
    Optional<Integer> crdtPercent = Optional.of(79);
    Optional<NodeReport.Entities> entities = Optional.empty();
    List<EngineReport.Moving> moving = List.of();
    List<RepairReport> repairs = List.of();
    NodeReport.Health health = NodeReport.Health.WELL;
    List<NodeReport.Incident> incidents = List.of();
    Optional<SortedMap<String, Long>> receivedBytes = Optional.of(new TreeMap<>());
    Optional<NodeReport.Protection> protection =
        Optional.of(new NodeReport.Protection(true, false));

    NodeReport report() {
      return new NodeReport(
              1,
              1000,
              false,
              new NodeReport.Host(
                  1,
                  Optional.of(room),
                  Latencies.NONE,
                  consensus,
                  stuckSagas,
                  crdtPercent,
                  entities,
                  Optional.of(repairs),
                  protection,
                  Optional.of(waitingForRoom),
                  archive,
                  Optional.of(health),
                  receivedBytes,
                  Optional.of(incidents)),
              new NodeReport.Links(reaches, reaches, faults, Optional.of(slow)),
              NodeReport.Groups.of(replicas, silentReplicas, moving),
              traffic,
              conflicts,
              checks,
              new TreeMap<>())
          .bounded();
    }
  }

  private final List<Member> members = Stream.generate(Member::new).limit(5).toList();
  private final List<Keyspace> keyspaces = new ArrayList<>();
  SortedSet<Voter> founders = new TreeSet<>();
  List<PlannedMove> moves = List.of();

  static SortedSet<String> ids(int... numbers) {
    return new TreeSet<>(Arrays.stream(numbers).mapToObj(number -> "node-" + number).toList());
  }

  static ObservedCluster withDefault() {
    return new ObservedCluster().keyspace("default", "raft", "majority", new int[] {1, 2, 3, 4, 5});
  }

  Member node(int number) {
    return members.get(number - 1);
  }

  /** Adds a keyspace with one partition for each list of nodes. */
  ObservedCluster keyspace(String name, String strategy, String level, int[]... partitions) {
    KeyspaceSettings settings =
        new KeyspaceSettings(
            strategy,
            partitions[0].length,
            partitions.length,
            new TreeSet<>(),
            Optional.of(level),
            new TreeMap<>(Map.of("r", level, "conflicts", "lww")));
    List<SortedSet<Voter>> placement = new ArrayList<>();
    for (int[] nodes : partitions)
      placement.add(new TreeSet<>(ids(nodes).stream().map(id -> new Voter(id, "first")).toList()));
    Keyspace keyspace = Keyspace.of(name, 1, settings, placement);
    keyspaces.add(keyspace);
    for (int partition = 0; partition < partitions.length; partition++) {
      String group = keyspace.groups().get(partition).id();
      for (int number : partitions[partition]) {
        if (TYPES.find(strategy).filter(EngineType::hasLeaders).isPresent())
          replica(number, group, 7, 3);
        else node(number).replicas.put(group, ReplicaReport.leaderless(group, true, List.of()));
      }
    }
    return this;
  }

  /** Lets a replica follow a leader; 0 stands for none. */
  void replica(int number, String group, long term, int leader, ReplicaReport.Peer... peers) {
    node(number)
        .replicas
        .put(
            group,
            new ReplicaReport(
                group,
                number == leader ? Role.LEADER : Role.FOLLOWER,
                term,
                leader == 0 ? Optional.empty() : Optional.of("node-" + leader),
                List.of(),
                List.of(),
                List.of(peers)));
  }

  ObservedCluster cut(int... side) {
    for (int number = 1; number <= 5; number++) {
      if (ids(side).contains("node-" + number)) node(number).reaches.retainAll(ids(side));
      else node(number).reaches.removeAll(ids(side));
    }
    return this;
  }

  Observation seenFrom(int observer) {
    SortedMap<String, NodeView> views = new TreeMap<>();
    SortedMap<String, List<NodeReport>> recent = new TreeMap<>();
    for (int number = 1; number <= 5; number++) {
      String id = "node-" + number;
      Member member = node(number);
      views.put(
          id,
          new NodeView(
              id,
              "",
              member.disk,
              "r",
              number <= 3 ? "a" : "b",
              NodeView.State.MEMBER,
              0,
              0,
              node(observer).reaches.contains(id),
              Optional.of(0L),
              Optional.of(member.reportAgeMillis),
              Optional.of(member.report())));
      recent.put(id, List.of(member.report()));
    }
    return new Observation(
        "node-" + observer,
        views,
        recent,
        keyspaces,
        layout(),
        TYPES,
        QuorumSize.parse("majority"));
  }

  /** Evaluates the alerts of node-1 once a second. */
  Alerts after(Alerts before, int evaluations) {
    Observation seen = seenFrom(1);
    Alerts alerts = before;
    for (int i = 0; i < evaluations; i++)
      alerts = alerts.next(seen, AvailabilityRule.now(seen), THRESHOLDS, 1000);
    return alerts;
  }

  Assessment assessment() {
    return assessment(after(Alerts.NONE, 1));
  }

  Assessment assessment(Alerts alerts) {
    return new Assessment(
        "c", 0, seenFrom(1), AvailabilityRule.now(seenFrom(1)), alerts, List.of());
  }

  /** Changes the first group of each keyspace. */
  void change(UnaryOperator<Keyspace.Group> change) {
    keyspaces.replaceAll(keyspace -> keyspace.with(change.apply(keyspace.groups().get(0))));
  }

  private Layout layout() {
    Catalog catalog = Catalog.EMPTY;
    for (Keyspace keyspace : keyspaces) catalog = catalog.with(keyspace);
    return Layout.of(founders, catalog, moves);
  }
}
