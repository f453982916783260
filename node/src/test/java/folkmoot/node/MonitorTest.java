package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.protocol.monitor.AlertType;
import folkmoot.protocol.raft.CheckQuorumRule;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.PauseRule;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.raft.ReadIndexRule;
import folkmoot.protocol.raft.Voter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the monitor on whole nodes whose Raft is broken on purpose: a leader never steps down by
 * itself, and it answers strong reads alone. The fourth node has no copy, so it can hear both sides
 * of a partition.
 */
@Tag("slow")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MonitorTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int BRIDGE = 3;
  private static final String ORDERS = "/v1/keyspaces/orders";

  @TempDir static Path folder;
  private static LocalNodes nodes;

  private record ReadsAlone() implements ReadIndexRule {
    @Override
    public boolean mayOpen(LogTerms log, long committed, long term) {
      return log.termAt(committed) == term;
    }

    @Override
    public long roundFor(long latestRound) {
      return 0;
    }

    @Override
    public boolean confirmed(
        Configuration configuration, ToLongFunction<Voter> echoed, long round) {
      return true;
    }

    @Override
    public boolean stillLeads(long termOfRound, long termNow, boolean leads) {
      return leads;
    }
  }

  @BeforeAll
  static void start() throws IOException {
    CheckQuorumRule always = (configuration, heard, now, window) -> true;
    PauseRule never = (silent, allowance, electionMax, window) -> false;
    nodes =
        new LocalNodes(
            4,
            folder,
            // The leader stays until the test cuts it off.
            Unhurried.with(
                Map.of(
                    "folkmoot.raft.election-timeout-min", "3s",
                    "folkmoot.raft.election-timeout-max", "4s",
                    "folkmoot.raft.check-quorum-window", "4s",
                    "folkmoot.placement.balance-after", "off")),
            NodeRules.STANDARD.with(
                RaftRules.paper().with(always).with(never).with(new ReadsAlone())));
    succeed(
        "POST",
        0,
        "/v1/keyspaces?timeout=30000",
        "{'name':'orders','members':['node-1','node-2','node-3']}");
  }

  @AfterAll
  static void stop() throws IOException {
    nodes.close();
  }

  private static void succeed(String method, int node, String path, String body) {
    Poll.until(
        method + " " + path,
        () -> nodes.send(method, node, path, body.replace('\'', '"')).statusCode() < 300);
  }

  private static JsonNode get(int node, String path) {
    try {
      return JSON.readTree(nodes.send("GET", node, path, "").body());
    } catch (IOException invalid) {
      throw new UncheckedIOException(invalid);
    }
  }

  private static boolean fires(int node, AlertType alert) {
    return get(node, "/v1/cluster")
        .get("alerts")
        .get(alert.ordinal())
        .get("state")
        .asText()
        .equals("firing");
  }

  private static void awaitCopies(String query, String text) {
    Poll.until(
        text,
        () ->
            get(BRIDGE, "/v1/runbooks/consistency?" + query)
                .at("/steps/1/text")
                .asText()
                .equals(text));
  }

  @Test
  @Order(1)
  void aRunbookComparesAllCopiesPageByPage() {
    String updates =
        IntStream.range(0, 2500)
            .mapToObj(key -> "'" + (key % 2 == 0 ? "😀" : "\uFF21") + key + "':1")
            .collect(Collectors.joining(","));
    succeed("POST", 0, ORDERS + "/batch?w=all", "{'updates':{" + updates + "}}");
    awaitCopies("keyspace=orders", "No difference was found in 100 keys.");
    awaitCopies("keyspace=orders&deep=true", "No difference was found in 2500 keys.");
  }

  @Test
  @Order(2)
  void aNewKeyspaceDoesNotInheritConflicts() {
    String carts = "{'name':'carts','strategy':'multi_master'}";
    succeed("POST", 0, "/v1/keyspaces?timeout=30000", carts);
    for (String value : List.of("1", "2"))
      nodes.send("PUT", 0, "/v1/keyspaces/carts/keys/a", value, "X-Causal-Context", "");
    Poll.until(
        "a conflict", () -> get(0, "/v1/conflicts").at("/lastMinute/0/conflicts").asInt() > 0);
    succeed("DELETE", 0, "/v1/keyspaces/carts?timeout=30000", "");
    Poll.until(
        "the end of its metrics",
        () -> !nodes.send("GET", 0, "/metrics", "").body().contains("\"carts\""));
    succeed("POST", 0, "/v1/keyspaces?timeout=30000", carts);
    Poll.until(
        "no conflicts", () -> get(0, "/v1/conflicts").at("/keyspaces/0/conflicts").asInt(-1) == 0);
  }

  @Test
  @Order(3)
  void itFindsTwoLeadersAStaleStrongReadAndALostWrite() {
    int old = cutOffTheLeader();

    succeed("PUT", BRIDGE, ORDERS + "/keys/a?timeout=1500", "2");
    Poll.until(
        "order_violation",
        () -> {
          get(old, ORDERS + "/keys/a?consistency=strong");
          return fires(BRIDGE, AlertType.ORDER_VIOLATION);
        });
    Poll.until("split_brain", () -> fires(BRIDGE, AlertType.SPLIT_BRAIN));
    assertThat(nodes.metrics(old).sum("folkmoot_monitor_order_violations_total")).isPositive();
    assertThat(nodes.metrics(BRIDGE).sum("folkmoot_alert", "name", "order_violation")).isOne();
    heal();
    Poll.until("write_lost", () -> fires(old, AlertType.WRITE_LOST));
  }

  /** Returns a leader that has acknowledged a write after it was cut off. */
  private static int cutOffTheLeader() {
    AtomicInteger leader = new AtomicInteger(-1);
    Poll.until("a leader", () -> acceptsAlone(leader.incrementAndGet() % 3, "majority"));
    int node = leader.get() % 3;
    succeed(
        "POST",
        node,
        "/v1/faults",
        "{'kind':'partition','durationSeconds':300,'groups':[['%s'],['%s','%s']]}"
            .formatted(
                LocalNodes.id(node), LocalNodes.id((node + 1) % 3), LocalNodes.id((node + 2) % 3)));
    Poll.until("the partition", () -> !get(node, "/v1/faults").get("faults").isEmpty());
    assertThat(acceptsAlone(node, "1")).isTrue();
    return node;
  }

  private static boolean acceptsAlone(int node, String concern) {
    return nodes
            .send("PUT", node, ORDERS + "/keys/a?w=" + concern, "1", "X-Forward", "never")
            .statusCode()
        == 200;
  }

  private static void heal() {
    for (int node = 0; node < 4; node++) succeed("DELETE", node, "/v1/faults", "");
  }
}
