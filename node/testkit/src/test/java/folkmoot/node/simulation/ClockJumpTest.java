package folkmoot.node.simulation;

import static folkmoot.node.simulation.QuorumNodes.PATIENCE;
import static folkmoot.node.simulation.QuorumNodes.operation;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.quorum.QuorumObserver;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.KeyState;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A short jump of one wall clock does short harm to a quorum keyspace. */
class ClockJumpTest {
  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final Duration JUMP = Duration.ofSeconds(2);
  private static final Duration MOMENT = Duration.ofMillis(100);

  private final QuorumNodes nodes = new QuorumNodes(ConflictPolicy.LWW, QuorumObserver.NONE);

  ClockJumpTest() {
    // A clock that jumps back by a day must not get before 1970.
    for (int node = 0; node < 3; node++) nodes.machine(node).skip(2 * DAY);
    nodes.go(Duration.ofSeconds(61));
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, -1})
  void aNodeTakesNoWritesDuringAJump(int days) {
    nodes.machine(0).skip(days * DAY);
    assertThat(put(0, "k", "1")).contains("clock_skew", "not_applied", "has jumped");
    nodes.go(JUMP);
    assertThat(put(0, "k", "1")).contains("clock_skew");
    assertThat(put(1, "k", "2")).contains("version");
    nodes.machine(0).skip(-days * DAY);
    assertThat(put(0, "k", "3")).contains("version");
    assertThatTheLaterWriteWins();
  }

  /** A node passes the time of a deletion by its clock, without any request. */
  @Test
  void aJumpWhileADeletionIsKeptLeavesNoTrace() {
    nodes.network.cutOff(nodes.address(2));
    nodes.answer(0, operation("delete", "k", "quorum", ""));
    nodes.machine(0).skip(DAY);
    nodes.go(JUMP);
    nodes.machine(0).skip(-DAY);
    nodes.network.rejoin(nodes.address(2));
    nodes.go(PATIENCE);
    assertThatTheLaterWriteWins();
  }

  @Test
  void aNodeThatStartsDuringAJumpDatesOnlyTheKeysThatItWritesThen() {
    writeAfterAStartDuringAJump("k");
    assertThatTheLaterWriteWins();
  }

  @Test
  void aKeyThatIsDatedAheadCanBeWrittenAndDeleted() {
    writeAfterAStartDuringAJump("k");
    put(1, "k", "2");
    assertThat(read(2, "k")).contains("\"value\":2");
    ClientReply deleted = nodes.answer(2, operation("delete", "k", "all", ""));
    assertThat(text(deleted)).contains("version");
    nodes.go(PATIENCE);
    put(0, "k", "3");
    assertThat(read(1, "k")).contains("\"value\":3");
  }

  @Test
  void siblingsThatAreDatedAheadRepeatNoVersionAfterADeletion() {
    try (QuorumNodes siblings = new QuorumNodes(ConflictPolicy.SIBLINGS, QuorumObserver.NONE)) {
      siblings.crash(0);
      siblings.machine(0).skip(DAY);
      siblings.cluster.machines().start(siblings.machine(0));
      siblings.go(Duration.ofMillis(500));
      siblings.answer(0, operation("put", "k", "one", "1"));
      siblings.machine(0).skip(-DAY);
      siblings.go(PATIENCE);
      siblings.answer(1, operation("put", "k", "all", "2"));
      long given = siblings.cluster.content(siblings.machine(1)).get("k").timeMicros();
      assertThat(given / 1000).isGreaterThan(siblings.machine(1).wallMillis() + DAY / 2);
      ClientReply.EngineAnswer read =
          (ClientReply.EngineAnswer) siblings.answer(1, operation("read", "k", "all", ""));
      TreeMap<String, String> context =
          new TreeMap<>(Map.of("x-causal-context", read.headers().get("X-Causal-Context")));
      siblings.answer(1, new Operation.EngineCall("delete", "k", context, new byte[0], true));
      assertThat(siblings.status()).isEqualTo(200);
      siblings.answer(1, new Operation.EngineCall("put", "k", context, "3".getBytes(UTF_8), true));
      assertThat(siblings.cluster.content(siblings.machine(1)).get("k").timeMicros())
          .as("later than the deletion")
          .isGreaterThan(given + 1);
    }
  }

  @Test
  void theContextOfADeletionThatIsDatedAheadHasItsTime() {
    writeAfterAStartDuringAJump("k");
    put(0, "k", "2");
    nodes.writeWithoutThird(operation("delete", "k", "quorum", ""));
    ClientReply.EngineAnswer gone =
        (ClientReply.EngineAnswer) nodes.answer(0, operation("read", "k", "one", ""));
    nodes.answer(2, with("x-causal-context", gone.headers().get("X-Causal-Context"), "k", "3"));
    nodes.go(PATIENCE);
    assertThat(read(1, "k")).contains("\"value\":3");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, -1})
  void nodesThatAllStepConfirmEachOther(int days) {
    for (int node = 0; node < 3; node++) nodes.machine(node).skip(days * DAY);
    put(0, "k", "1");
    nodes.go(MOMENT);
    for (int node = 0; node < 3; node++) {
      assertThat(put(node, "k" + node, "1")).contains("version");
      assertThat(millisOf(node, "k" + node)).isBetween(now(node) - 1000, now(node));
    }
  }

  /** Its monotonic clock has stood still, so the right time looks like a jump. */
  @Test
  void aMachineThatWasSuspendedServesOnceItHearsTheOthers() {
    nodes.network.cutOff(nodes.address(0));
    for (int node = 0; node < 3; node++) nodes.machine(node).skip(DAY);
    nodes.go(PATIENCE.multipliedBy(6));
    assertThat(text(nodes.answer(0, operation("put", "k", "one", "1")))).contains("clock_skew");
    nodes.network.rejoin(nodes.address(0));
    nodes.go(PATIENCE.plusSeconds(1));
    assertThat(put(0, "k", "1")).contains("version");
  }

  @Test
  void aClockThatIsSetRightNeedsNoFurtherReport() {
    nodes.crash(0);
    nodes.machine(0).skip(-DAY);
    nodes.cluster.machines().start(nodes.machine(0));
    nodes.go(PATIENCE.multipliedBy(2));
    assertThat(put(0, "k", "1")).contains("version");
    nodes.machine(0).skip(DAY);
    assertThat(put(0, "k", "2")).contains("version");
  }

  @Test
  void anOnlyCopyServesDuringAJumpAndKeepsItsValues() {
    nodes.cluster.moveTo(nodes.ids(0, 1));
    assertThat(nodes.moveEnds()).isTrue();
    nodes.cluster.moveTo(nodes.ids(0));
    assertThat(nodes.moveEnds()).isTrue();
    nodes.answer(0, with("ttl", "3600000", "hour", "1"));
    nodes.machine(0).skip(DAY);
    assertThat(put(0, "k", "1")).contains("version");
    nodes.go(PATIENCE);
    nodes.machine(0).skip(-DAY);
    assertThat(read(0, "hour")).contains("\"value\":1");
    assertThat(millisOf(0, "k")).isLessThan(now(0));
  }

  @Test
  void aValueThatAnOnlyCopyTakesAfterASuspendLivesAsLongAsWasAsked() {
    nodes.cluster.moveTo(nodes.ids(0, 1));
    assertThat(nodes.moveEnds()).isTrue();
    nodes.cluster.moveTo(nodes.ids(0));
    assertThat(nodes.moveEnds()).isTrue();
    nodes.machine(0).skip(DAY);
    nodes.answer(0, with("ttl", "45000", "k", "1"));
    nodes.go(Duration.ofSeconds(44));
    assertThat(read(0, "k")).contains("\"value\":1");
    nodes.go(Duration.ofSeconds(2));
    assertThat(read(0, "k")).doesNotContain("\"value\"");
  }

  /** The node cannot know that its clock is wrong until it hears the others. */
  private void writeAfterAStartDuringAJump(String key) {
    nodes.crash(0);
    nodes.machine(0).skip(DAY);
    nodes.cluster.machines().start(nodes.machine(0));
    nodes.go(Duration.ofMillis(500));
    nodes.answer(0, operation("put", key, "one", "1"));
    assertThat(millisOf(0, key)).isGreaterThan(now(1) + DAY / 2);
    nodes.go(JUMP);
    nodes.machine(0).skip(-DAY);
    nodes.go(PATIENCE);
  }

  /** Each node in turn is cut off, and writes 3 s after another one that has written more often. */
  private void assertThatTheLaterWriteWins() {
    for (int late = 0; late < 3; late++) {
      String key = "later-" + late;
      int early = (late + 1) % 3;
      nodes.network.cutOff(nodes.address(late));
      for (int write = 0; write < 3; write++)
        nodes.answer(early, operation("put", key, "one", "'early'"));
      nodes.go(Duration.ofSeconds(3));
      nodes.answer(late, operation("put", key, "one", "'late'"));
      nodes.network.rejoin(nodes.address(late));
      nodes.go(PATIENCE);
      assertThat(read(early, key)).contains("\"value\":\"late\"");
      assertThat(millisOf(late, key)).isLessThan(now(late));
    }
  }

  private static Operation with(String parameter, String value, String key, String json) {
    TreeMap<String, String> parameters = new TreeMap<>();
    parameters.put("w", "one");
    parameters.put(parameter, value);
    return new Operation.EngineCall("put", key, parameters, json.getBytes(UTF_8), true);
  }

  private String put(int node, String key, String json) {
    return text(nodes.answer(node, operation("put", key, "all", json)));
  }

  private String read(int node, String key) {
    return text(nodes.answer(node, operation("read", key, "all", "")));
  }

  private static String text(ClientReply reply) {
    return new String(((ClientReply.EngineAnswer) reply).json(), UTF_8);
  }

  private long now(int node) {
    return nodes.machine(node).wallMillis();
  }

  private long millisOf(int node, String key) {
    KeyState state = nodes.cluster.content(nodes.machine(node)).get(key);
    return ((KeyState.Latest) state).timeMicros() / 1000;
  }
}
