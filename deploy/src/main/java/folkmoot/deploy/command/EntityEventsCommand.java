package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "events", description = "Lists the events of an entity, oldest first.")
final class EntityEventsCommand extends EntitySubcommand {
  @Parameters(index = "1", paramLabel = "TYPE", description = "The type of the entity.")
  String type;

  @Parameters(index = "2", paramLabel = "ID", description = "Its id.")
  String id;

  @Option(names = "--after", paramLabel = "N", description = "Only those with a higher number.")
  long after;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Lists at most so many: 1 to 10000 (100).")
  int limit = 100;

  EntityEventsCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    requireBetween("--limit", limit, 1, 10_000);
    if (after < 0) throw Failure.usage("--after " + after + ": 0 or more");
    ObjectNode result = object();
    ArrayNode found = result.putArray("events");
    boolean hasMore = true;
    while (hasMore && found.size() < limit) {
      String query = "?after=" + after + "&limit=" + Math.min(PAGE, limit - found.size());
      Reply reply = client().read(path("entities", type, id, "events") + query);
      if (!reply.answer().ok()) return tell(reply, false, body -> {}, terminal);
      JsonNode page = reply.answer().json();
      for (JsonNode event : page.path("events")) {
        found.add(event);
        after = event.path("number").asLong();
      }
      hasMore = page.path("more").asBoolean();
    }
    EntityTables.events(found).lines().forEach(terminal::say);
    if (hasMore) terminal.say("there are more: use --after " + after);
    terminal.result(result.put("more", hasMore));
    return ExitCode.OK;
  }
}
