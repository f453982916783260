package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;

@Command(name = "resume", description = "Ends a pause. All that is overdue then runs.")
final class EntityResumeCommand extends EntitySubcommand {

  EntityResumeCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    return write("DELETE", path("entity-pause"), "resumed", terminal);
  }
}
