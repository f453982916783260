package folkmoot.deploy.endtoend;

import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.node.Poll;
import java.util.List;

/** {@link Tallies} in two partitions set timers and send each other messages, round by round. */
final class TallyRounds {
  static final String KEYSPACE = "/v1/keyspaces/tallies";

  private static final List<String> IDS = List.of("a", "b", "c", "d", "e", "f");

  private final ClusterUnderLoad cluster;
  private int rounds;

  /** Creates the keyspace. */
  TallyRounds(ClusterUnderLoad cluster) {
    this.cluster = cluster;
    String settings = "{\"name\":\"tallies\",\"content\":\"entities\",\"partitions\":2}";
    cluster.awaitAnswer("POST", "/v1/keyspaces", settings, "keyspace_exists");
  }

  /** Each round goes on from the watermarks that the relays of the round before have left. */
  void assertTimersAndMessagesCountOnce() {
    String url = GrowingData.url(cluster.ports.get(0));
    try (FolkmootClient client = FolkmootClient.builder(url).timeout(Poll.PATIENCE).build()) {
      KeyspaceClient tallies = client.keyspace("tallies");
      for (String id : IDS) {
        var tally = tallies.entity(Tallies.TYPE, id);
        tally.ask(new Tallies.Schedule(1, 100)).join();
        for (String other : IDS) tally.ask(new Tallies.Send(other, 1)).join();
      }
    }
    rounds++;
    for (String id : IDS)
      cluster.awaitAnswer(
          "GET",
          KEYSPACE + "/entities/tally/" + id,
          "",
          "\"state\":" + rounds * (100 + IDS.size()) + ",");
  }
}
