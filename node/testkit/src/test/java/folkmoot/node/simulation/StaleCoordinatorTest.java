package folkmoot.node.simulation;

import static folkmoot.node.simulation.QuorumNodes.operation;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.quorum.QuorumObserver;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.JsonValue;
import folkmoot.protocol.quorum.ConflictPolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node takes a write before it has heard of the previous one. JSON has single quotes here. */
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
}
