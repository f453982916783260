package folkmoot.deploy.command;

import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Parameters;

/** Makes the paths for the parts of {@code moot entity}. */
abstract class EntitySubcommand extends AskingCommand {
  @Parameters(index = "0", paramLabel = "KEYSPACE", description = "A keyspace of entities.")
  String keyspace;

  EntitySubcommand(Dependencies dependencies) {
    super(dependencies);
  }

  final String path(String... segments) {
    StringBuilder path = new StringBuilder("/v1/keyspaces/" + KeyPath.segmentOf(keyspace));
    for (String segment : segments) path.append('/').append(KeyPath.segmentOf(segment));
    return path.toString();
  }

  /** Shows one field of an answer as it was sent. */
  static ExitCode tellField(Reply reply, boolean write, String field, Terminal terminal) {
    return tell(
        reply,
        write,
        body -> terminal.say(Terminal.plain(reply.answer().rawField(field).orElse("null"))),
        terminal);
  }
}
