package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "set",
    description = "Replaces the state of an entity, without its handler.",
    footer = {"", "Exit code 4: the entity has another version."})
final class EntitySetCommand extends EntityRepairCommand {
  @Parameters(index = "3", paramLabel = "JSON", description = "The state; - for standard input.")
  String state;

  @Option(
      names = "--state-version",
      paramLabel = "N",
      description =
          "The version of the type that the JSON is of. A type with a migration needs it.")
  Integer stateVersion;

  EntitySetCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) throws IOException {
    if (stateVersion != null) requireBetween("--state-version", stateVersion, 1, Integer.MAX_VALUE);
    String query = stateVersion == null ? "" : "?stateVersion=" + stateVersion;
    return repair("PUT", query, jsonOf(state), "the state is set", terminal);
  }
}
