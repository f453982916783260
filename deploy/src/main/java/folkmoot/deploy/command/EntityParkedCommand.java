package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.terminal.Table;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
    name = "parked",
    description = "Lists, retries or deletes the messages, timers and activities that have failed.")
final class EntityParkedCommand extends EntityQueueCommand {
  EntityParkedCommand(Dependencies dependencies) {
    super(dependencies, "parked");
  }

  @Override
  Table table(List<JsonNode> items) {
    return EntityTables.parked(items);
  }

  @Override
  String retried(JsonNode answer) {
    return answer.has("dropped")
        ? "it is dropped: its entity has cancelled or replaced this timer"
        : "it is in its queue again";
  }
}
