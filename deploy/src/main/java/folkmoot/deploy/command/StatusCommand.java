package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient;
import folkmoot.deploy.client.ClusterSnapshot;
import folkmoot.deploy.client.Warnings;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "status",
    description =
        "Shows every node: role, term, indices, how many may still fail, who is not ready and why,"
            + " the format, and the faults in force.",
    footer = {
      "",
      "Ends with 0 if at least one node answers, else with 5; with 7 if the nodes are of several clusters."
    })
final class StatusCommand extends MootCommand {
  private static final Duration PERIOD = Duration.ofSeconds(1);

  @Option(names = "--watch", description = "Again each second, until Ctrl-C.")
  boolean watch;

  @Mixin Target target = new Target();

  StatusCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    while (watch) {
      terminal.page();
      show(terminal);
      NodeProcess.rest(PERIOD);
    }
    return show(terminal);
  }

  private ExitCode show(Terminal terminal) {
    boolean isLocal = target.isLocal(surroundings);
    if (isLocal && surroundings.home().cluster().isEmpty()) {
      terminal.say("no cluster in " + surroundings.home().folder() + ": `moot up` starts one");
      terminal.result(StatusReport.json(new ClusterSnapshot(java.util.List.of())));
      return ExitCode.UNAVAILABLE;
    }
    ClusterSnapshot clusterSnapshot =
        isLocal
            ? ClusterSnapshot.of(Target.local(surroundings))
            : ClusterSnapshot.ofRemote(target.nodes(surroundings));
    Warnings warnings = Warnings.of(clusterSnapshot);
    StatusReport.stateTable(clusterSnapshot).lines().forEach(terminal::say);
    StatusReport.format(clusterSnapshot)
        .map(StatusReport::formatLine)
        .map(Terminal::plain)
        .ifPresent(terminal::say);
    StatusReport.lines(warnings).forEach(terminal::say);
    for (ClusterSnapshot.Finding each : clusterSnapshot.findings())
      if (!each.problem().isEmpty())
        terminal.say(Terminal.plain(each.node().id() + " gives no status: " + each.problem()));
    if (isLocal)
      new LocalMembers(Optional.of(surroundings.home())).unfinished().forEach(terminal::say);
    List<JsonNode> keyspaces =
        clusterSnapshot.findings().stream()
            .filter(each -> each.answers() && !warnings.notReady().containsKey(each.node().id()))
            .findFirst()
            .map(ready -> KeyspaceCommand.all(new ClusterClient(List.of(ready.node()))))
            .orElse(List.of());
    List<String> fragile = KeyspaceCommand.fragile(keyspaces);
    KeyspaceCommand.warnOfFragile(fragile, terminal);
    ObjectNode result = StatusReport.json(clusterSnapshot, warnings);
    fragile.forEach(result.putArray("keyspacesThatCanLoseNoNode")::add);
    showSplits(keyspaces, result.putArray("splits"), terminal);
    result.set("archive", showArchive(warnings.archives(), terminal));
    terminal.result(result);
    if (warnings.clusters().size() > 1) return ExitCode.VIOLATION;
    boolean anyone = clusterSnapshot.findings().stream().anyMatch(ClusterSnapshot.Finding::answers);
    return anyone ? ExitCode.OK : ExitCode.UNAVAILABLE;
  }

  /** Prefers a node that hears the archiver, and adds the first problem of any node. */
  private static ObjectNode showArchive(Map<String, JsonNode> byNode, Terminal terminal) {
    List<JsonNode> enabled =
        byNode.values().stream().filter(each -> each.path("enabled").asBoolean()).toList();
    if (enabled.isEmpty()) return null;
    ObjectNode shown =
        enabled.stream()
            .filter(each -> each.hasNonNull("archiver"))
            .findFirst()
            .orElse(enabled.get(0))
            .deepCopy();
    shown.putNull("problem");
    byNode.forEach((node, its) -> {
      String problem =
          enabled.contains(its) ? its.path("problem").textValue() : "it has no ARCHIVE";
      if (problem != null && !shown.hasNonNull("problem"))
        shown.put("problem", node + ": " + problem);
    });
    List<String> leftOut = new ArrayList<>();
    shown.path("leftOut").forEach(name -> leftOut.add(name.asText()));
    String line =
        "archive: latest point "
            + shown.path("latest").asText("none")
            + ", archiver "
            + shown.path("archiver").asText("none");
    if (!leftOut.isEmpty()) line += "; left out: " + String.join(", ", leftOut);
    terminal.say(Terminal.plain(line));
    if (shown.hasNonNull("problem"))
      terminal.say(Terminal.plain("archive: problem at " + shown.get("problem").asText()));
    return shown;
  }

  private static void showSplits(List<JsonNode> keyspaces, ArrayNode result, Terminal terminal) {
    for (JsonNode keyspace : keyspaces) {
      if (!(keyspace.path("split") instanceof ObjectNode split)) continue;
      terminal.say(new SplitReport(keyspace).progress(1));
      result.addObject().put("keyspace", keyspace.path("name").asText()).setAll(split);
    }
  }
}
