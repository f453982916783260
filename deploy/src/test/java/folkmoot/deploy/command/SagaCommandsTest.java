package folkmoot.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode.Answer;
import folkmoot.deploy.StubNode.Asked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SagaCommandsTest extends TwoStubs {
  SagaCommandsTest() {
    super(saga("running"));
  }

  private static Answer json(int status, String body) {
    return new Answer(status, body.replace('\'', '"'));
  }

  private static Answer saga(String state) {
    return json(
        200,
        "{'id':'a','name':'order','state':'"
            + state
            + "','stepName':'pay','steps':['pay'],'cause':null,'notes':[{'step':0,'as':'retry','note':'\\u001b[2J'}]}");
  }

  @Test
  void aStartIsRepeatedWithItsKey() {
    first.play(asked -> new Answer(0, ""));
    assertThat(shell.input("{}").run("saga", "start", "-", "--key", "order-17")).isZero();
    assertThat(shell.out()).isEqualTo("a\n");
    assertThat(second.keys()).isEqualTo(first.keys()).containsExactly("order-17");
  }

  @ParameterizedTest
  @CsvSource({"completed, 30s, 0", "compensated, 30s, 4", "stuck, 30s, 7", "running, 0s, 6"})
  void theExitCodeOfAWaitTellsTheState(String state, String wait, int code) {
    second.play(asked -> saga(state));
    assertThat(shell.run("saga", "show", "a", "--wait", wait)).isEqualTo(code);
    assertThat(shell.out())
        .contains("order a is " + state, "pay was resolved as retry: ?[2J")
        .doesNotContain("null");
  }

  @Test
  void aBulkResolutionReadsAllPagesAndSkipsWhatIsNoLongerStuck() {
    first.play(asked ->
        switch (asked.path().replace("/v1/sagas?state=stuck&name=order", "")) {
          case "" -> json(200, "{'sagas':[],'cursor':'x'}");
          case "&cursor=x" -> json(200, "{'sagas':[{'id':'a'},{'id':'b'}],'cursor':null}");
          case "/v1/sagas/a/resolve" -> json(409, "{'code':'saga_state'}");
          default -> saga("compensating");
        });
    assertThat(shell.run("saga", "resolve", "--name", "order", "--as", "retry", "--json")).isZero();
    assertThat(shell.json().path("resolved")).hasToString("[\"b\"]");
    assertThat(shell.run("saga", "list", "--name", "order", "--state", "stuck", "--limit", "1"))
        .isZero();
    assertThat(shell.out()).hasLineCount(3).contains("there are more");
  }

  @Test
  void aResolutionWithoutAnAnswerIsNotRepeated() {
    first.play(asked -> new Answer(0, ""));
    assertThat(shell.run("saga", "resolve", "a", "--as", "done", "--note", "n", "--step", "s"))
        .isEqualTo(6);
    assertThat(first.asked())
        .containsExactly(
            new Asked(
                "POST", "/v1/sagas/a/resolve", "{\"as\":\"done\",\"note\":\"n\",\"step\":\"s\"}"));
    assertThat(second.asked()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "saga, resolve",
    "saga start missing.json, no such file",
    "saga start - --wait soon, 30s",
    "saga start - --key ä, ASCII",
    "saga list --limit 0, from 1",
    "saga resolve --as retry, --name",
    "saga resolve --name= --as retry, --name",
    "saga resolve a --name b --as retry, either",
    "saga resolve a --as skip, done or completed",
    "saga resolve a --as done, --note",
    "saga resolve a --as done --note n, --step",
    "entity consumers shop order --skip report, --event",
    "lock a, COMMAND",
    "lock a --ttl 1s -- true, from 2s"
  })
  void aWrongLineSendsNothing(String line, String allowed) {
    assertThat(shell.run(line.split(" "))).isEqualTo(2);
    assertThat(shell.err()).hasLineCount(1).contains(allowed);
    assertThat(first.asked()).isEmpty();
  }
}
