package folkmoot.deploy.check;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.cluster.ClusterNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Cuts the cluster in two, by the fault lab of the nodes: mostly the leader from all others, else a
 * minority drawn by chance; at times in one direction only.
 *
 * @param atMost after so long the nodes heal it by themselves, should this command be gone
 */
record Partitions(Duration atMost) implements FaultType {
  @Override
  public String kind() {
    return "partition";
  }

  @Override
  public ActiveFault strike(List<ClusterNode> nodes, ClusterNode leader, Random chance) {
    List<ClusterNode> side = side(nodes, leader, chance);
    ObjectNode order =
        FaultApi.order(kind(), side, nodes, atMost).put("oneWay", chance.nextInt(4) == 0);
    return new ActiveFault(
        side.stream().map(ClusterNode::id).toList(), FaultApi.inject(order, leader, nodes));
  }

  private static List<ClusterNode> side(
      List<ClusterNode> nodes, ClusterNode leader, Random chance) {
    if (chance.nextInt(3) > 0) return List.of(leader);
    List<ClusterNode> shuffled = new ArrayList<>(nodes);
    Collections.shuffle(shuffled, chance);
    int most = Math.max(1, (nodes.size() - 1) / 2);
    return List.copyOf(shuffled.subList(0, 1 + chance.nextInt(most)));
  }
}
