package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "consumers",
    description = "Lists or deletes the consumers of the events of a type.")
final class EntityConsumersCommand extends EntitySubcommand {
  @Parameters(index = "1", paramLabel = "TYPE", description = "The type of the entities.")
  String type;

  @Option(names = "--delete", paramLabel = "NAME", description = "Deletes this one.")
  String delete;

  EntityConsumersCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    if (delete != null) return write("DELETE", path("feeds", type, delete), "deleted", terminal);
    return tell(
        client().read(path("feeds", type)),
        false,
        body -> EntityTables.consumers(body.path("consumers")).lines().forEach(terminal::say),
        terminal);
  }
}
