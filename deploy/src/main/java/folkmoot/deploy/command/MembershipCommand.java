package folkmoot.deploy.command;

import folkmoot.deploy.client.ClusterClient;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.util.Optional;
import picocli.CommandLine.Option;

/** A command about the members of the local cluster, or of the one that {@code --url} names. */
abstract class MembershipCommand extends AskingCommand {
  static final String NODES = "/v1/cluster/nodes";

  @Option(
      names = "--url",
      paramLabel = "URL",
      description = "Ask the node at http://HOST:PORT instead of the local cluster.")
  String url;

  MembershipCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  final ClusterClient client() {
    if (url == null) return super.client();
    if (node != null) throw Failure.usage("--node and --url: only one of them is allowed");
    return ClusterClient.at(url);
  }

  /** Expands short names only in the local cluster: elsewhere {@code n2} may be an id. */
  final String idOf(String name) {
    if (name.isEmpty()) throw Failure.usage("the id of the node is empty");
    return url == null ? Cluster.idOf(name) : name;
  }

  final LocalMembers local() {
    return new LocalMembers(url == null ? Optional.of(surroundings.home()) : Optional.empty());
  }

  /** Tells whether the node that answered has no such route. */
  static boolean isTooOld(HttpAnswer answer) {
    return answer.status() == 405 || answer.status() == 404 && !codeOf(answer).startsWith("node_");
  }

  static String codeOf(HttpAnswer answer) {
    return answer.json().path("code").asText();
  }

  /** Tells why a request has failed. */
  static ExitCode refused(Reply reply, boolean write, Terminal terminal) {
    if (isTooOld(reply.answer()))
      throw Failure.of(
          ExitCode.PRECONDITION,
          reply.node().id()
              + " runs a release without membership changes: upgrade all nodes first");
    return tell(reply, write, body -> {}, terminal);
  }
}
