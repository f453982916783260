package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;

@Command(name = "types", description = "Lists the types of entities, and the nodes that have them.")
final class EntityTypesCommand extends EntitySubcommand {
  EntityTypesCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    Reply reply = client().read(path("entity-types"));
    return tell(
        reply,
        false,
        body -> {
          table(body.path("types")).lines().forEach(terminal::say);
          sayIfPaused(reply, body, terminal);
        },
        terminal);
  }

  private static Table table(JsonNode types) {
    Table table = new Table("TYPE", "NODE", "VERSION", "COMPATIBLE WITH", "PIN");
    for (JsonNode type : types) {
      String name = Terminal.plain(type.path("name").asText());
      JsonNode except = type.at("/pin/except");
      String pin = type.at("/pin/version").asText() + (except.isEmpty() ? "" : " except " + except);
      for (JsonNode host : type.path("nodes"))
        table.row(
            name, host.path("id").asText(), host.path("version"), host.path("compatibleWith"), pin);
      for (JsonNode host : type.path("stuck")) table.row(name, host.asText(), "stuck", "", pin);
      if (type.path("nodes").isEmpty() && type.path("stuck").isEmpty())
        table.row(name, "", "", "", pin);
    }
    return table;
  }
}
