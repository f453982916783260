package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

@Command(
    name = "types",
    description = "Lists the types of workflows, and counts their open runs by version.")
final class WorkflowTypesCommand extends EntitySubcommand {

  WorkflowTypesCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    return tell(
        client().read(path("workflows")),
        false,
        body -> {
          Table table =
              new Table(
                  "TYPE", "DEPLOYED VERSIONS", "RUNNING", "STUCK", "OPEN RUNS BY OLDEST ENTRY");
          for (JsonNode type : body.path("types")) {
            String name = type.path("name").asText();
            SortedMap<Integer, Long> byVersion = new TreeMap<>();
            long running = count(name, "running", byVersion);
            long stuck = count(name, "stuck", byVersion);
            ObjectNode counts =
                ((ObjectNode) type)
                    .put("running", running)
                    .put("stuck", stuck)
                    .putObject("oldestEntries");
            byVersion.forEach((version, runs) -> counts.put(version.toString(), runs));
            table.row(
                Terminal.plain(name),
                type.path("versions")
                    .valueStream()
                    .map(JsonNode::asText)
                    .collect(Collectors.joining(", ")),
                running,
                stuck,
                byVersion.entrySet().stream()
                    .map(each -> each.getValue() + " of version " + each.getKey())
                    .collect(Collectors.joining(", ")));
          }
          table.lines().forEach(terminal::say);
        },
        terminal);
  }

  /** Counts the runs in a phase, and adds each to the version of its oldest entry. */
  private long count(String type, String phase, Map<Integer, Long> byVersion) {
    long[] count = {0};
    readPages(
        path("workflows", type) + "?phase=" + phase,
        "",
        () -> Integer.MAX_VALUE,
        page -> {
          for (JsonNode run : page.path("runs")) {
            count[0]++;
            if (run.has("oldestVersion"))
              byVersion.merge(run.get("oldestVersion").asInt(), 1L, Long::sum);
          }
        });
    return count[0];
  }
}
