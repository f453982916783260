package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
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
      description = "The version of the type that the JSON is of (that of the host).")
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

  @Override
  void beforeRepair(Terminal terminal) {
    if (stateVersion != null || version == 0) return;
    int stored = read(path("entities", type, id)).path("stateVersion").asInt(Integer.MAX_VALUE);
    int hosted = DeployedType.in(read(path("entity-types")), type).hostedVersion();
    if (stored < hosted)
      terminal.complain(
          String.format(
              Locale.ROOT,
              "the stored state is of version %d, but yours is taken as version %d and is not migrated. If it has the older form, set it again with --state-version %d",
              stored,
              hosted,
              stored));
  }

  private JsonNode read(String target) {
    return deliver("GET", target, new byte[0], Map.of()).answer().json();
  }
}
