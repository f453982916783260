package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
    name = "node",
    description = "Lists, adds, removes and replaces nodes.",
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "%nCommands:%n")
final class NodeCommand extends MootCommand {
  NodeCommand(Dependencies dependencies) {
    super(dependencies);
  }

  /** What can be told, in the order of the help. */
  static List<MootCommand> parts(Dependencies dependencies) {
    return List.of(
        new NodeListCommand(dependencies),
        new NodeAddCommand(dependencies),
        new NodeRemoveCommand(dependencies),
        new NodeReplaceCommand(dependencies));
  }

  @Override
  ExitCode run(Terminal terminal) {
    throw Failure.usage("node: list, add, remove or replace (see `moot node --help`)");
  }
}
