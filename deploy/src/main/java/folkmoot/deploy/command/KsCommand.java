package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
    name = "keyspace",
    description = "Keyspaces: data under one choice of replication.",
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "%nCommands:%n")
final class KsCommand extends MootCommand {
  KsCommand(Dependencies dependencies) {
    super(dependencies);
  }

  /** What can be done with keyspaces, in the order of the help. */
  static List<MootCommand> parts(Dependencies dependencies) {
    return List.of(
        new KsCreateCommand(dependencies),
        new KsListCommand(dependencies),
        new KsDescribeCommand(dependencies),
        new KsAlterCommand(dependencies),
        new KsDropCommand(dependencies));
  }

  @Override
  ExitCode run(Terminal terminal) {
    throw Failure.usage(
        "keyspace: create, list, describe, alter or drop (see `moot keyspace --help`)");
  }
}
