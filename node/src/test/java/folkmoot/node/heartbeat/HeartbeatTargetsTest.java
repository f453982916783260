package folkmoot.node.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.raft.Voter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class HeartbeatTargetsTest {
  private final Map<String, List<String>> groups = new HashMap<>();
  private boolean allArePartners;
  private final HeartbeatTargets targets =
      new HeartbeatTargets(
          "n0", group -> Optional.ofNullable(groups.get(group)), () -> this.allArePartners);

  /** Counts the heartbeats that each node of a cluster gets in 100 beats. */
  private Map<String, Integer> heartbeats(int nodes) {
    SortedSet<Voter> others = new TreeSet<>();
    for (int node = 1; node < nodes; node++) others.add(new Voter("n" + node, "disk"));
    Map<String, Integer> counts = new TreeMap<>();
    for (int beat = 0; beat < 100; beat++)
      targets.next(others).forEach(voter -> counts.merge(voter.nodeId(), 1, Integer::sum));
    return counts;
  }

  private List<String> partners() {
    return heartbeats(100).entrySet().stream()
        .filter(each -> each.getValue() == 100)
        .map(Map.Entry::getKey)
        .toList();
  }

  @Test
  void aNodeWithoutPartnersSendsAsManyHeartbeatsInAClusterOfAnySize() {
    assertThat(heartbeats(5))
        .hasSize(4)
        .allSatisfy((node, count) -> assertThat(count).isEqualTo(100));
    assertThat(heartbeats(101))
        .hasSize(100)
        .allSatisfy((node, count) -> assertThat(count).isEqualTo(4));
  }

  @Test
  void theLeadersAndFollowersOfItsGroupsGetEachHeartbeat() {
    groups.put("led", List.of("n0", "n1", "n2"));
    groups.put("followed", List.of("n0", "n3", "n4"));
    targets.onLeader("led", Optional.of("n0"));
    targets.onLeader("followed", Optional.of("n3"));
    assertThat(partners()).containsExactly("n1", "n2", "n3");

    groups.put("led", List.of("n0", "n1", "n5"));
    targets.onCatalog();
    assertThat(partners()).containsExactly("n1", "n3", "n5");

    targets.onLeader("led", Optional.empty());
    assertThat(partners()).containsExactly("n3");
  }

  @Test
  void aPlugInMayAskForAllHeartbeats() {
    allArePartners = true;
    assertThat(partners()).hasSize(99);
  }

  @Test
  void theLeaderOfAGroupThatTheCatalogLacksSendsToAll() {
    targets.onLeader("system", Optional.of("n0"));
    assertThat(partners()).hasSize(99);
  }
}
