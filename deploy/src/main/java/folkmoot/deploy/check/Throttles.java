package folkmoot.deploy.check;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.cluster.ClusterNode;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * Limits the bandwidth between one node, mostly the leader, and all others.
 *
 * @param atMost after this time the nodes heal it by themselves, in case this command has ended
 */
record Throttles(Duration atMost) implements FaultType {
  /** The clients of a check write small values, so only a very slow link holds them up. */
  private static final List<Integer> BITS_PER_SECOND = List.of(100_000, 300_000, 1_000_000);

  @Override
  public String kind() {
    return "throttle";
  }

  @Override
  public ActiveFault strike(List<ClusterNode> nodes, ClusterNode leader, Random chance) {
    ClusterNode slow = FaultType.victim(nodes, leader, chance);
    ObjectNode order =
        FaultApi.order(kind(), List.of(slow), nodes, atMost)
            .put("bitsPerSecond", BITS_PER_SECOND.get(chance.nextInt(BITS_PER_SECOND.size())));
    return new ActiveFault(List.of(slow.id()), FaultApi.inject(order, leader, nodes));
  }
}
