package folkmoot.deploy.endtoend;

import folkmoot.deploy.cluster.Installation;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** Runs the nodes of a release for the {@link Recorder}, in the same way for all releases. */
final class ReleasedNodes {
  /**
   * The catalog keeps the addresses of the nodes, and nodes that replay it greet them. So they lie
   * outside the ports of other tests and of {@code moot up}.
   */
  static final int FIRST_PORT = 13_001;

  private static final int FOUNDERS = 3;

  private final Path distribution;
  private final Path folder;
  private final int format;
  private final Map<String, String> moreSettings;
  private final List<Process> processes = new CopyOnWriteArrayList<>();

  /** All nodes get the further settings. */
  ReleasedNodes(Path distribution, Path folder, int format, Map<String, String> moreSettings)
      throws IOException {
    this.distribution = distribution;
    this.folder = folder;
    this.format = format;
    this.moreSettings = moreSettings;
    installPlugins(Files.createDirectories(folder.resolve("plugins")));
  }

  private void installPlugins(Path plugins) throws IOException {
    String jar = "folkmoot-proof-of-work.jar";
    if (format >= Since.PLUG_INS)
      Files.copy(distribution.resolve("share/plugins").resolve(jar), plugins.resolve(jar));
    if (format >= Since.ENTITIES) PluginJar.install(Tallies.class, plugins);
    if (format >= Since.ENTITIES) PluginJar.install(Payments.class, plugins);
    if (format >= Since.ASKS) PluginJar.install(Tickets.class, plugins);
    if (format >= Since.ACTIVITIES) PluginJar.install(Chores.class, plugins);
    if (format >= Since.EVENTS) PluginJar.install(Diaries.class, plugins);
    if (format >= Since.SORTED_INDEXES) PluginJar.install(Scales.class, plugins);
  }

  /** A fourth node joins if the release can add one. PBFT needs it. */
  int count() {
    return format >= Since.MEMBERSHIP ? FOUNDERS + 1 : FOUNDERS;
  }

  List<String> names() {
    return IntStream.rangeClosed(1, count()).mapToObj(number -> "node-" + number).toList();
  }

  long firstPid() {
    return processes.get(0).pid();
  }

  /** Starts a new cluster. Only these nodes mine, so that the chain ends when they stop. */
  void found() throws IOException {
    for (int number = 1; number <= count(); number++) {
      if (Http.status(FIRST_PORT + number - 1).isPresent())
        throw new IllegalStateException("another node has port " + (FIRST_PORT + number - 1));
      Map<String, String> settings = Recording.settings(folder, FIRST_PORT, FOUNDERS, number);
      if (number > FOUNDERS) settings.put("folkmoot.join", settings.remove("folkmoot.peers"));
      settings.put("folkmoot.engines.proof_of_work.cpu-share", "0.02");
      start(settings);
    }
    awaitReady(FOUNDERS);
    if (count() == FOUNDERS) return;
    String nodes = "/v1/cluster/nodes";
    Poll.until(
        "the fourth node is accepted",
        () -> Http.send(FIRST_PORT, "POST", nodes, "{\"nodeId\":\"node-4\"}").ok());
    Poll.until(
        "the fourth node has its copies",
        () -> Http.get(FIRST_PORT, nodes).text().contains("\"moves\":[]"));
    awaitReady(count());
  }

  void startAgain() throws IOException {
    for (int number = 1; number <= count(); number++)
      start(Recording.settings(folder, FIRST_PORT, count(), number));
    awaitReady(count());
  }

  private void start(Map<String, String> settings) throws IOException {
    List<String> command = new ArrayList<>(List.of(Installation.java().toString()));
    command.addAll(List.of("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
    // The first node keeps its classes when it stops, which halves the cost of all later starts.
    command.add("-XX:SharedArchiveFile=" + folder.resolve("classes.jsa"));
    if (processes.isEmpty()) command.add("-XX:+AutoCreateSharedArchive");
    command.add("-Djava.library.path=" + distribution.resolve("lib/native"));
    command.add("-Dfolkmoot.raft.disk-patience=60s");
    settings.putAll(moreSettings);
    settings.forEach((name, value) -> command.add("-D" + name + "=" + value));
    command.addAll(List.of("-cp", distribution + "/lib/*"));
    command.add("folkmoot.node.Main");
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log(processes.size() + 1).toFile()));
    processes.add(builder.start());
  }

  private Path log(int number) {
    return folder.resolve("node-" + number + ".log");
  }

  private void awaitReady(int nodes) {
    for (int number = 1; number <= nodes; number++) {
      Process node = processes.get(number - 1);
      int port = FIRST_PORT + number - 1;
      Poll.until("node-" + number + " is ready", () -> !node.isAlive() || Http.ready(port));
      if (!node.isAlive()) throw new IllegalStateException("a node has ended: see " + log(number));
    }
  }

  /** Sends SIGTERM, so the nodes flush their states. */
  void stop() {
    processes.forEach(Process::destroy);
    awaitEnd();
  }

  void kill() {
    processes.forEach(Process::destroyForcibly);
    awaitEnd();
  }

  private void awaitEnd() {
    Poll.until("the end of the nodes", () -> processes.stream().noneMatch(Process::isAlive));
    processes.clear();
  }
}
