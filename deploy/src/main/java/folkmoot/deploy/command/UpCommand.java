package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.certs.ClusterSecrets;
import folkmoot.deploy.client.ClusterSnapshot;
import folkmoot.deploy.client.CredentialFiles;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.cluster.Placement;
import folkmoot.deploy.cluster.Ports;
import folkmoot.deploy.cluster.SecureFolder;
import folkmoot.deploy.lifecycle.BrowserLauncher;
import folkmoot.deploy.lifecycle.FirstStart;
import folkmoot.deploy.lifecycle.Startup;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "up",
    description = "Starts a local cluster, or what is missing of it, and waits until it serves.",
    footer = {
      "",
      "The nodes run on by themselves until `moot down`. Their data is kept; `moot node add` "
          + "and `moot node remove` change their number.",
      "",
      "MOOT_HOME is the folder of the data (.moot in the repository), MOOT_PORT the first port, "
          + "MOOT_NODE_OPTS more options for the nodes' JVMs, which win over the defaults. "
          + "MAX_FORMAT holds the format at the nodes that are started, until they start with an empty one."
    })
final class UpCommand extends MootCommand {
  private static final int DEFAULT_NODES = 5;
  private static final int DEFAULT_PORT = 4001;

  @Option(names = "-n", paramLabel = "NODES", description = "How many nodes (5).")
  Integer count;

  @Option(names = "--regions", paramLabel = "NAME", description = "worldwide: one region each.")
  String regions;

  @Option(names = "--port-base", paramLabel = "PORT", description = "HTTP port of node-1 (4001).")
  Integer firstPort;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "How long to wait until all serve (60, more for slow nodes).")
  Integer timeoutSeconds;

  @Option(names = "--no-faults", description = "Without the fault lab, which is there otherwise.")
  boolean noFaults;

  @Option(
      names = "--log-format",
      paramLabel = "FORMAT",
      description = "text, or json: one object a line (text).")
  String logFormat;

  @Option(
      names = "--quick-start",
      description = "The nodes start sooner, and stay slower under load.")
  boolean quickStart;

  @Option(names = "--open", description = "Open the dashboard in a browser.")
  boolean open;

  @Option(
      names = "--secure",
      description = "With TLS and tokens, from now on. Given again, it renews the certificate.")
  boolean secure;

  UpCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {

    if (timeoutSeconds != null && timeoutSeconds < 1)
      throw Failure.usage("--timeout " + timeoutSeconds + ": at least 1");
    Startup[] startup = new Startup[1];
    surroundings.home().exclusively(() -> startup[0] = begin(terminal));
    ClusterSnapshot clusterSnapshot = startup[0].awaitService();
    FirstStart.trainIfFirst(surroundings.installation(), terminal);
    if (startup[0].startedCount() == 0) terminal.say("it runs already");
    StatusReport.placeTable(clusterSnapshot).lines().forEach(terminal::say);
    new LocalMembers(Optional.of(surroundings.home())).unfinished().forEach(terminal::say);
    ObjectNode result = StatusReport.json(clusterSnapshot);
    showSecrets(result, terminal);
    showDashboard(terminal);
    terminal.result(result);
    return ExitCode.OK;
  }

  private void showSecrets(ObjectNode result, Terminal terminal) {
    Cluster cluster = surroundings.home().existing();
    if (!cluster.secure()) return;
    SecureFolder files = cluster.secureFolder();
    terminal.say("CA:          " + files.authority());
    terminal.say("admin token: " + files.adminToken());
    terminal.say("access file: " + files.accessFile());
    result
        .put("ca", files.authority().toString())
        .put("tokenFile", files.adminToken().toString())
        .put("accessFile", files.accessFile().toString());
  }

  /** The cluster runs also where there is no browser, so that is no failure. */
  private void showDashboard(Terminal terminal) {
    String url = surroundings.home().existing().settled().nodes().get(0).url() + "/";
    if (open || terminal.live()) terminal.say("dashboard: " + url);
    if (!open) return;
    try {
      BrowserLauncher.open(url, surroundings.environment());
    } catch (IOException noBrowser) {
      terminal.complain(
          "cannot open a browser ("
              + noBrowser.getMessage()
              + "): open "
              + url
              + " yourself, or set BROWSER");
    }
  }

  private Startup begin(Terminal terminal) {
    Cluster planned = cluster(surroundings.home().cluster());
    if (secure && !planned.secure() && anyLives(planned))
      throw Failure.usage("it runs without TLS: `moot down` first to change that");
    Cluster cluster = secure ? planned.secured() : planned;
    Optional<Duration> patience = Optional.ofNullable(timeoutSeconds).map(Duration::ofSeconds);
    Startup startup = new Startup(cluster, surroundings.installation(), terminal, patience);
    if (quickStart) startup.startQuickly();
    startup.begin(() -> {
      if (secure) ClusterSecrets.prepare(cluster.secureFolder());
      CredentialFiles.check(cluster.nodes().get(0).endpoint());
      surroundings.home().keep(cluster);
    });
    return startup;
  }

  /** The cluster to be run: the one that is there, or a new one. */
  private Cluster cluster(Optional<Cluster> existing) {
    if (existing.isEmpty()) {
      return plan(
              UUID.randomUUID().toString(),
              regions == null ? Placement.OCEAN : Placement.named(regions),
              count == null ? DEFAULT_NODES : count,
              wantedPort().orElse(DEFAULT_PORT))
          .withFaults(!noFaults)
          .withLogFormat(wantedLogFormat(Cluster.TEXT));
    }
    Cluster old = existing.get();
    if (count != null && count != old.nodes().size()) {
      throw Failure.usage(
          String.format(
              Locale.ROOT,
              "-n %d does not fit the data in %s, which is of %d nodes: leave -n away and use `moot node %s`, or `moot down --wipe` first",
              count,
              surroundings.home().folder(),
              old.nodes().size(),
              count > old.nodes().size() ? "add" : "remove"));
    }
    int port = wantedPort().orElse(old.firstPort());
    requirePorts(port, old.lastNumber());
    Cluster wanted =
        old.replanned(
                regions == null ? old.regions() : Placement.named(regions),
                port,
                surroundings.home().folder())
            .withFaults(!noFaults && (old.faults() || !anyLives(old)))
            .withLogFormat(wantedLogFormat(anyLives(old) ? old.logFormat() : Cluster.TEXT));
    if (!wanted.equals(old) && anyLives(old)) {
      throw Failure.usage(
          String.format(
              Locale.ROOT,
              "it runs with ports from %d, regions %s, %s fault lab and %s logs: `moot down` first to change that",
              old.firstPort(),
              old.regions().label(),
              old.faults() ? "a" : "no",
              old.logFormat()));
    }
    return wanted;
  }

  private String wantedLogFormat(String otherwise) {
    if (logFormat == null) return otherwise;
    if (!logFormat.equals(Cluster.TEXT) && !logFormat.equals(Cluster.JSON)) {
      throw Failure.usage("--log-format " + logFormat + ": text or json");
    }
    return logFormat;
  }

  private Cluster plan(String token, Placement placement, int nodes, int port) {
    if (nodes < 1 || nodes > Cluster.MOST_NODES) {
      throw Failure.usage("-n " + nodes + ": from 1 to " + Cluster.MOST_NODES + " nodes");
    }
    requirePorts(port, nodes);
    return Cluster.plan(token, placement, nodes, port, surroundings.home().folder());
  }

  private void requirePorts(int first, int count) {
    requireBetween(
        firstPort == null ? "MOOT_PORT" : "--port-base",
        first,
        1,
        Ports.LAST - Cluster.REMOTE_OFFSET - count + 1);
  }

  private Optional<Integer> wantedPort() {
    if (firstPort != null) return Optional.of(firstPort);
    String fromEnvironment = surroundings.environment().getOrDefault("MOOT_PORT", "");
    if (fromEnvironment.isEmpty()) return Optional.empty();
    if (!fromEnvironment.matches("\\d{1,5}")) {
      throw Failure.usage("MOOT_PORT '" + fromEnvironment + "': a port number is allowed");
    }
    return Optional.of(Integer.parseInt(fromEnvironment));
  }

  private static boolean anyLives(Cluster cluster) {
    return cluster.nodes().stream().map(UpCommand::lives).anyMatch(lives -> lives);
  }

  private static boolean lives(ClusterNode node) {
    return new NodeProcess(node).state().lives();
  }
}
