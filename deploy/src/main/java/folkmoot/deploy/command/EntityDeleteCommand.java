package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;

@Command(
    name = "delete",
    description = "Deletes the state and the timers of an entity, without its handler.",
    footer = {"", "Exit code 4: the entity has another version."})
final class EntityDeleteCommand extends EntityRepairCommand {
  EntityDeleteCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    return repair("DELETE", "", new byte[0], "deleted", terminal);
  }
}
