package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
    name = "saga",
    description = "Sagas: steps that are all done, or all compensated.",
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "%nCommands:%n")
final class SagaCommand extends MootCommand {
  SagaCommand(Dependencies dependencies) {
    super(dependencies);
  }

  static List<MootCommand> parts(Dependencies dependencies) {
    return List.of(
        new SagaStartCommand(dependencies),
        new SagaListCommand(dependencies),
        new SagaShowCommand(dependencies),
        new SagaResolveCommand(dependencies),
        new SagaResumeCommand(dependencies),
        new SagaCancelCommand(dependencies));
  }

  @Override
  ExitCode run(Terminal terminal) {
    throw Failure.usage(
        "saga: start, list, show, resolve, resume or cancel (see `moot saga --help`)");
  }
}
