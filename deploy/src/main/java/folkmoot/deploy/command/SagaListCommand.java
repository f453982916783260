package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "list", description = "Lists sagas.")
final class SagaListCommand extends SagaSubcommand {
  @Option(
      names = "--state",
      paramLabel = "STATE",
      description = "Only those that are running, compensating, stuck, completed or compensated.")
  String state;

  @Option(names = "--name", paramLabel = "NAME", description = "Only those of this name.")
  String name;

  @Option(names = "--limit", paramLabel = "N", description = "At most so many: 1 to 10000 (100).")
  int limit = 100;

  SagaListCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    requireBetween("--limit", limit, 1, 10_000);
    List<JsonNode> found = find(state, name, limit + 1);
    boolean hasMore = found.size() > limit;
    List<JsonNode> shown = hasMore ? found.subList(0, limit) : found;
    Table table = new Table("ID", "NAME", "STATE", "STEP", "WAITS FOR", "LAST ERROR");
    for (JsonNode saga : shown)
      table.row(
          Stream.of("id", "name", "state", "step", "waitsFor", "lastError")
              .map(field -> Terminal.plain(saga.path(field).asText("")))
              .toArray());
    table.lines().forEach(terminal::say);
    if (hasMore) terminal.say("there are more: use --limit, --state or --name");
    ObjectNode result = object().put("more", hasMore);
    result.putArray("sagas").addAll(shown);
    terminal.result(result);
    return ExitCode.OK;
  }
}
