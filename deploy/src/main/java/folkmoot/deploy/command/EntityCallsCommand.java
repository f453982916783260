package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "calls",
    description = "Lists, retries or deletes the open calls and activities.",
    footer = {"", "After a deletion, the entity gets its command for a failure, with UNKNOWN."})
final class EntityCallsCommand extends EntityQueueCommand {
  @Option(names = "--type", paramLabel = "TYPE", description = "Lists only those of this type.")
  String type;

  @Option(names = "--entity", paramLabel = "ID", description = "Lists only those of this entity.")
  String entity;

  EntityCallsCommand(Dependencies dependencies) {
    super(dependencies, "calls");
  }

  @Override
  List<String> filters() {
    List<String> filters = new ArrayList<>();
    if (type != null) filters.add(KeyPath.query("type", type));
    if (entity != null) filters.add(KeyPath.query("entity", entity));
    return filters;
  }

  @Override
  Table table(List<JsonNode> items) {
    return EntityTables.calls(items);
  }

  @Override
  String retried(JsonNode answer) {
    return answer.has("waitsFor")
        ? "no attempt begins: it waits for " + Terminal.plain(answer.get("waitsFor").asText())
        : "its next attempt is due now";
  }
}
