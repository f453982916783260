package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.ClusterSnapshot;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code moot demo} tells what is so, and leaves the cluster as it was. */
@Tag("long")
class DemoIT {

  @RegisterExtension static final LocalClusterExtension ground = LocalClusterExtension.forNodes(3);

  @Test
  void itTellsSevenPhasesAndLeavesNothingBehind() {
    try {
      assertThat(ground.moot("up", "-n", "3", "--regions", "worldwide").code()).isZero();
      assertThat(ground.moot("put", "mine", "1").code()).isZero();
      List<Long> before = pids();
      Said said = ground.moot("demo", "--json");
      assertThat(said.code()).as(said.toString()).isZero();
      JsonNode told = said.json();
      List<String> phases = new ArrayList<>();
      for (JsonNode each : told.get("promises")) {
        assertThat(each.get("held").asBoolean()).as("%s", each).isTrue();
        if (!phases.contains(each.get("phase").asText())) phases.add(each.get("phase").asText());
      }
      assertThat(phases)
          .containsExactly(
              "operations",
              "levels",
              "a saga",
              "entities",
              "a node is lost",
              "a partition",
              "final status");
      assertThat(told.get("promises").size()).isGreaterThan(20);
      assertThat(told.get("operations").asInt()).isGreaterThan(100);
      assertThat(told.get("succeeded").asDouble() / told.get("operations").asDouble())
          .isGreaterThanOrEqualTo(0.999);
      asItWas(before, told);
    } finally {
      ground.moot("down", "--wipe");
    }
  }

  /** Some nodes were started again, by the demo; all else is what it was. */
  private static void asItWas(List<Long> before, JsonNode told) {
    List<Long> after = pids();
    after.retainAll(before);
    assertThat(after).as("one or two nodes were killed and came back").hasSizeBetween(1, 2);
    ClusterSnapshot clusterSnapshot = ClusterSnapshot.of(ground.cluster());
    Poll.until("one leads", () -> ClusterSnapshot.of(ground.cluster()).agreed());
    String leader = "";
    for (JsonNode each : told.get("promises")) {
      if (each.get("promise").asText().startsWith("exactly one node leads"))
        leader = each.get("saw").asText();
    }
    assertThat(clusterSnapshot.findings().stream().map(each -> each.node().id())).contains(leader);
    assertThat(ground.moot("get", "mine").out()).isEqualTo("1\n");
    JsonNode keyspaces = ground.moot("keyspace", "list", "--json").json().get("keyspaces");
    assertThat(keyspaces)
        .extracting(each -> each.get("name").asText())
        .containsExactly("_services", "default");
    JsonNode faults = ground.moot("status", "--json").json().get("faults");
    assertThat(faults).as("%s", faults).isEmpty();
  }

  private static List<Long> pids() {
    List<Long> pids = new ArrayList<>();
    ClusterSnapshot.of(ground.cluster())
        .findings()
        .forEach(each -> each.pid().ifPresent(pids::add));
    return pids;
  }
}
