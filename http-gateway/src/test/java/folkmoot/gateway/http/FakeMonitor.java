package folkmoot.gateway.http;

import static folkmoot.gateway.TestSettings.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.MonitorRequest;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.client.DiskRoom;
import folkmoot.protocol.client.QuorumSize;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.monitor.Alerts;
import folkmoot.protocol.monitor.Assessment;
import folkmoot.protocol.monitor.Availability;
import folkmoot.protocol.monitor.AvailabilityRule;
import folkmoot.protocol.monitor.Checks;
import folkmoot.protocol.monitor.ClusterEvent;
import folkmoot.protocol.monitor.ConflictReport;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.monitor.Latencies;
import folkmoot.protocol.monitor.Layout;
import folkmoot.protocol.monitor.NodeReport;
import folkmoot.protocol.monitor.NodeView;
import folkmoot.protocol.monitor.Observation;
import folkmoot.protocol.monitor.RepairReport;
import folkmoot.protocol.monitor.ReplicaReport;
import folkmoot.protocol.monitor.Thresholds;
import folkmoot.protocol.monitor.Traffic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Stands in for the monitor of a node that has not heard its peer. The test says when a second has
 * passed.
 */
final class FakeMonitor implements Consumer<MonitorRequest> {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final KeyspaceCache keyspaces;
  private final List<ClusterEvent> events = new CopyOnWriteArrayList<>();
  private final BlockingQueue<MonitorRequest.Next> waiting = new LinkedBlockingQueue<>();

  FakeMonitor(KeyspaceCache keyspaces) {
    this.keyspaces = keyspaces;
  }

  @Override
  public void accept(MonitorRequest request) {
    if (request instanceof MonitorRequest.Current current) current.answer().accept(assessment());
    else waiting.add((MonitorRequest.Next) request);
  }

  void happen(String text) {
    events.add(new ClusterEvent(events.size() + 1, 0, ClusterEvent.Kind.NODE, text));
  }

  /** Waits until a stream asks for the next view, and sends it. */
  void tick() throws InterruptedException {
    MonitorRequest.Next next = waiting.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    assertThat(next).as("the request of a stream").isNotNull();
    next.answer().accept(assessment());
  }

  /** Sends the next view, if a stream asks for one within a second. */
  void tickIfAsked() throws InterruptedException {
    MonitorRequest.Next next = waiting.poll(1, TimeUnit.SECONDS);
    if (next != null) next.answer().accept(assessment());
  }

  private Assessment assessment() {
    SortedMap<String, NodeView> nodes = new TreeMap<>();
    nodes.put(
        "node-1",
        new NodeView(
            "node-1",
            "",
            "d",
            "r",
            "d",
            NodeView.State.MEMBER,
            1,
            1,
            true,
            Optional.of(0L),
            Optional.of(0L),
            Optional.of(report())));
    nodes.put(
        "node-2",
        new NodeView(
            "node-2",
            "",
            "",
            "",
            "",
            NodeView.State.LEAVING,
            1,
            0,
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
    Observation seen =
        new Observation(
            "node-1",
            nodes,
            new TreeMap<>(Map.of("node-1", List.of(report()))),
            List.copyOf(keyspaces.all()),
            Layout.of(
                new TreeSet<>(),
                Catalog.EMPTY,
                List.of(
                    new PlannedMove(
                        "system", new TreeSet<>(), new TreeSet<>(List.of("node-2")), true, false))),
            keyspaces.types(),
            QuorumSize.parse("majority"));
    List<Availability> available = AvailabilityRule.now(seen);
    return new Assessment(
        "c",
        0,
        seen,
        available,
        Alerts.NONE.next(
            seen, available, new Thresholds(SECOND, SECOND, SECOND, SECOND, 5, 5, 100), 0),
        events);
  }

  /** Every list has an item, so that the contract test sees all fields. */
  private static NodeReport report() {
    Latencies fast = new Latencies(new int[] {2047}, new long[] {3});
    ReplicaReport replica =
        new ReplicaReport(
            "default.1.0",
            Role.LEADER,
            1,
            Optional.of("node-1"),
            List.of(new ReplicaReport.Stage("committed", 4)),
            List.of(new ReplicaReport.Term(1, 1)),
            List.of(new ReplicaReport.Peer("node-2", 4, 5000, false)));
    return new NodeReport(
        1,
        1000,
        true,
        new NodeReport.Host(
            1,
            Optional.of(DiskRoom.AMPLE),
            fast,
            fast,
            Optional.of(0),
            Optional.empty(),
            Optional.empty(),
            Optional.of(
                List.of(
                    new RepairReport(
                        "node-3", "node-4", RepairReport.WAITING, "It is due in 5 s."))),
            Optional.empty(),
            Optional.empty(),
            Optional.of(
                new NodeReport.Archive(Optional.of(5L), Optional.of("/mnt/a is full"), false)),
            Optional.of(NodeReport.Health.WELL),
            Optional.of(new TreeMap<>()),
            Optional.empty()),
        new NodeReport.Links(
            new TreeSet<>(),
            new TreeSet<>(),
            List.of(new NodeReport.InjectedFault("f", "partition", 1)),
            Optional.empty()),
        NodeReport.Groups.of(
            new TreeMap<>(Map.of(replica.group(), replica)),
            0,
            List.of(new EngineReport.Moving("system", "joint", 3))),
        new Traffic(
            1000,
            List.of(new Traffic.Series("default", false, "strong", fast, 0, 0, 0, 0)),
            List.of(new Traffic.HotKey("default", "k", 2)),
            1),
        List.of(
            new ConflictReport(
                "default", "conditional", 2, 1, List.of(new ConflictReport.Key("k", 1)), "wait")),
        Checks.NONE,
        new TreeMap<>(Map.of(replica.group(), 4L)));
  }
}
