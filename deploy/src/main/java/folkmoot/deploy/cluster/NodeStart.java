package folkmoot.deploy.cluster;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.deploy.terminal.Interruption;
import folkmoot.node.journal.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Starts nodes outside the session of the terminal, with nothing of it but the environment: they
 * live on when it is closed, and do not hear its Ctrl-C.
 *
 * <p>Linux shares the processors among sessions first, and then among the threads of each
 * (autogroup, see sched(7)). In one session, a thread of any node that answers requests goes before
 * the compiler threads of all; but then all nodes together have the share of one session, which is
 * too little on a busy machine. So they have one session if its weight can be raised, which takes
 * root, and else a session each.
 */
public final class NodeStart {
  /**
   * Runs its words in a session of their own. Where there is no setsid (macOS), what a closing
   * terminal would send is ignored instead; a JVM leaves ignored signals ignored.
   */
  private static final String DETACHED =
      "command -v setsid >/dev/null 2>&1 && exec setsid \"$@\"\n"
          + "trap '' HUP INT QUIT; exec \"$@\"";

  /** Gives the session a weight by its nice value, or else each node a session. */
  private static final String WEIGHT =
      "own=; { echo %d >/proc/self/autogroup; } 2>/dev/null || own=$(command -v setsid)\n";

  /**
   * A thread that wakes up waits for its turn instead of interrupting another node. If the nodes
   * need all cores, they then switch less often and make larger batches.
   */
  private static final String BATCH =
      "batch=; chrt --batch 0 true >/dev/null 2>&1 && batch='chrt --batch 0'\n";

  /** Each step of the nice value changes the weight by that. */
  private static final double NICE_STEP = 1.25;

  /**
   * Of one node: its folder, its log, its settings and its own options are put in; the words are
   * its command.
   */
  private static final String START =
      "(cd %s && exec </dev/null >>%s 2>&1 && exec env %s $own $batch \"$@\" %s) & echo $!\n";

  private NodeStart() {}

  /**
   * Starts nodes, without waiting for them.
   *
   * @param defaults are options for their JVMs, over which those of the user win
   * @throws Failure if the folder of one cannot be used; no node is started then
   */
  public static void of(
      List<ClusterNode> nodes, Cluster cluster, Installation installation, List<String> defaults) {
    for (ClusterNode node : nodes) prepare(node);
    // Ctrl-C waits for the pid files: without them no later command would find the processes.
    Interruption interruption = new Interruption(() -> {}, Duration.ofSeconds(5));
    try {
      List<Long> pids = run(nodes, cluster, installation, defaults);
      for (int i = 0; i < nodes.size(); i++) {
        long pid = pids.get(i);
        // Not there means that it ended at once: the log says why.
        ProcessIdentity.of(pid)
            .orElse(new ProcessIdentity(pid, "gone"))
            .write(nodes.get(i).pidFile());
      }
    } catch (IOException e) {
      throw Failure.unavailable("the nodes cannot be started: " + FileProblem.reason(e));
    } finally {
      interruption.end();
    }
  }

  private static void prepare(ClusterNode node) {
    try {
      DurableFiles.createFolder(node.data());
      Files.newOutputStream(node.log(), CREATE, APPEND).close();
    } catch (IOException e) {
      throw Failure.unavailable(
          String.format(
              Locale.ROOT,
              "%s cannot write to its folder %s: %s",
              node.id(),
              node.data(),
              FileProblem.reason(e)));
    }
  }

  private static List<Long> run(
      List<ClusterNode> nodes, Cluster cluster, Installation installation, List<String> defaults)
      throws IOException {
    long nice = -Math.round(Math.log(nodes.size()) / Math.log(NICE_STEP));
    StringBuilder script =
        new StringBuilder(String.format(Locale.ROOT, WEIGHT, nice)).append(BATCH);
    for (ClusterNode node : nodes) {
      Map<String, String> settings = NodeProcess.settings(cluster, node);
      settings.put(
          HeldFormat.VARIABLE, HeldFormat.forStart(node, HeldFormat.given(System.getenv())));
      script.append(
          String.format(
              Locale.ROOT,
              START,
              quoted(node.data().toString()),
              quoted(node.log().toString()),
              settings(settings),
              ownOptions(node)));
    }
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", DETACHED, "moot");
    builder.environment().remove("FOLKMOOT_ENV_FILE"); // it describes a server, not these nodes
    builder.environment().remove("HOST"); // some shells set it to something else
    builder.environment().computeIfPresent("ARCHIVE", (name, target) -> absoluteTarget(target));
    String users = builder.environment().getOrDefault("MOOT_NODE_OPTS", "");
    List<String> command = new ArrayList<>(builder.command());
    command.addAll(List.of("/bin/sh", "-c", script.toString(), "moot"));
    List<String> options = new ArrayList<>();
    options.add("-Dfolkmoot.entities.example-jar=" + installation.exampleBank());
    options.addAll(defaults);
    options.addAll(JvmOptions.words(users));
    command.addAll(installation.nodeCommand(options));
    Process shell = builder.command(command).redirectErrorStream(true).start();
    try (InputStream output = shell.getInputStream()) {
      String pids = new String(output.readAllBytes(), StandardCharsets.UTF_8);
      if (pids.matches("(\\d+\n){" + nodes.size() + "}")) {
        return pids.lines().map(Long::valueOf).toList();
      }
      throw new IOException(pids.lines().findFirst().orElse("no shell"));
    }
  }

  /** Each node works in its own folder, where a relative path would mean something else. */
  static String absoluteTarget(String target) {
    return target.matches("(?s)\\s*|[^/]*:.*")
        ? target
        : new File(target.strip()).getAbsolutePath();
  }

  /** {@code MOOT_NODE_2_OPTS} has options for {@code node-2} alone. */
  private static String ownOptions(ClusterNode node) {
    String variable = "MOOT_" + node.id().toUpperCase(Locale.ROOT).replace('-', '_') + "_OPTS";
    return JvmOptions.words(System.getenv().getOrDefault(variable, "")).stream()
        .map(NodeStart::quoted)
        .collect(Collectors.joining(" "));
  }

  private static String settings(Map<String, String> settings) {
    return settings.entrySet().stream()
        .map(setting -> quoted(setting.getKey() + "=" + setting.getValue()))
        .collect(Collectors.joining(" "));
  }

  /** One word for a shell, whatever is in it. */
  private static String quoted(String word) {
    return "'" + word.replace("'", "'\\''") + "'";
  }
}
