package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;

@Command(
    name = "cancel",
    description = "Asks a run to end. Its open steps finish, and its undos run.")
final class WorkflowCancelCommand extends RunWriteCommand {

  WorkflowCancelCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    return post("cancel", "", "the run is asked to end", terminal);
  }
}
