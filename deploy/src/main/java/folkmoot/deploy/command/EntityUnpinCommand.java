package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "unpin", description = "Lets the newest code host a type again.")
final class EntityUnpinCommand extends EntitySubcommand {
  @Parameters(index = "1", paramLabel = "TYPE", description = "The type of the entities.")
  String type;

  EntityUnpinCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    return write("DELETE", path("entity-types", type, "pin"), "unpinned", terminal);
  }
}
