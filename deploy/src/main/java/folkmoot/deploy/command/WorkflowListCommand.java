package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "list", description = "Lists the runs of a type.")
final class WorkflowListCommand extends EntitySubcommand {
  @Parameters(index = "1", paramLabel = "TYPE", description = "The type of workflows.")
  String type;

  @Option(
      names = "--phase",
      paramLabel = "PHASE",
      description = "Only those that are running, stuck, completed, failed or cancelled.")
  String phase;

  @Option(
      names = "--cursor",
      paramLabel = "TEXT",
      description = "Goes on where an earlier list has ended.")
  String cursor = "";

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Lists at most so many: 1 to 10000 (100).")
  int limit = 100;

  WorkflowListCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    requireBetween("--limit", limit, 1, 10_000);
    ObjectNode result = object();
    ArrayNode found = result.putArray("runs");
    String query = phase == null ? "prefix=" : KeyPath.query("phase", phase);
    String next =
        readPages(
            path("workflows", type) + "?" + query,
            cursor,
            () -> limit - found.size(),
            page -> page.path("runs").forEach(found::add));
    for (JsonNode run : found)
      terminal.say(EntityTables.text(run, "id") + "\t" + RunTables.sentence(run));
    if (next != null) terminal.complain("there may be more: use --limit, or --cursor " + next);
    terminal.result(result.put("more", next != null).put("cursor", next));
    return ExitCode.OK;
  }
}
