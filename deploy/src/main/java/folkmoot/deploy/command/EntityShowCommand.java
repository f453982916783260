package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "show", description = "Shows an entity with its version and what it waits for.")
final class EntityShowCommand extends EntitySubcommand {
  @Parameters(index = "1", paramLabel = "TYPE", description = "The type of the entity.")
  String type;

  @Parameters(index = "2", paramLabel = "ID", description = "Its id.")
  String id;

  EntityShowCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    Reply reply = client().read(path("entities", type, id) + "?details=true");
    return tell(
        reply,
        false,
        body -> {
          terminal.say("version: " + body.path("version").asLong());
          terminal.say("state: " + Terminal.plain(reply.answer().rawField("state").orElse("none")));
          if (body.has("stateVersion")) terminal.say("state version: " + body.get("stateVersion"));
          if (body.has("compatibleWith"))
            terminal.say("compatible with: " + body.get("compatibleWith"));
          if (body.path("erased").asBoolean()) terminal.say("erased: its id is not free yet");
          sayIfPaused(reply, body, terminal);
          part("calls and activities", body.path("calls"), EntityTables::calls, terminal);
          part("parked", body.path("parked"), EntityTables::parked, terminal);
          part("timers", body.path("timers"), EntityTables::timers, terminal);
          part("asks with a deadline", body.path("asks"), EntityTables::asks, terminal);
          if (body.has("more"))
            terminal.say("there may be more: use `moot entity calls` and `moot entity parked`");
        },
        terminal);
  }

  static void part(
      String title, JsonNode items, Function<JsonNode, Table> layout, Terminal terminal) {
    terminal.say(title + (items.isEmpty() ? ": none" : ":"));
    if (!items.isEmpty()) layout.apply(items).lines().forEach(line -> terminal.say("  " + line));
  }
}
