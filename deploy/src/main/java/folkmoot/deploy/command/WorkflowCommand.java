package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
    name = "workflow",
    description = "Workflows: processes that are written as straight code.",
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "%nCommands:%n")
final class WorkflowCommand extends MootCommand {
  WorkflowCommand(Dependencies dependencies) {
    super(dependencies);
  }

  static List<MootCommand> parts(Dependencies dependencies) {
    return List.of(
        new WorkflowTypesCommand(dependencies),
        new WorkflowListCommand(dependencies),
        new WorkflowShowCommand(dependencies),
        new WorkflowHistoryCommand(dependencies),
        new WorkflowStartCommand(dependencies),
        new WorkflowSignalCommand(dependencies),
        new WorkflowCancelCommand(dependencies),
        new WorkflowRetryCommand(dependencies),
        new WorkflowRewindCommand(dependencies),
        new WorkflowResolveCommand(dependencies),
        new WorkflowTerminateCommand(dependencies),
        new WorkflowSchedulesCommand(dependencies));
  }

  @Override
  ExitCode run(Terminal terminal) {
    throw Failure.usage(
        "workflow: types, list, show, history, start, signal, cancel, retry, rewind, resolve, terminate or schedules (see `moot workflow --help`)");
  }
}
