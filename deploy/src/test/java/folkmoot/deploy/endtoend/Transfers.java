package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.FolkmootClient;
import folkmoot.client.Txn;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import folkmoot.protocol.catalog.Partitioning;
import java.util.stream.IntStream;

/** Moves 1 in each step from a key in the first of two partitions to a key in the second. */
final class Transfers implements GrowingData {
  private static final String PAYER = keyIn(0);
  private static final String PAYEE = keyIn(1);

  private final LocalClusterExtension ground;
  private final String keyspace;
  private int count;

  Transfers(LocalClusterExtension ground, String keyspace) {
    this.ground = ground;
    this.keyspace = keyspace;
  }

  private static String keyIn(int partition) {
    return IntStream.range(0, 100)
        .mapToObj(number -> "account-" + number)
        .filter(key -> Partitioning.KEY.partitionOf(key, 2) == partition)
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void grow(int port) {
    count++;
    try (FolkmootClient client =
        FolkmootClient.builder(GrowingData.url(port)).timeout(PATIENCE).build()) {
      Txn transfer = Txn.when().then(Txn.increment(PAYER, -1), Txn.increment(PAYEE, 1));
      assertThat(client.keyspace(keyspace).transact(transfer).join().succeeded()).isTrue();
    }
  }

  @Override
  public void assertCompleteAt(int port) {
    assertValue(port, PAYER, -count);
    assertValue(port, PAYEE, count);
  }

  private void assertValue(int port, String key, int value) {
    HttpAnswer found = Http.get(port, KeyPath.ofKeyspace(keyspace, key));
    assertThat(found.json().path("value").asInt()).as(found.text()).isEqualTo(value);
  }

  /** Returns the number of the node that has the only copy of a partition. */
  int keeperOf(int partition) {
    JsonNode groups = Http.get(ground.port(1), "/v1/keyspaces/" + keyspace).json().path("groups");
    return Integer.parseInt(
        groups.at("/" + partition + "/members/0").asText().replace("node-", ""));
  }

  /**
   * Commits a transfer that the second partition does not hear of, so its hold there and its
   * decision at the home stay open until the node of the home is restarted. The end of the hold is
   * delayed, and then cut off. If it is faster than the cut, a further transfer follows.
   *
   * @param third a node that has neither partition, and whose messages are therefore not delayed
   */
  void leaveOneOpen(int third) {
    int home = keeperOf(0);
    int other = keeperOf(1);
    String link = "n%d / n%d --one-way --for 10m --node n%d".formatted(home, other, third);
    Poll.until(
        "an open hold",
        () -> {
          moot("heal");
          moot("delay 700ms " + link);
          grow(ground.port(home));
          moot("partition " + link);
          return isHeldAt(other);
        });
  }

  /** Tells whether a read of the key in the second partition waits for a hold. */
  boolean isHeldAt(int node) {
    String read = KeyPath.ofKeyspace(keyspace, PAYEE) + "?timeout=1000";
    return Http.get(ground.port(node), read).json().path("code").asText().equals("key_held");
  }

  private void moot(String line) {
    Said said = ground.moot(line.split(" "));
    assertThat(said.code()).as(said.toString()).isZero();
  }
}
