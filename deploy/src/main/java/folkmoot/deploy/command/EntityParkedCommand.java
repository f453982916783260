package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "parked",
    description = "Lists, retries or deletes the messages and timers whose handlers have failed.")
final class EntityParkedCommand extends EntitySubcommand {
  @Option(names = "--retry", paramLabel = "ID", description = "Gives this one to its entity again.")
  String retry;

  @Option(names = "--delete", paramLabel = "ID", description = "Deletes this one.")
  String delete;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Lists at most so many: 1 to 10000 (100).")
  int limit = 100;

  EntityParkedCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    requireBetween("--limit", limit, 1, 10_000);
    if (retry != null && delete != null) throw Failure.usage("--retry, --delete: one or the other");
    if (retry != null)
      return tell(
          client().write("POST", path("parked", retry, "retry"), new byte[0]),
          true,
          body ->
              terminal.say(
                  body.has("dropped")
                      ? "it is dropped: its entity has cancelled or replaced this timer"
                      : "it is in the inbox again"),
          terminal);
    if (delete != null)
      return tell(
          client().write("DELETE", path("parked", delete), new byte[0]),
          true,
          body -> terminal.say("deleted"),
          terminal);
    return list(terminal);
  }

  private ExitCode list(Terminal terminal) {
    List<JsonNode> found = new ArrayList<>();
    for (String after = "0-0"; after != null && found.size() <= limit; ) {
      Reply reply = client().read(path("parked") + "?" + KeyPath.query("cursor", after));
      if (!reply.answer().ok()) return tell(reply, false, body -> {}, terminal);
      JsonNode page = reply.answer().json();
      page.path("parked").forEach(found::add);
      after = page.path("cursor").textValue();
    }
    List<JsonNode> shown = found.subList(0, Math.min(limit, found.size()));
    Table table = new Table("ID", "TYPE", "ENTITY", "COMMAND", "ERROR");
    for (JsonNode parked : shown)
      table.row(
          Stream.of("id", "type", "entity", "command", "error")
              .map(field -> Terminal.plain(parked.path(field).asText()))
              .toArray());
    table.lines().forEach(terminal::say);
    if (found.size() > limit) terminal.say("there are more: use --limit");
    ObjectNode result = object().put("more", found.size() > limit);
    result.putArray("parked").addAll(shown);
    terminal.result(result);
    return ExitCode.OK;
  }
}
