package folkmoot.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode.Answer;
import folkmoot.deploy.StubNode.Asked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An unset variable of a script does not widen what a command destroys. */
class EmptyArgumentsTest extends TwoStubs {
  EmptyArgumentsTest() {
    super(new Answer(200, "{}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          delete --from log- --to $X        | --to is empty
          delete --from $X --to log-        | --from is empty
          delete --prefix $X --to log-      | --prefix is empty
          delete --prefix log- --to=$X      | --to is empty
          delete $X                         | empty
          delete $X --prefix log-           | either a key
          keyspace drop $X                  | empty
          node remove $X                    | empty
          recover --lost $X                 | empty
          heal $X                           | no id
          partition $X                      | names no node
          restore file --keyspace $X,$X     | --keyspace has only commas
          keyspace alter a --members $X,$X  | --members has only commas
          """)
  void itIsRefused(String line, String complaint) {
    assertThat(shell.run(line.replace("$X", "").split(" ", -1))).isEqualTo(2);
    assertThat(shell.err()).contains(complaint);
    assertThat(first.asked()).allMatch(asked -> asked.method().equals("GET"));
  }

  @Test
  void aBoundMayBeLeftOut() {
    assertThat(shell.run("delete", "--from", "log-")).isZero();
    assertThat(first.asked())
        .extracting(Asked::path)
        .containsExactly("/v1/keyspaces/default/keys?prefix=&from=log-");
  }
}
