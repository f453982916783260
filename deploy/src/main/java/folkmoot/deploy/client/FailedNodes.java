package folkmoot.deploy.client;

import folkmoot.deploy.cluster.ClusterNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Remembers which nodes have failed a command, so that its further requests ask them last. */
public final class FailedNodes {
  /** The latest failure comes last. */
  private final List<String> ids = new ArrayList<>();

  synchronized void add(ClusterNode node) {
    ids.remove(node.id());
    ids.add(node.id());
  }

  /** Keeps the order of the nodes that have not failed. */
  synchronized List<ClusterNode> putLast(List<ClusterNode> nodes) {
    return nodes.stream().sorted(Comparator.comparingInt(node -> ids.indexOf(node.id()))).toList();
  }
}
