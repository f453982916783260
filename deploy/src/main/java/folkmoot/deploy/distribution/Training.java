package folkmoot.deploy.distribution;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.HttpConnection;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.Folders;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.cluster.Placement;
import folkmoot.deploy.cluster.Ports;
import folkmoot.deploy.lifecycle.Readiness;
import folkmoot.deploy.lifecycle.Readiness.Phase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Short lives of a node and of the command, in which the JVM records what they use. */
final class Training {
  private static final Duration PATIENCE = Duration.ofSeconds(180);
  private static final Duration POLL = Duration.ofMillis(50);
  private static final int LEAST_PORT = 20_000;
  private static final int PORTS = 12_000;

  private Training() {}

  /** Lets the command look at a cluster of one that is not there, and at one that is. */
  static void command(Installation installation, Path configuration)
      throws IOException, InterruptedException, TrainingFailed {
    List<String> command = new ArrayList<>(commandJvm(installation, recording(configuration)));
    command.add("folkmoot.deploy.distribution.CommandTraining");
    Path log = Files.createTempFile("folkmoot-training", ".log");
    try {
      Process process = process(command, log).start();
      requireEnd(process, "the command", log);
    } finally {
      Files.deleteIfExists(log);
    }
  }

  /** Returns the JVM of the command with these options, and without a main class. */
  static List<String> commandJvm(Installation installation, List<String> options) {
    List<String> command = new ArrayList<>(List.of(Installation.java().toString()));
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    // As in bin/moot: a cache fits only the options for modules with which it was made.
    command.add("--enable-native-access=ALL-UNNAMED");
    command.addAll(options);
    command.addAll(List.of("-cp", installation.classPath(installation.commandClassPath())));
    return command;
  }

  /** Records the classes and the method profiles of a node under load, as JEP 515 describes. */
  static void node(Installation installation, Path configuration, Duration load)
      throws IOException, InterruptedException, TrainingFailed {
    withCluster(cluster ->
        run(
            installation,
            cluster,
            node -> node.equals(cluster.nodes().get(0)) ? recording(configuration) : List.of(),
            running -> TrainingLoad.run(running.nodes(), load)));
  }

  private static List<String> recording(Path configuration) {
    return List.of("-XX:AOTMode=record", "-XX:AOTConfiguration=" + configuration);
  }

  private interface Step {
    void run(Cluster cluster) throws IOException, InterruptedException, TrainingFailed;
  }

  private static void withCluster(Step step)
      throws IOException, InterruptedException, TrainingFailed {
    Path folder = Files.createTempDirectory("folkmoot-training");
    try {
      step.run(Cluster.plan("training", Placement.OCEAN, 2, freePort(), folder));
    } finally {
      Folders.remove(folder);
    }
  }

  /** Lets the nodes found a cluster, take a write, answer reads, bear a load, and stop. */
  private static void run(
      Installation installation,
      Cluster cluster,
      Function<ClusterNode, List<String>> options,
      Step load)
      throws IOException, InterruptedException, TrainingFailed {
    Map<ClusterNode, Process> processes = new LinkedHashMap<>();
    try {
      for (ClusterNode node : cluster.nodes()) {
        processes.put(node, started(installation.nodeCommand(options.apply(node)), cluster, node));
      }
      for (ClusterNode node : cluster.nodes()) awaitReady(processes.get(node), node);
      for (ClusterNode node : cluster.nodes()) use(node);
      load.run(cluster);
      processes.values().forEach(Process::destroy);
      for (ClusterNode node : cluster.nodes()) {
        requireEnd(processes.get(node), "the node", node.log());
      }
    } finally {
      for (Process process : processes.values()) process.destroyForcibly().waitFor();
    }
  }

  private static Process started(List<String> command, Cluster cluster, ClusterNode node)
      throws IOException {
    Files.createDirectories(node.data());
    ProcessBuilder builder = process(command, node.log());
    builder.environment().remove("FOLKMOOT_ENV_FILE");
    builder.environment().remove("HOST");
    builder.environment().remove("MAX_FORMAT");
    builder.environment().remove("MEMORY_LIMIT");
    builder.environment().remove("SPARE_AFTER");
    builder.environment().remove("ARCHIVE");
    builder.environment().putAll(NodeProcess.settings(cluster, node));
    return builder.start();
  }

  private static void use(ClusterNode node) throws IOException, TrainingFailed {
    try (HttpConnection connection = HttpConnection.open(node.port(), PATIENCE)) {
      for (String value : List.of("1", "\"text\"", "{\"a\":[true,null]}")) {
        require(connection, "PUT", "/key/training", value);
        require(connection, "GET", "/key/training?consistency=strong", "");
        require(connection, "GET", "/key/training", "");
      }
      require(connection, "DELETE", "/key/training", "");
      require(connection, "GET", "/status", "");
    }
  }

  /** On a machine that is busy building, an election may come between: then it is asked again. */
  private static void require(HttpConnection connection, String method, String path, String body)
      throws IOException, TrainingFailed {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    HttpAnswer answer = connection.exchange(method, path, bytes, PATIENCE);
    while (answer.status() >= 500 && System.nanoTime() - deadline < 0) {
      NodeProcess.rest(POLL);
      answer = connection.exchange(method, path, bytes, PATIENCE);
    }
    // A key that is gone already is what a delete of unknown outcome leaves behind.
    boolean done = answer.ok() || (method.equals("DELETE") && answer.status() == 404);
    if (!done) throw new TrainingFailed(method + " " + path + ": " + answer.error());
  }

  private static void awaitReady(Process process, ClusterNode node)
      throws IOException, TrainingFailed {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    for (Readiness seen = Readiness.of(node);
        seen.phase() != Phase.READY;
        seen = Readiness.of(node)) {
      if (!process.isAlive()) throw failed("the node", process.exitValue(), node.log());
      if (System.nanoTime() - deadline > 0) {
        throw new TrainingFailed("the node is not ready in time: " + seen.reason());
      }
      NodeProcess.rest(POLL);
    }
  }

  private static void requireEnd(Process process, String what, Path log)
      throws IOException, InterruptedException, TrainingFailed {
    if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
      process.destroyForcibly();
      throw new TrainingFailed(what + " does not stop");
    }
    if (process.exitValue() != 0) throw failed(what, process.exitValue(), log);
  }

  private static TrainingFailed failed(String what, int code, Path log) throws IOException {
    return new TrainingFailed(what + " ended with " + code + ": " + Archives.lastLine(log));
  }

  private static ProcessBuilder process(List<String> command, Path log) {
    return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
  }

  private static int freePort() throws TrainingFailed {
    // Not a port of the system's choice: remoting needs the one that lies 10 000 above, too.
    int first = LEAST_PORT + (int) (ProcessHandle.current().pid() % PORTS);
    for (int port = first; port < first + PORTS; port++) {
      if (bothFree(port) && bothFree(port + 1)) return port;
    }
    throw new TrainingFailed("no free ports");
  }

  private static boolean bothFree(int port) {
    return Ports.free(port) && Ports.free(port + Cluster.REMOTE_OFFSET);
  }
}
