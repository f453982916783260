package folkmoot.node.simulation;

import static folkmoot.node.simulation.QuorumNodes.operation;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.quorum.QuorumObserver;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.QuorumMessage;
import folkmoot.protocol.quorum.QuorumMessageCodec;
import folkmoot.protocol.quorum.Writer;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Many small requests about large values take little heap. */
@Tag("slow")
@Tag("long")
class QuorumMemoryTest {
  private static final String LARGE = "{'a':'" + "x".repeat(1_000_000) + "'}";
  private static final int MANY = 120;
  private static final long LITTLE = 48 << 20;

  /** The serial collector leaves dead objects in place, except at every fourth full collection. */
  private static long liveBytes() {
    long least = Long.MAX_VALUE;
    for (int collection = 0; collection < 4; collection++) {
      System.gc();
      least = Math.min(least, ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }
    return least;
  }

  @ParameterizedTest
  @ValueSource(strings = {"read", "replicas", "patch"})
  void requestsThatWaitForACopyHoldLittle(String verb) {
    try (QuorumNodes nodes = new QuorumNodes(ConflictPolicy.MERGE, QuorumObserver.NONE)) {
      nodes.answer(0, operation("put", "k", "all", LARGE));
      nodes.replies.clear();
      Operation.EngineCall call = operation(verb, "k", "all", "{'b':1}");
      SortedMap<String, String> parameters = new TreeMap<>(call.parameters());
      parameters.put("x-causal-context", "");
      // The first node still hears the third, and so waits for it.
      nodes.network.cut(nodes.address(0), nodes.address(2));
      long before = liveBytes();
      for (int i = 0; i < MANY; i++) {
        nodes.send(0, new Operation.EngineCall(verb, "k", parameters, call.body(), call.changes()));
        nodes.go(Duration.ofMillis(call.changes() ? 30 : 3));
      }
      assertThat(liveBytes() - before).isLessThan(LITTLE);
      nodes.go(QuorumNodes.PATIENCE);
      assertThat(nodes.replies).hasSize(MANY);
      nodes.answer(0, operation("patch", "k", "quorum", "{'b':2}"));
      assertThat(nodes.status()).as("the room is free again").isEqualTo(200);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void readsOfCopiesThatDifferDoNotFloodTheNetwork(int coordinator) {
    long[] sent = {0};
    QuorumObserver counter =
        new QuorumObserver() {
          @Override
          public void sent(Writer self, QuorumMessage message) {
            sent[0] += QuorumMessageCodec.encode(message).length;
          }
        };
    try (QuorumNodes nodes = new QuorumNodes(ConflictPolicy.LWW, counter)) {
      nodes.writeWithoutThird(operation("put", "k", "quorum", LARGE));
      for (int i = 0; i < MANY; i++) nodes.send(coordinator, operation("read", "k", "all", ""));
      nodes.go(QuorumNodes.PATIENCE);
      assertThat(sent[0]).isLessThan(LITTLE);
      assertThat(nodes.replies).hasSize(1 + MANY);
      assertThat(nodes.status(coordinator, "read", "k", "all")).isEqualTo(200);
    }
  }

  @ParameterizedTest
  @CsvSource({"false, z", "true, a"})
  void aScanOverManyDeletedKeysLetsOtherRequestsPass(boolean reverse, String key) {
    try (QuorumNodes nodes = new QuorumNodes(ConflictPolicy.LWW, QuorumObserver.NONE)) {
      // Deletions are kept while a copy lacks them.
      nodes.network.cutOff(nodes.address(2));
      for (int i = 0; i < 3000; i++) nodes.answer(0, operation("delete", "k" + i, "one", ""));
      nodes.answer(0, operation("put", key, "one", "1"));
      nodes.replies.clear();
      ScanRange range =
          new ScanRange("", Optional.empty(), 10, 1000)
              .within(
                  new ScanRange.Bounds("", Optional.empty(), reverse, ScanRange.Content.VALUES));
      nodes.send(0, new Operation.Scan(range, ReadLevel.EVENTUAL));
      nodes.send(0, operation("read", key, "one", ""));
      nodes.go(Duration.ofSeconds(1));
      assertThat(nodes.replies)
          .hasExactlyElementsOfTypes(ClientReply.EngineAnswer.class, ClientReply.Page.class);
      assertThat(((ClientReply.Page) nodes.replies.get(1)).items())
          .extracting(ScanRange.Item::key)
          .containsExactly(key);
    }
  }

  @ParameterizedTest
  @EnumSource(ConflictPolicy.class)
  void aReadThatHasNotKeptItsValueShowsAndRepairsAllOfIt(ConflictPolicy policy) {
    try (QuorumNodes nodes = new QuorumNodes(policy, QuorumObserver.NONE)) {
      nodes.writeWithoutThird(operation("put", "k", "quorum", LARGE));
      ClientReply merged = nodes.answer(0, operation("read", "k", "all", ""));
      ClientReply repaired = nodes.answer(2, operation("read", "k", "one", ""));
      for (ClientReply reply : List.of(merged, repaired))
        assertThat(((ClientReply.EngineAnswer) reply).json().length).isGreaterThan(LARGE.length());
    }
  }
}
