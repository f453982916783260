package folkmoot.deploy.command;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.terminal.Failure;
import java.util.Optional;

/** A command about the members of the local cluster, or of the one that {@code --url} names. */
abstract class MembershipCommand extends AskingCommand {
  static final String NODES = "/v1/cluster/nodes";

  MembershipCommand(Dependencies dependencies) {
    super(dependencies);
  }

  /** Expands short names only in the local cluster: elsewhere {@code n2} may be an id. */
  final String idOf(String name) {
    if (name.isEmpty()) throw Failure.usage("the id of the node is empty");
    return isLocal() ? Cluster.idOf(name) : name;
  }

  final LocalMembers local() {
    return new LocalMembers(isLocal() ? Optional.of(surroundings.home()) : Optional.empty());
  }

  static String codeOf(HttpAnswer answer) {
    return answer.json().path("code").asText();
  }
}
