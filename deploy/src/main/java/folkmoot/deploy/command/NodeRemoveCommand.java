package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.cluster.NodeChanges.Stage;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "remove",
    description = "Moves the copies of a node to the others, and takes it out of the cluster.",
    footer = {"", "A node that does not answer is given up: what only its disk has is lost."})
final class NodeRemoveCommand extends MovingCommand {
  @Parameters(paramLabel = "NODE", description = "Which: node-2, or n2 for short.")
  String name;

  NodeRemoveCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode change(Terminal terminal) {
    String id = idOf(name);
    Reply reply =
        local()
            .attempt(
                List.of(id),
                Stage.REMOVING,
                () -> client().write("DELETE", NODES + "/" + KeyPath.segmentOf(id), new byte[0]));
    if (codeOf(reply.answer()).equals("node_not_found") && local().stageOf(id).isPresent()) {
      local().forget(id, terminal);
      terminal.say(id + " is removed");
      terminal.result(object().put("nodeId", id));
      return ExitCode.OK;
    }
    if (!reply.answer().ok()) return tell(reply, true, body -> {}, terminal);
    if (new MemberList(reply.answer().json()).stateOf(id).equals(Optional.of("lost")))
      terminal.say(id + " does not answer: its copies are rebuilt from the other nodes");
    Reply last = awaitMoves(List.of(id), terminal).orElse(reply);
    terminal.say(id + (noWait ? " is leaving; `moot node list` shows the moves" : " is removed"));
    return tell(last, true, body -> ((ObjectNode) body).put("nodeId", id), terminal);
  }
}
