package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "show", description = "Shows how far a saga is.")
final class SagaShowCommand extends SagaSubcommand {
  static final String WAIT =
      "Wait so long for its end. Exit codes: 0 completed, 4 compensated, 7 stuck, 6 not yet known.";

  @Parameters(paramLabel = "ID", description = "The saga.")
  String id;

  @Option(names = "--wait", paramLabel = "TIME", description = WAIT)
  String wait;

  SagaShowCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    return wait == null
        ? show(client().read(path(id)), false, terminal)
        : await(id, FaultCommand.millis("--wait", wait), terminal);
  }
}
