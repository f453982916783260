package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "history", description = "Lists what has happened to a run, oldest first.")
final class WorkflowHistoryCommand extends EntitySubcommand {
  @Parameters(index = "1", paramLabel = "TYPE", description = "The type of workflows.")
  String type;

  @Parameters(index = "2", paramLabel = "ID", description = "The id of the run.")
  String id;

  @Option(names = "--after", paramLabel = "N", description = "Only entries with a higher number.")
  long after;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Lists at most so many: 1 to 10000 (100).")
  int limit = 100;

  WorkflowHistoryCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    requireBetween("--limit", limit, 1, 10_000);
    if (after < 0) throw Failure.usage("--after " + after + ": 0 or more");
    ObjectNode result = object();
    ArrayNode found = result.putArray("history");
    boolean hasMore = true;
    while (hasMore && found.size() < limit) {
      String query = "?after=" + after + "&limit=" + Math.min(PAGE, limit - found.size());
      JsonNode page =
          requireOk(client().read(path("workflows", type, id, "history") + query).answer()).json();
      for (JsonNode entry : page.path("history")) {
        found.add(entry);
        after = entry.path("number").asLong();
      }
      hasMore = page.path("more").asBoolean();
    }
    RunTables.history(found).lines().forEach(terminal::say);
    if (hasMore) terminal.say("there are more: use --after " + after);
    terminal.result(result.put("more", hasMore));
    return ExitCode.OK;
  }
}
