package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.node.Poll;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Runs many groups on four nodes, of which only the last has a release of format 18. */
record MixedHeartbeats(LocalClusterExtension ground) {
  private static final String KEYSPACE = "/v1/keyspaces/many";
  private static final int PARTITIONS = 24;
  private static final int KEYS = 200;
  private static final int ROUNDS = 30;

  void assertLeadersStayUntilTheyFail(ClusterUnderLoad cluster) {
    String settings = "{\"name\":\"many\",\"partitions\":" + PARTITIONS + "}";
    cluster.awaitAnswer("POST", "/v1/keyspaces", settings, "keyspace_exists");
    long before =
        sumOfTerms(awaitLeaders(leaders -> leaders.containsAll(Set.of("node-3", "node-4"))));
    // The other groups rest for longer than that release trusts a silent leader.
    cluster.awaitAnswer("PUT", KEYSPACE + "/keys/brief?ttl=16000", "1", "\"success\":true");
    Poll.until(
        "the key expires",
        () -> Http.get(ground.port(1), KEYSPACE + "/keys/brief").status() == 404);
    count(1, ROUNDS);
    // The balancer and a stalled machine may each move a leader.
    assertThat(sumOfTerms(awaitLeaders(any -> true)) - before)
        .as("elections")
        .isLessThanOrEqualTo(2L * PARTITIONS);
    for (String node : List.of("node-3", "node-4")) {
      ClusterUnderLoad.requireSuccess(ground.moot("pause", node));
      try {
        awaitLeaders(leaders -> !leaders.contains(node));
      } finally {
        ClusterUnderLoad.requireSuccess(ground.moot("resume", node));
      }
    }
    count(ROUNDS + 1, ROUNDS + 1);
    cluster.awaitAnswer("DELETE", KEYSPACE, "", "keyspace_not_found");
  }

  private void count(int first, int last) {
    try (FolkmootClient client =
        FolkmootClient.builder(GrowingData.url(ground.port(1))).timeout(Poll.PATIENCE).build()) {
      KeyspaceClient many = client.keyspace("many");
      for (long round = first; round <= last; round++) {
        var calls = IntStream.range(0, KEYS).mapToObj(key -> many.increment("k" + key, 1)).toList();
        for (var call : calls) assertThat(call.join()).isEqualTo(round);
      }
    }
  }

  /** Returns the groups, once each has a leader. */
  private JsonNode awaitLeaders(Predicate<List<String>> areRight) {
    AtomicReference<JsonNode> groups = new AtomicReference<>();
    Poll.untilAsserted(() -> {
      groups.set(Http.get(ground.port(1), KEYSPACE).json().path("groups"));
      List<String> leaders =
          groups.get().valueStream().map(group -> group.path("leader").textValue()).toList();
      assertThat(leaders).hasSize(PARTITIONS).doesNotContainNull();
      assertThat(areRight).accepts(leaders);
    });
    return groups.get();
  }

  private static long sumOfTerms(JsonNode groups) {
    return groups.valueStream().mapToLong(group -> group.required("term").asLong()).sum();
  }
}
