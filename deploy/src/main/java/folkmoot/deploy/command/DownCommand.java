package folkmoot.deploy.command;

import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.Home;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.lifecycle.Shutdown;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.node.archive.Archive;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "down",
    description = "Stops all nodes; their data is kept.",
    footer = {"", "With nothing running it does nothing."})
final class DownCommand extends MootCommand {
  private static final Duration GRACE = Duration.ofSeconds(15);

  @Option(names = "--wipe", description = "Removes the nodes' data, too.")
  boolean wipe;

  DownCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    Home home = surroundings.home();
    Optional<Cluster> cluster = home.cluster();
    if (cluster.isEmpty()) {
      terminal.say("nothing runs, nothing to do");
      terminal.result(result(new Shutdown.Report(List.of(), List.of()), false));
      return ExitCode.OK;
    }
    home.exclusively(() -> stop(home, cluster.get(), terminal));
    return ExitCode.OK;
  }

  private void stop(Home home, Cluster cluster, Terminal terminal) {
    List<NodeProcess> nodes = cluster.nodes().stream().map(NodeProcess::new).toList();
    Map<Path, Long> logSizes = new HashMap<>();
    for (NodeProcess node : nodes)
      if (node.state().lives())
        logSizes.put(node.node().log(), node.node().log().toFile().length());
    Shutdown.Report report = Shutdown.gracefully(nodes, GRACE, terminal);
    // If one node has got its point, that has the writes of all.
    if (!logSizes.isEmpty()
        && logSizes.entrySet().stream()
            .allMatch(log -> hasMissedItsPoint(log.getKey(), log.getValue())))
      terminal.complain(Archive.NO_LAST_POINT + ": `moot logs` has the cause");
    if (report.stopped().isEmpty() && report.killed().isEmpty()) terminal.say("nothing runs");
    if (!report.stopped().isEmpty()) {
      terminal.say("stopped " + String.join(", ", report.stopped()));
    }
    if (!report.killed().isEmpty()) {
      terminal.say(
          String.format(
              Locale.ROOT,
              "killed, after %d s: %s",
              GRACE.toSeconds(),
              String.join(", ", report.killed())));
    }
    if (wipe) {
      home.wipe(cluster);
      terminal.say("removed the data in " + home.folder());
    }
    terminal.result(result(report, wipe));
  }

  private static boolean hasMissedItsPoint(Path log, long sizeBefore) {
    try (InputStream lines = Files.newInputStream(log)) {
      lines.skipNBytes(sizeBefore);
      return new String(lines.readAllBytes(), StandardCharsets.UTF_8)
          .contains(Archive.NO_LAST_POINT);
    } catch (IOException rotated) {
      return false;
    }
  }

  private static com.fasterxml.jackson.databind.node.ObjectNode result(
      Shutdown.Report report, boolean wiped) {
    var result = object();
    report.stopped().forEach(result.putArray("stopped")::add);
    report.killed().forEach(result.putArray("killed")::add);
    return result.put("wiped", wiped);
  }
}
