package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.FiveNodesIT.ground;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.node.Poll;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The primary of a PBFT keyspace lies, and the clients of the other nodes do not notice. */
abstract class ByzantineScenarios {
  private static final String KEYSPACE = "/v1/keyspaces/disputed";
  private static final String KEYS = KEYSPACE + "/keys";
  private static final List<String> NAMES = List.of("a", "b", "c");

  /** Of all modes: what was acknowledged in one must still be there in the next. */
  private static final WriteLedger WRITES = new WriteLedger();

  @BeforeAll
  static void start() {
    FiveNodesIT.upUnlessRunning();
    String order =
        "{'name':'disputed','strategy':'pbft','members':['node-1','node-2','node-3','node-4']}";
    Http.send(ground.port(1), "POST", "/v1/keyspaces?timeout=30000", order.replace('\'', '"'));
    for (int node = 1; node <= 4; node++) serves(ground.port(node));
  }

  @AfterAll
  static void drop() {
    ground.dropKeyspaces();
  }

  @ParameterizedTest
  @CsvSource({"equivocate,true", "silent,true", "lie,true", "delay,false"})
  void the_others_go_on(String mode, boolean isReplaced) {
    int liar = Integer.parseInt(primary(ground.port(1)).substring("node-".length()));
    List<Integer> others = new ArrayList<>();
    for (int node = 1; node <= 4; node++) if (node != liar) others.add(ground.port(node));
    try (Clients clients = Clients.start(WRITES, KEYS + "/", NAMES, others)) {
      assertThat(clients).isNotNull();
      begin(mode, liar);
      others.forEach(ByzantineScenarios::serves);
      if (isReplaced)
        Poll.until("another primary", () -> !primary(others.get(0)).equals("node-" + liar));
      assertThat(Http.put(ground.port(liar), "/key/" + mode, "1").status()).isEqualTo(200);
    }
    sameDataAt(others);
    assertThat(Http.send(others.get(0), "DELETE", "/v1/faults", "").status()).isEqualTo(200);
    sameDataAt(List.of(ground.port(1), ground.port(2), ground.port(3), ground.port(4)));
    nothingIsLost();
  }

  private static void begin(String mode, int liar) {
    String order =
        "{\"kind\":\"byzantine\",\"groups\":[[\"n%d\"]],\"mode\":\"%s\"}".formatted(liar, mode);
    HttpAnswer answer = Http.send(ground.port(liar), "POST", "/v1/faults", order);
    assertThat(answer.status()).as(answer.text()).isEqualTo(201);
    JsonNode shown = Http.get(ground.port(liar), "/v1/faults").json().at("/faults/0");
    assertThat(shown.path("mode").asText()).isEqualTo(mode);
  }

  private static String primary(int port) {
    List<String> found = new ArrayList<>();
    Poll.until(
        "a primary",
        () ->
            found.add(Http.get(port, KEYSPACE).json().at("/groups/0/leader").asText())
                && found.get(found.size() - 1).startsWith("node-"));
    return found.get(found.size() - 1);
  }

  /** A client of this node can write, and reads what it has written. */
  private static void serves(int port) {
    String key = KEYS + "/of-" + port;
    Poll.until(
        "port " + port + " serves",
        () ->
            Http.put(port, key + "?timeout=3000", "1").ok()
                && Http.get(port, key + "?consistency=strong&timeout=3000").ok());
  }

  private static void sameDataAt(List<Integer> ports) {
    Poll.untilAsserted(() -> {
      List<JsonNode> all =
          ports.stream()
              .map(port -> Http.get(port, KEYS + "?consistency=eventual").json().get("items"))
              .toList();
      assertThat(all.get(0)).isNotEmpty();
      assertThat(all).containsOnly(all.get(0));
    });
  }

  /** Every answer so far fits into one order, also that of a last read. */
  private static void nothingIsLost() {
    for (String name : NAMES) {
      HttpAnswer found = Http.get(ground.port(1), KEYS + "/" + name + "?consistency=strong");
      assertThat(found.status()).as(found.text()).isEqualTo(200);
      JsonNode body = found.json();
      WRITES.read(
          name, body.path("value").asText(), body.path("version").asLong(), WRITES.floor(name));
    }
    assertThat(WRITES.violations()).isEmpty();
    assertThat(WRITES.acknowledgedCount()).isPositive();
  }
}
