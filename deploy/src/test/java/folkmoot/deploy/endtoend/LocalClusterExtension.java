package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.Folders;
import folkmoot.deploy.cluster.Home;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.command.Shell;
import folkmoot.node.FreePorts;
import folkmoot.node.InProcessNode;
import folkmoot.node.Poll;
import folkmoot.node.Unhurried;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Where the nodes of one test class stand: a folder, a row of ports, and every process that runs
 * for them. Nothing of it is left after the class, however its tests went.
 */
final class LocalClusterExtension implements BeforeAllCallback, AfterAllCallback {
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Optimizing takes longer than most nodes live here: of what a start costs, it is 40 %. A class
   * that is about load or memory says {@link #AS_SHIPPED}. The thresholds are those of the JVM,
   * which the launchers of old releases would raise. The other options save what pays only in a
   * long life, and the verification of classes, which the nodes of {@link #AS_SHIPPED} still do.
   */
  private static final List<String> SHORT_LIVED =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:Tier3InvocationThreshold=200",
          "-XX:Tier3MinInvocationThreshold=100",
          "-XX:Tier3CompileThreshold=2000",
          "-XX:Tier3BackEdgeThreshold=60000",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote",
          "-XX:-UsePerfData",
          "-Dsun.reflect.inflationThreshold=2000");

  /**
   * A start takes a quarter less processor time with these than with the collector of a large heap.
   * A class that gives its nodes any option {@code -X} does not get them.
   */
  private static final List<String> CHEAP_HEAP =
      OS.LINUX.isCurrentOs()
          ? List.of("-XX:+UseSerialGC", "-XX:+UseTransparentHugePages")
          : List.of("-XX:+UseSerialGC");

  /** The option of nodes that compile as those of users do. */
  static final String AS_SHIPPED = "-XX:TieredStopAtLevel=4";

  /**
   * Gives a request that names no timeout the longest one, since the machine may be busy. This is
   * no default, because some requests wait that long for a node that is down.
   */
  static final String PATIENT = "-Dfolkmoot.gateway.default-timeout=30s";

  /** These commands start processes, which inherit their environment, or load plug-ins. */
  private static final Set<String> NEED_A_PROCESS =
      Set.of("up", "restart", "node", "recover", "demo", "check", "lock", "simulate");

  /** The folders whose logs of an earlier run are removed. A class may have several clusters. */
  private static final Set<Path> CLEARED = ConcurrentHashMap.newKeySet();

  private final int nodes;
  private final List<String> nodeOptions;
  private final Map<String, String> exported = new TreeMap<>();
  private Path folder;
  private int firstPort;
  private OwnProcesses processes;
  private final List<InProcessNode> nodesInThisJvm = new ArrayList<>();

  private LocalClusterExtension(int nodes, String... nodeOptions) {
    this.nodes = nodes;
    this.nodeOptions = List.of(nodeOptions);
  }

  /** Room for so many nodes, whose JVMs get these options. */
  static LocalClusterExtension forNodes(int nodes, String... nodeOptions) {
    return new LocalClusterExtension(nodes, nodeOptions);
  }

  /** Room for {@link Unhurried} nodes. */
  static LocalClusterExtension unhurried(int nodes, String... nodeOptions) {
    Stream<String> slower =
        Unhurried.with(
                Map.of(
                    "folkmoot.raft.slow-disk-timeout",
                    "3600ms",
                    "folkmoot.gateway.leader-wait",
                    "4s"))
            .entrySet()
            .stream()
            .map(setting -> "-D" + setting.getKey() + "=" + setting.getValue());
    return forNodes(nodes, Stream.concat(slower, Stream.of(nodeOptions)).toArray(String[]::new));
  }

  /** Room for nodes whose leaders stay, unless they stop or are silent for so many seconds. */
  static LocalClusterExtension withElectionTimeout(int nodes, int seconds, String... nodeOptions) {
    Stream<String> patient =
        Stream.of(
            PATIENT,
            "-Dfolkmoot.raft.heartbeat-interval=150ms",
            "-Dfolkmoot.raft.election-timeout-min=" + seconds + "s",
            "-Dfolkmoot.raft.election-timeout-max=" + (seconds + 1) + "s",
            "-Dfolkmoot.raft.check-quorum-window=" + (seconds + 1) + "s",
            "-Dfolkmoot.raft.slow-disk-timeout=10m",
            "-Dfolkmoot.placement.balance-after=off");
    return forNodes(nodes, Stream.concat(patient, Stream.of(nodeOptions)).toArray(String[]::new));
  }

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    if (isNested(context)) return;
    folder = Files.createTempDirectory("moot-" + context.getRequiredTestClass().getSimpleName());
    // The nodes of some tests run as another user.
    Files.setPosixFilePermissions(
        Files.createDirectory(starts()), PosixFilePermissions.fromString("rwxrwxrwx"));
    firstPort = FreePorts.row(nodes);
    processes = OwnProcesses.guard("MOOT_HOME=" + home(), tag());
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    if (isNested(context)) return;
    try {
      nodesInThisJvm.forEach(InProcessNode::crash);
      nodesInThisJvm.clear();
      processes.end();
    } finally {
      keepLogs(Path.of("target", "end-to-end", context.getRequiredTestClass().getSimpleName()));
      Folders.remove(folder);
    }
  }

  /** A nested class uses the nodes of the class around it. */
  private static boolean isNested(ExtensionContext context) {
    return context.getRequiredTestClass().isMemberClass();
  }

  Path home() {
    return folder.resolve("home");
  }

  /** A place for files of a test. */
  Path file(String name) {
    return folder.resolve(name);
  }

  /** HTTP port of a node, by its number from 1. */
  int port(int number) {
    return firstPort + number - 1;
  }

  int remotePort(int number) {
    return port(number) + Cluster.REMOTE_OFFSET;
  }

  Installation installation() {
    return new Installation(Path.of(System.getProperty("moot.distribution")));
  }

  /** The cluster that {@code moot up} has made here. */
  Cluster cluster() {
    return new Home(home()).existing();
  }

  /**
   * Returns nodes that run in this JVM once they are started. They have the folders, ports and
   * settings of {@link RawNode#three}, so a test can run one start of a node as a process.
   */
  List<InProcessNode> inThisJvm(int count) {
    Cluster cluster = RawNode.plan(this, count);
    return cluster.nodes().stream()
        .map(node -> withOptions(NodeProcess.settings(cluster, node)))
        .toList();
  }

  private InProcessNode withOptions(Map<String, String> environment) {
    Map<String, String> settings = new TreeMap<>(environment);
    for (String option : nodeOptions) {
      String[] setting = option.replaceFirst("^-D", "").split("=", 2);
      settings.put(setting[0], setting[1]);
    }
    InProcessNode node = new InProcessNode(settings);
    nodesInThisJvm.add(node);
    return node;
  }

  /** Starts nodes {@link #inThisJvm}, and waits until all serve. */
  List<InProcessNode> startInThisJvm(int count) {
    List<InProcessNode> started = inThisJvm(count);
    started.forEach(InProcessNode::start);
    started.forEach(InProcessNode::awaitReady);
    return started;
  }

  /** Nodes and commands of this ground that run now. */
  List<ProcessHandle> living() {
    return processes.living();
  }

  /** Options for the JVM of each node here. */
  List<String> nodeOptions() {
    List<String> options = new ArrayList<>(List.of(tag()));
    // Each start leaves a file that is not empty, also of an old release or on a disk that is
    // wiped.
    options.add("-Xlog:gc+init:file=" + starts().resolve("%p"));
    if (!nodeOptions.contains(AS_SHIPPED)) options.addAll(SHORT_LIVED);
    if (nodeOptions.stream().noneMatch(option -> option.startsWith("-X")))
      options.addAll(CHEAP_HEAP);
    options.addAll(nodeOptions);
    return options;
  }

  /** Sets a variable for all later commands, and so for the nodes that they start. */
  void export(String name, String value) {
    exported.put(name, value);
  }

  /** Returns the value of {@code MOOT_NODE_OPTS} that gives the nodes one more option. */
  String nodeOptionsWith(String option) {
    return String.join(" ", nodeOptions()) + " " + option;
  }

  /** Stops the cluster, and starts it with further options that hold until a node starts again. */
  void restartWith(String... options) {
    String all = surroundings().get("MOOT_NODE_OPTS") + " " + String.join(" ", options);
    Said down = moot("down");
    assertThat(down.code()).as("%s", down).isZero();
    Said up = moot(Map.of("MOOT_NODE_OPTS", all), "up");
    assertThat(up.code()).as("%s", up).isZero();
  }

  /** Returns the id of the node that leads {@code default}, after any election under way. */
  String awaitLeader() {
    AtomicReference<String> leader = new AtomicReference<>();
    Poll.until(
        "moot status names a leader",
        () -> {
          leader.set(moot("status", "--json").json().path("leader").textValue());
          return leader.get() != null;
        });
    return leader.get();
  }

  /** Drops the keyspaces that tests have created, because even idle ones cost processor time. */
  void dropKeyspaces() {
    Poll.untilAsserted(() -> {
      Said listed = moot("keyspace", "list", "--json");
      assertThat(listed.code()).as("%s", listed).isZero();
      for (JsonNode keyspace : listed.json().get("keyspaces")) {
        String name = keyspace.get("name").asText();
        if (name.equals("default") || name.startsWith("_")) continue;
        Said dropped = moot("keyspace", "drop", name);
        assertThat(dropped.code()).as("%s", dropped).isZero();
      }
    });
  }

  /** Runs a command of {@code moot} to its end; in this process if it can, which saves a JVM. */
  Said moot(String... words) {
    if (NEED_A_PROCESS.contains(words[0])) return launch(words);
    Shell shell = new Shell(home(), installation());
    surroundings().forEach(shell::export);
    int code = shell.run(words);
    return new Said("moot " + String.join(" ", words), code, shell.out(), shell.err());
  }

  /** Types {@code deploy/moot} and these words, and waits for the end. */
  Said launch(String... words) {
    return await(start(Map.of(), words));
  }

  /** The same with changes to the environment. */
  Said moot(Map<String, String> environment, String... words) {
    return await(start(environment, words));
  }

  /**
   * The same with the launcher of another version. Now and then a node of a release ends at its
   * start, because Pekko Cluster has not come up within 20 s. An operator would start it again.
   */
  Said mootOfVersion(Path launcher, String... words) {
    return mootOfVersion(launcher, Map.of(), words);
  }

  /** The same with changes to the environment. */
  Said mootOfVersion(Path launcher, Map<String, String> environment, String... words) {
    List<String> line = line(List.of(launcher.toString()), words);
    Map<String, String> all = surroundings();
    all.putAll(Release.javaOf(launcher));
    all.putAll(environment);
    Said said = await(start(line, all));
    boolean isRelease = !launcher.equals(Path.of(System.getProperty("moot.launcher")));
    return isRelease
            && said.code() != 0
            && said.err().contains("Cluster node must not be terminated")
        ? await(start(line, all))
        : said;
  }

  /** The same, where each process may open only so many files. */
  Said mootWithFiles(int files, String... words) {
    String limited = "ulimit -n " + files + " && exec \"$0\" \"$@\"";
    List<String> launcher = List.of("sh", "-c", limited, System.getProperty("moot.launcher"));
    return await(start(line(launcher, words), surroundings()));
  }

  /** The same without waiting. */
  Command start(Map<String, String> environment, String... words) {
    Map<String, String> all = surroundings();
    all.putAll(environment);
    return start(line(List.of(System.getProperty("moot.launcher")), words), all);
  }

  private static List<String> line(List<String> launcher, String... words) {
    List<String> line = new ArrayList<>(launcher);
    line.addAll(Arrays.asList(words));
    return line;
  }

  private Command start(List<String> line, Map<String, String> environment) {
    try {
      Path out = Files.createTempFile(folder, "out-", "");
      Path err = Files.createTempFile(folder, "err-", "");
      ProcessBuilder builder = new ProcessBuilder(line);
      builder.environment().putAll(environment);
      builder.redirectInput(Path.of("/dev/null").toFile());
      builder.redirectOutput(out.toFile()).redirectError(err.toFile());
      return new Command(String.join(" ", line), builder.start(), out, err);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The command whose nodes run another main class than is shipped, one of the tests. */
  Said mootOf(Class<?> nodeMain, String... words) {
    List<String> line = new ArrayList<>(List.of(Installation.java().toString()));
    line.addAll(SHORT_LIVED);
    line.addAll(List.of("-cp", System.getProperty("java.class.path")));
    line.addAll(List.of(MootOf.class.getName(), file("moot-of").toString(), nodeMain.getName()));
    line.addAll(Arrays.asList(words));
    return await(start(line, surroundings()));
  }

  private Map<String, String> surroundings() {
    Map<String, String> environment = new TreeMap<>();
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("MOOT_HOME", home().toString());
    environment.put("MOOT_PORT", Integer.toString(firstPort));
    environment.put("MOOT_NODE_OPTS", String.join(" ", nodeOptions()));
    // On any machine, odd nodes run their actors on the event loop, and even ones on a pool.
    for (int number = 1; number <= nodes; number++) {
      int cores = number % 2 == 1 ? 2 : 4;
      environment.put("MOOT_NODE_" + number + "_OPTS", "-XX:ActiveProcessorCount=" + cores);
    }
    environment.putAll(exported);
    return environment;
  }

  /** A command line that runs. */
  record Command(String words, Process process, Path out, Path err) {}

  /** What a command line said, and its exit code. */
  record Said(String words, int code, String out, String err) {
    List<String> lines() {
      return out.lines().toList();
    }

    /** Its last line of output. */
    JsonNode json() {
      try {
        return JSON.readTree(lines().get(lines().size() - 1));
      } catch (IOException notJson) {
        throw new UncheckedIOException(toString(), notJson);
      }
    }
  }

  static Said await(Command command) {
    try {
      if (!command.process().waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
        command.process().destroyForcibly();
        throw new AssertionError("moot " + command.words() + " does not end");
      }
      return new Said(
          command.words(),
          command.process().exitValue(),
          Files.readString(command.out()),
          Files.readString(command.err()));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  private Path starts() {
    return folder.resolve("starts");
  }

  private String tag() {
    return "-Dmoot.ground=" + folder;
  }

  private void keepLogs(Path kept) throws IOException {
    if (CLEARED.add(kept)) Folders.remove(kept.toAbsolutePath());
    try (Stream<Path> files = Files.list(starts())) {
      long starts = files.map(Path::toFile).filter(file -> file.length() > 0).count();
      Files.writeString(
          Files.createDirectories(kept).resolve(folder.getFileName() + ".starts"), "" + starts);
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path log : files.filter(file -> file.endsWith("node.log")).toList()) {
        String name = log.getParent().getFileName() + ".log";
        Files.copy(log, kept.resolve(name), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }
}
