package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "replace",
    description =
        "Says that a node is on the disk on which it is now, and that every other disk it ever had"
            + " is gone for good: what such a disk alone had is lost, and it is not let in again."
            + " Waits until the new disk has its copies.",
    footer = {
      "",
      "Ends with 3 if no such node is known, with 4 if it is on another disk than --disk says, or "
          + "was not heard lately by the node asked."
    })
final class NodeReplaceCommand extends MovingCommand {
  @Parameters(paramLabel = "NODE", description = "Which: node-2, or n2 for short.")
  String name;

  @Option(
      names = "--disk",
      paramLabel = "ID",
      description = "The disk on which it is now (the one on which it was heard last).")
  String disk;

  NodeReplaceCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode change(Terminal terminal) {
    if (disk != null && disk.isEmpty()) throw Failure.usage("--disk: the id of the disk is empty");
    String id = isLocal() ? cluster().node(name).id() : idOf(name);
    String body = disk == null ? "" : object().put("diskId", disk).toString();
    String path = String.format(Locale.ROOT, "/v1/cluster/nodes/%s/disk", KeyPath.segmentOf(id));
    Reply reply = client().write("PUT", path, body.getBytes(StandardCharsets.UTF_8));
    return tell(
        reply,
        true,
        replaced -> {
          say(replaced, terminal);
          awaitMoves(List.of(), terminal);
          terminal.clear();
        },
        terminal);
  }

  private static void say(JsonNode replaced, Terminal terminal) {
    terminal.say(
        String.format(
            Locale.ROOT,
            "%s is on disk %s; all others that it had are gone",
            replaced.path("nodeId").asText(),
            replaced.path("diskId").asText()));
  }
}
