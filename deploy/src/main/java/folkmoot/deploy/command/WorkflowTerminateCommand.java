package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;

@Command(name = "terminate", description = "Ends a run and its awaited children, without undos.")
final class WorkflowTerminateCommand extends RunWriteCommand {

  WorkflowTerminateCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    return post("terminate", "", "the run is terminated", terminal);
  }
}
