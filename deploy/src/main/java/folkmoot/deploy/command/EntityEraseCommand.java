package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;

@Command(
    name = "erase",
    description = "Deletes an entity with its events, calls and parked commands.",
    footer = {"", "Exit code 4: the entity has another version."})
final class EntityEraseCommand extends EntityRepairCommand {

  EntityEraseCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    return repair("DELETE", "?erase=true", new byte[0], "the erasure has begun", terminal);
  }
}
