package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;

@Command(
    name = "retry",
    description = "Replays a stuck run, and begins the next attempts of its failing steps now.")
final class WorkflowRetryCommand extends RunWriteCommand {

  WorkflowRetryCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    return post("retry", "", "the run tries again", terminal);
  }
}
