package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;

@Command(
    name = "pause",
    description = "Stops timers, messages, calls and activities. Commands still work.")
final class EntityPauseCommand extends EntitySubcommand {

  EntityPauseCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    return write("POST", path("entity-pause"), "paused", terminal);
  }
}
