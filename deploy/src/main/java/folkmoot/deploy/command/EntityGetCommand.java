package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.ClusterClient;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "get", description = "Shows the state of an entity.")
final class EntityGetCommand extends EntitySubcommand {
  @Parameters(index = "1", paramLabel = "TYPE", description = "The type of the entity.")
  String type;

  @Parameters(index = "2", paramLabel = "ID", description = "Its id.")
  String id;

  @Option(names = "--consistency", paramLabel = "LEVEL", description = "Of the read (strong).")
  String level = "strong";

  EntityGetCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    Reply reply =
        client().read(path("entities", type, id) + "?" + KeyPath.query("consistency", level));
    if (reply.answer().ok()) warnIfNotMigrated(reply, terminal);
    return tellField(reply, false, "state", terminal);
  }

  /** A node that cannot name the types must not hold up the state. */
  private void warnIfNotMigrated(Reply state, Terminal terminal) {
    int stored = state.answer().json().path("stateVersion").asInt(Integer.MAX_VALUE);
    try {
      JsonNode types =
          ClusterClient.ask(state.node(), path("entity-types"), Duration.ofSeconds(3)).json();
      int hosted = DeployedType.in(types, type).hostedVersion();
      if (stored < hosted)
        terminal.warn(
            String.format(
                Locale.ROOT,
                "this state is of version %d, and is not migrated to version %d. To set it, add --state-version %1$d",
                stored,
                hosted));
    } catch (IOException silent) {
      terminal.warn(
          "the node did not say whether this state of version " + stored + " is migrated");
    }
  }
}
