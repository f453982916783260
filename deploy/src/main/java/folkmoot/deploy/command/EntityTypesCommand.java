package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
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
    return tell(
        client().read(path("entity-types")),
        false,
        body -> {
          Table table = new Table("TYPE", "NODE", "VERSION");
          for (JsonNode type : body.path("types")) {
            String name = Terminal.plain(type.path("name").asText());
            type.path("nodes")
                .forEach(
                    host ->
                        table.row(name, host.path("id").asText(), host.path("version").asText()));
            type.path("stuck").forEach(host -> table.row(name, host.asText(), "stuck"));
          }
          table.lines().forEach(terminal::say);
        },
        terminal);
  }
}
