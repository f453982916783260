package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "set",
    description = "Replaces the state of an entity, without its handler.",
    footer = {"", "Exit code 4: the entity has another version."})
final class EntitySetCommand extends EntityRepairCommand {
  @Parameters(index = "3", paramLabel = "JSON", description = "The state; - for standard input.")
  String state;

  EntitySetCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) throws IOException {
    return repair("PUT", jsonOf(state), "the state is set", terminal);
  }
}
