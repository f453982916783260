package folkmoot.deploy.lifecycle;

import folkmoot.deploy.client.ClusterSnapshot;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.HeldFormat;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.cluster.NodeChanges.Stage;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.cluster.NodeStart;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Starts the nodes that do not live, and waits until all serve and one leads. */
public final class Startup {
  private static final Duration POLL = Duration.ofMillis(100);
  private static final int EVIDENCE_LINES = 15;
  private static final Duration USUAL_PATIENCE = Duration.ofMinutes(1);
  private static final Duration LONGEST_START = Duration.ofMinutes(10);

  private final Cluster cluster;
  private final Installation installation;
  private final Terminal terminal;
  private final Duration patience;
  private final boolean waitsForSlowNodes;
  private final long begun = System.nanoTime();
  private long patientSince = begun;
  private List<String> options = List.of();
  private final Map<NodeProcess, LogTail> started = new LinkedHashMap<>();

  /**
   * @param timeout without one, the nodes have ten minutes to answer, and then one to serve
   */
  public Startup(
      Cluster cluster, Installation installation, Terminal terminal, Optional<Duration> timeout) {
    // A bad value is refused before a node is stopped for a restart.
    HeldFormat.given(System.getenv());
    this.cluster = cluster;
    this.installation = installation;
    this.terminal = terminal;
    this.patience = timeout.orElse(USUAL_PATIENCE);
    this.waitsForSlowNodes = timeout.isEmpty();
  }

  /** Leaves out the optimizing compiler, so the nodes need not profile their code either. */
  public void startQuickly() {
    options = List.of("-XX:TieredStopAtLevel=1");
  }

  /**
   * Starts what is missing, without waiting for it.
   *
   * @param first done before the first start, once it is sure that all can be started
   * @throws Failure if a node is paused or a port is taken; nothing is done then
   */
  public void begin(Runnable first) {
    List<NodeProcess> missing = missing();
    PortCheck.allFree(missing.stream().map(NodeProcess::node).toList());
    first.run();
    start(missing);
  }

  /** How many nodes {@link #begin} had to start. */
  public int startedCount() {
    return started.size();
  }

  /**
   * Starts one node, which must not live, without waiting for it.
   *
   * @throws Failure if its port is taken
   */
  public void begin(ClusterNode node) {
    PortCheck.allFree(List.of(node));
    start(List.of(new NodeProcess(node)));
  }

  /**
   * Waits until a node answers, ready or not.
   *
   * @throws Failure if it dies, or time runs out
   */
  public void awaitAnswer(ClusterNode node) {
    await(
        () -> {
          died(List.of(node));
          terminal.progress(node.id() + " starting", elapsed());
          waitLonger();
          return Readiness.live(node);
        },
        () -> node.id() + " does not answer after " + seconds() + " s");
    terminal.clear();
  }

  private List<NodeProcess> missing() {
    List<NodeProcess> missing = new ArrayList<>();
    for (ClusterNode node : cluster.nodes()) {
      NodeProcess process = new NodeProcess(node);
      NodeProcess.State state = process.state();
      if (state == NodeProcess.State.PAUSED) {
        throw Failure.unavailable(node.id() + " is paused: `moot resume " + node.id() + "` first");
      }
      if (!state.lives() && !cluster.changes().in(Stage.LOST).contains(node.id()))
        missing.add(process);
    }
    return missing;
  }

  private void start(List<NodeProcess> processes) {
    try {
      for (NodeProcess process : processes) {
        started.put(process, LogTail.fromEnd(process.node().log()));
      }
      List<ClusterNode> nodes = processes.stream().map(NodeProcess::node).toList();
      NodeStart.of(nodes, cluster, installation, options);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Waits until all serve and one leads. What was started here is stopped again if one of it dies;
   * what merely takes too long goes on. Nodes that are being added or removed may never serve, so
   * nothing waits for them.
   *
   * @return a look at the cluster once it serves
   * @throws Failure if a node dies, or time runs out
   */
  public ClusterSnapshot awaitService() {
    Cluster settled = cluster.settled();
    Map<ClusterNode, Readiness> seen = new LinkedHashMap<>();
    ClusterSnapshot[] survey = new ClusterSnapshot[1];
    await(
        () -> {
          died(settled.nodes());
          settled.nodes().forEach(node -> seen.put(node, Readiness.of(node)));
          if (seen.containsValue(Readiness.SILENT)) waitLonger();
          boolean ready = seen.values().stream().allMatch(r -> r.phase() == Readiness.Phase.READY);
          terminal.progress(ready ? "all ready, looking for the leader" : stage(seen), elapsed());
          if (ready) survey[0] = survey(settled);
          return ready && survey[0].agreed();
        },
        () -> overdue(seen));
    terminal.clear();
    return survey[0];
  }

  /** A node that is being added or removed may be the one that leads. */
  private ClusterSnapshot survey(Cluster settled) {
    return new ClusterSnapshot(
        ClusterSnapshot.of(cluster).findings().stream()
            .filter(found -> found.leads() || settled.nodes().contains(found.node()))
            .toList());
  }

  private void await(BooleanSupplier done, java.util.function.Supplier<String> complaint) {
    while (!done.getAsBoolean()) {
      if (System.nanoTime() - patientSince > patience.toNanos()) {
        terminal.clear();
        throw Failure.unavailable(complaint.get())
            .because(
                List.of("the nodes go on: `moot status`, `moot logs`; `moot down` stops them"));
      }
      NodeProcess.rest(POLL);
    }
  }

  /** A node that lives and does not answer yet may only be slow. */
  private void waitLonger() {
    long now = System.nanoTime();
    if (waitsForSlowNodes && now - begun < LONGEST_START.toNanos()) patientSince = now;
  }

  private long seconds() {
    return patience.plusNanos(patientSince - begun).toSeconds();
  }

  private String elapsed() {
    return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - begun) / 1e9);
  }

  private static String stage(Map<ClusterNode, Readiness> seen) {
    return seen.entrySet().stream()
        .map(each -> each.getKey().id() + " " + label(each.getValue()))
        .collect(Collectors.joining(", "));
  }

  private static String label(Readiness readiness) {
    return readiness.phase().name().toLowerCase(java.util.Locale.ROOT);
  }

  private String overdue(Map<ClusterNode, Readiness> seen) {
    String waiting =
        seen.entrySet().stream()
            .filter(each -> each.getValue().phase() != Readiness.Phase.READY)
            .map(each -> each.getKey().id() + " (" + each.getValue().reason() + ")")
            .collect(Collectors.joining(", "));
    String what = waiting.isEmpty() ? "no agreement on one leader" : "not ready: " + waiting;
    return "after " + seconds() + " s " + what;
  }

  /** If a node that must live does not, stops what was started here and tells why. */
  private void died(List<ClusterNode> needed) {
    for (Map.Entry<NodeProcess, LogTail> each : started.entrySet()) {
      if (each.getKey().state().lives() || !needed.contains(each.getKey().node())) continue;
      terminal.clear();
      List<String> lastWords = lastWords(each.getValue());
      Shutdown.now(List.copyOf(started.keySet()));
      ClusterNode node = each.getKey().node();
      throw Failure.unavailable(node.id() + " ended at its start; its log, " + node.log() + ":")
          .because(lastWords);
    }
  }

  private static List<String> lastWords(LogTail log) {
    try {
      List<String> lines = new ArrayList<>(log.more());
      if (!log.unfinished().isEmpty()) lines.add(log.unfinished());
      return lines.subList(Math.max(0, lines.size() - EVIDENCE_LINES), lines.size());
    } catch (IOException e) {
      return List.of("the log cannot be read: " + e.getMessage());
    }
  }
}
