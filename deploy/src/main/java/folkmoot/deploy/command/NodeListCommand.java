package folkmoot.deploy.command;

import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;

@Command(
    name = "list",
    description = "Shows the members of the cluster, and the copies that still have to move.")
final class NodeListCommand extends MembershipCommand {
  NodeListCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    Reply reply = client().read(NODES);
    if (!reply.answer().ok()) return tell(reply, false, body -> {}, terminal);
    MemberList members = new MemberList(reply.answer().json());
    local().forgetRemoved(members, terminal);
    return tell(reply, false, body -> members.lines().forEach(terminal::say), terminal);
  }
}
