package folkmoot.deploy.command;

import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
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
    return tellField(reply, false, "state", terminal);
  }
}
