package folkmoot.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode;
import folkmoot.deploy.StubNode.Answer;
import folkmoot.deploy.StubNode.Asked;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the commands about splits against nodes that answer by a script. */
class SplitCommandsTest extends TwoStubs {
  private static final String FILLING =
      "'partitions':2,'split':{'partitions':4,'phase':'filling','percent':47,'waitsFor':['node-2']}";
  private static final Answer SETTLED = answer(200, "'nodes':[],'moves':[]");

  SplitCommandsTest() {
    super(answer(202, FILLING));
  }

  private static Answer answer(int status, String fields) {
    return new Answer(status, ("{'name':'orders'," + fields + "}").replace('\'', '"'));
  }

  private static void play(StubNode node, Answer... answers) {
    AtomicInteger next = new AtomicInteger();
    node.play(asked -> answers[Math.min(next.getAndIncrement(), answers.length - 1)]);
  }

  private int alter(String options) {
    return shell.run(("keyspace alter orders --partitions " + options).split(" ", -1));
  }

  @Test
  void itWaitsForTheSplitAndItsMovesAlthoughItsNodeDies() {
    Answer done = answer(200, "'partitions':4");
    play(first, answer(202, FILLING), answer(200, FILLING), new Answer(0, ""));
    play(
        second,
        answer(503, "'code':'unavailable'"),
        done,
        answer(200, "'nodes':[],'moves':[{'group':'orders.3.1'}]"),
        SETTLED,
        done);
    assertThat(alter("4 --node n1 --json")).as(shell.err()).isZero();
    assertThat(shell.err())
        .containsSubsequence(
            "splitting orders into 4 partitions: filling, 40 %, waiting for node-2",
            "waiting for the cluster", "moving orders.3.1");
    assertThat(shell.json().get("partitions").asInt()).isEqualTo(4);
    assertThat(first.asked())
        .containsOnlyOnce(new Asked("PATCH", "/v1/keyspaces/orders", "{\"partitions\":4}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          200 | 'partitions':2,'splitFailure':'No room' | 4 | was not split into 4 partitions: No room
          200 | 'partitions':2,'split':{'partitions':8} | 4 | Another request
          200 | 'partitions':8,'formerPartitions':[2]   | 4 | Another request
          200 | 'partitions':8,'formerPartitions':[2,4] | 0 | formerPartitions
          200 | 'partitions':2,'split':{'partitions':4} | 6 | accepted and not finished
          404 | 'code':'keyspace_not_found'             | 3 | was dropped
          """)
  void eachEndHasItsExitCode(int status, String fields, int code, String text) {
    play(first, answer(202, FILLING), answer(status, fields));
    assertThat(alter("4 --timeout 1 --json")).as(shell.err()).isEqualTo(code);
    assertThat(shell.json().toString()).contains(text);
  }

  @Test
  void withoutWaitingItSendsOneRequest() {
    assertThat(alter("4 --replicas 3")).isEqualTo(2);
    assertThat(alter("4 --no-wait")).isZero();
    assertThat(shell.out()).contains("moot keyspace describe orders");
    assertThat(first.asked()).hasSize(1);
  }
}
