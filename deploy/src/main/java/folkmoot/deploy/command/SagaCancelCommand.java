package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "cancel",
    description =
        "Makes a running saga compensate its steps, unless its last one cannot be undone and has run.")
final class SagaCancelCommand extends SagaSubcommand {
  @Parameters(paramLabel = "ID", description = "The saga.")
  String id;

  SagaCancelCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    return show(client().write("POST", path(id) + "/cancel", new byte[0]), true, terminal);
  }
}
