package folkmoot.node.simulation;

import static folkmoot.node.simulation.QuorumNodes.operation;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.quorum.QuorumObserver;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.JsonValue;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.MergePatch;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node takes a write before it has heard of the previous one. JSON has single quotes here. */
@Tag("slow")
@Tag("long")
class StaleCoordinatorTest {
  private static String value(QuorumNodes nodes) {
    var answer = (ClientReply.EngineAnswer) nodes.answer(1, operation("read", "k", "all", ""));
    if (answer.status() == 404) return "absent";
    var body = (JsonValue.Fields) JsonValue.parse(answer.json()).orElseThrow();
    return body.values().get("value").text().replace('"', '\'');
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          MERGE    | put    | all    | {'admin':false} | {'admin':false}
          MERGE    | put    | quorum | {'other':1}     | {'other':1}
          MERGE    | patch  | all    | {'admin':null}  | {}
          MERGE    | delete | quorum | ``              | absent
          SIBLINGS | delete | all    | ``              | absent
          """)
  void aWriteWithoutAContextReplacesWhatWasAcknowledged(
      ConflictPolicy policy, String verb, String level, String body, String expected) {
    try (QuorumNodes nodes = new QuorumNodes(policy, QuorumObserver.NONE)) {
      nodes.answer(0, operation("put", "k", "all", "{'admin':false}"));
      nodes.writeWithoutThird(operation("put", "k", "quorum", "{'admin':true}"));
      nodes.answer(2, operation(verb, "k", level, body));
      assertThat(nodes.status()).isEqualTo(200);
      assertThat(value(nodes)).isEqualTo(expected);
    }
  }

  @Test
  void concurrentPutsOfDifferentFieldsMerge() {
    try (QuorumNodes nodes = new QuorumNodes(ConflictPolicy.MERGE, QuorumObserver.NONE)) {
      nodes.answer(0, operation("put", "k", "all", "{'a':0,'b':0}"));
      nodes.writeWithoutThird(operation("put", "k", "quorum", "{'a':1,'b':0}"));
      nodes.answer(2, operation("put", "k", "one", "{'a':0,'b':1}"));
      assertThat(value(nodes)).isEqualTo("{'a':1,'b':1}");
    }
  }

  @Test
  void nothingIsWrittenIfTheReadBeforeItFails() {
    try (QuorumNodes nodes = new QuorumNodes(ConflictPolicy.MERGE, QuorumObserver.NONE)) {
      nodes.network.cutOff(nodes.address(2));
      nodes.answer(0, operation("put", "k", "all", "{'a':1}"));
      assertThat(nodes.status()).isEqualTo(503);
      nodes.network.rejoin(nodes.address(2));
      nodes.go(QuorumNodes.PATIENCE);
      assertThat(value(nodes)).isEqualTo("absent");
    }
  }

  private static Operation mergePatch(String json, Map<String, String> parameters) {
    byte[] body = MergePatch.markIfNested(json.replace('\'', '"').getBytes(UTF_8));
    return new Operation.EngineCall("patch", "k", new TreeMap<>(parameters), body, true);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'a':{'city':'Oslo','zip':1}} | {'a':{'zip':null}}          | {'a':{'city':'Oslo'}}
          {'a':{'b':{'c':null}},'d':1}  | {'a':{'b':{'e':2}},'d':null} | {'a':{'b':{'c':null,'e':2}}}
          {'a':[1],'z':1}               | {'a':{'b':{'c':null}}}      | {'a':{'b':{}},'z':1}
          {'a':{'b':1},'c':{'d':1}}     | {'a':{},'c':[{'d':null}]}   | {'a':{'b':1},'c':[{'d':null}]}
          """)
  void aMergePatchBuildsOnWhatWasAcknowledged(String before, String patch, String after) {
    try (QuorumNodes nodes = new QuorumNodes(ConflictPolicy.MERGE, QuorumObserver.NONE)) {
      nodes.writeWithoutThird(operation("put", "k", "quorum", before));
      nodes.answer(2, mergePatch(patch, Map.of()));
      assertThat(nodes.status()).isEqualTo(200);
      assertThat(value(nodes)).isEqualTo(after);
    }
  }

  @Test
  void aMergePatchReadsFirstAlsoWithAContext() {
    try (QuorumNodes nodes = new QuorumNodes(ConflictPolicy.MERGE, QuorumObserver.NONE)) {
      nodes.writeWithoutThird(operation("put", "k", "quorum", "{'a':{'b':1}}"));
      nodes.answer(2, mergePatch("{'a':{'c':2}}", Map.of("x-causal-context", "")));
      assertThat(value(nodes)).isEqualTo("{'a':{'b':1,'c':2}}");
    }
  }

  @Test
  void aMergePatchWaitsForWhatItsClientHasRead() {
    try (QuorumNodes nodes = new QuorumNodes(ConflictPolicy.MERGE, QuorumObserver.NONE)) {
      var put =
          (ClientReply.EngineAnswer)
              nodes.writeWithoutThird(operation("put", "k", "quorum", "{'a':{'b':1}}"));
      Operation patch =
          mergePatch(
              "{'a':{'c':2}}",
              Map.of("w", "one", "x-causal-context", put.headers().get("X-Causal-Context")));
      assertThat(nodes.answer(2, patch)).isInstanceOf(ClientReply.Unavailable.class);
      nodes.go(QuorumNodes.PATIENCE);
      nodes.answer(2, patch);
      assertThat(value(nodes)).isEqualTo("{'a':{'b':1,'c':2}}");
    }
  }

  @Test
  void aMergePatchMakesNoFieldThatARestoreCouldNotPut() {
    try (QuorumNodes nodes = new QuorumNodes(ConflictPolicy.MERGE, QuorumObserver.NONE)) {
      String half = "x".repeat(600_000);
      nodes.answer(0, operation("put", "k", "all", "{'a':{'b':'" + half + "'}}"));
      assertThat(nodes.answer(0, mergePatch("{'a':{'c':'" + half + "'}}", Map.of())))
          .isInstanceOfSatisfying(
              ClientReply.Refused.class, refused -> assertThat(refused.reason()).contains("1 MiB"));
    }
  }
}
