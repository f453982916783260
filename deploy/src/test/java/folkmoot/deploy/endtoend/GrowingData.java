package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.JoinedCalls.Counting.atOnce;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.IntStream;

/** Writes data of one kind step by step, and knows what every node must have afterwards. */
interface GrowingData {

  void grow(int port);

  void assertCompleteAt(int port);

  static String url(int port) {
    return "http://127.0.0.1:" + port;
  }

  static String[] urls(LocalClusterExtension ground, int nodes) {
    return IntStream.rangeClosed(1, nodes)
        .map(ground::port)
        .mapToObj(GrowingData::url)
        .toArray(String[]::new);
  }

  /** The typed client puts values that are large enough to raise the format. */
  final class LargeValues implements GrowingData {
    private final String keyspace;
    private int count;

    LargeValues(String keyspace) {
      this.keyspace = keyspace;
    }

    /** One key is replaced each time, so that only the history has its earlier values. */
    @Override
    public void grow(int port) {
      count++;
      try (FolkmootClient client = FolkmootClient.builder(url(port)).timeout(PATIENCE).build()) {
        put(client.keyspace(keyspace), "large-" + count);
        put(client.keyspace(keyspace), "large-last");
      }
    }

    private void put(KeyspaceClient keys, String key) {
      Poll.until(
          "the put of " + key,
          () -> keys.put(key, value(count)).handle((version, failure) -> failure == null).join());
    }

    @Override
    public void assertCompleteAt(int port) {
      for (int number = 1; number <= count; number++) assertValue(port, "large-" + number, number);
      assertValue(port, "large-last", count);
    }

    private void assertValue(int port, String key, int number) {
      HttpAnswer found =
          Http.get(port, KeyPath.ofKeyspace(keyspace, key) + "?consistency=eventual");
      assertThat(found.json().path("value").asText().equals(value(number)))
          .as("%s at %d, with status %d", key, port, found.status())
          .isTrue();
    }

    private static String value(int number) {
      byte[] bytes = new byte[32 << 10];
      new Random(number).nextBytes(bytes);
      return HexFormat.of().formatHex(bytes);
    }
  }

  /** A stream gets one event in each step. */
  final class Events implements GrowingData {
    private final String path;
    private int count;

    Events(String stream) {
      this.path = stream + "/events";
    }

    @Override
    public void grow(int port) {
      String append =
          "{\"expectedVersion\":%d,\"events\":[{\"type\":\"added\",\"data\":%d}]}"
              .formatted(count, count + 1);
      count++;
      Poll.untilAsserted(() -> {
        Http.send(port, "POST", path, append);
        assertCompleteAt(port);
      });
    }

    @Override
    public void assertCompleteAt(int port) {
      HttpAnswer found = Http.get(port, path + "?consistency=eventual");
      assertThat(found.json().path("events").findValues("data").stream().map(JsonNode::asInt))
          .as(found.text())
          .containsExactlyElementsOf(IntStream.rangeClosed(1, count).boxed().toList());
    }
  }

  /** An entity of the example bank gets money, and a timer that sends it to another entity. */
  final class Orders implements GrowingData {
    /** A node is restarted right after each step, and that takes longer. */
    private static final int DELAY_MILLIS = 3000;

    private final LocalClusterExtension ground;
    private final String keyspace;
    private int count;

    Orders(LocalClusterExtension ground, String keyspace) {
      this.ground = ground;
      this.keyspace = keyspace;
    }

    @Override
    public void grow(int port) {
      count++;
      ask(port, "Deposit", "{\"amount\":3}");
      ask(
          port,
          "Order",
          "{\"reference\":\"order-%d\",\"transfer\":{\"to\":\"bob\",\"amount\":1},\"delayMillis\":%d}"
              .formatted(count, DELAY_MILLIS));
    }

    private void ask(int port, String command, String body) {
      String line =
          "entity ask %s bank-account ann %s %s --url %s --retry-for %d"
              .formatted(keyspace, command, body, url(port), PATIENCE.toSeconds());
      Said said = ground.moot(line.split(" "));
      assertThat(said.code()).as(said.toString()).isZero();
    }

    @Override
    public void assertCompleteAt(int port) {
      assertAccount(port, "ann", 2 * count);
      assertAccount(port, "bob", count);
    }

    /** Each booking has added 1 on average. */
    private void assertAccount(int port, String id, int bookings) {
      HttpAnswer found =
          Http.get(
              port,
              "/v1/keyspaces/"
                  + keyspace
                  + "/entities/bank-account/"
                  + id
                  + "?consistency=eventual");
      assertThat(found.json().path("state").toString())
          .as(found.text())
          .isEqualTo("{\"balance\":%d,\"bookings\":%d}", bookings, bookings);
    }
  }

  /** In each step a ticket asks another one for its status, and an index finds both. */
  final class Asks implements GrowingData {
    private int count;

    @Override
    public void grow(int port) {
      count++;
      try (FolkmootClient client = FolkmootClient.builder(url(port)).timeout(PATIENCE).build()) {
        KeyspaceClient desk = client.keyspace("bank");
        desk.entity(Tickets.TYPE, "asked-" + count).ask(new Tickets.Mark("open")).join();
        desk.entity(Tickets.TYPE, "asking-" + count)
            .ask(new Tickets.Absorb("asked-" + count))
            .join();
      }
    }

    @Override
    public void assertCompleteAt(int port) {
      assertFound(port, "open", "asking-");
      assertFound(port, "closed", "asked-");
    }

    private void assertFound(int port, String status, String prefix) {
      HttpAnswer found =
          Http.get(port, "/v1/keyspaces/bank/entities/ticket?index=status&value=" + status);
      assertThat(found.json().findValuesAsText("id"))
          .as(found.text())
          .containsExactlyInAnyOrderElementsOf(
              IntStream.rangeClosed(1, count).mapToObj(number -> prefix + number).toList());
    }
  }

  /** The typed client joins increments and commands to entities, and each must count once. */
  final class Bundles implements GrowingData {
    private long rounds;

    /**
     * The client does not join its first calls, so a step goes on until the node has had bundles.
     */
    @Override
    public void grow(int port) {
      try (FolkmootClient client = FolkmootClient.builder(url(port)).timeout(PATIENCE).build()) {
        Poll.until(
            "bundles of writes and of commands",
            () -> {
              playRound(client.keyspace("parts"), client.keyspace("bank"));
              String metrics = Http.get(port, "/metrics").text();
              return metrics.contains("/bundles/writes\",status=\"200\"")
                  && metrics.contains("/bundles/commands\",status=\"200\"");
            });
      }
    }

    private void playRound(KeyspaceClient keys, KeyspaceClient desk) {
      String before = rounds == 0 ? "new" : "round-" + rounds;
      Tickets.Mark mark = new Tickets.Mark("round-" + ++rounds);
      assertThat(atOnce(key -> keys.increment("joined-" + key, 1))).containsExactly(rounds);
      assertThat(atOnce(key -> desk.entity(Tickets.TYPE, "joined-" + key).ask(mark)))
          .containsExactly(before);
    }

    @Override
    public void assertCompleteAt(int port) {
      assertAll(port, "/v1/keyspaces/parts/keys?prefix=joined-", "value", "" + rounds);
      assertAll(
          port, "/v1/keyspaces/bank/entities/ticket?prefix=joined-", "state", "round-" + rounds);
    }

    private static void assertAll(int port, String target, String field, String value) {
      HttpAnswer found = Http.get(port, target);
      assertThat(found.json().findValuesAsText(field))
          .as(found.text())
          .hasSize(JoinedCalls.KEYS)
          .containsOnly(value);
    }
  }
}
