package folkmoot.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode.Answer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A complaint names the argument that is wrong, or that has no effect. */
class WrongArgumentsTest extends TwoStubs {
  WrongArgumentsTest() {
    super(new Answer(200, "{}"));
  }

  private int run(String line) {
    return shell.run(line.replace("~", home.toString()).split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          get a --url 127.0.0.1:1                       | it does not begin with http:// or https://
          get a --url http://127.0.0.1:1/v1             | it has a path
          get a --url http://127.0.0.1:1,http://127.0.0.1:x | in URL 2, its port
          get a --url http://me:hidden@127.0.0.1:1      | it has a user name or password
          get a --url http://127.0.0.1:1?token=hidden   | it has a query
          crdt get carts a --w all                      | --w is for updates
          crdt carts a flag enable --r all              | --r is for crdt get
          saga resolve --as retry --name=               | --name is empty
          saga start - --key aä                         | as character 2
          backup ~                                      | is not a plain file
          backup ~/none/file                            | there is no folder
          restore ~/none                                | no such file
          load ~/none                                   | no such file
          check --history ~/none.jsonl                  | no such file
          certs ~ ca.crt                                | is a file of the CA
          """)
  void aRefusalNamesThePartThatIsWrong(String line, String complaint) {
    assertThat(run(line)).isEqualTo(2);
    assertThat(shell.err()).contains(complaint).doesNotContain("hidden");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          backup ~/file --data-dir ~/none --no-cut         | --no-cut has no effect with --data-dir
          restore ~/none --check --retry-for 5             | --retry-for has no effect with --check
          check --history ~/none.jsonl --clients 3         | --clients has no effect with --history
          check --seconds 0 --fault-duration 100           | --fault-duration has no effect without --nemesis
          keyspace alter a --w 1 --no-wait --timeout 5     | --timeout has no effect with --no-wait
          recover --preview --no-wait                      | --no-wait has no effect with --preview
          entity parked a --delete 0-1 --limit 5           | --limit has no effect with --delete
          entity calls a --retry 0-1 --type b              | --type has no effect with --retry
          runbook --deep                                   | --deep has no effect without the name of a runbook
          byzantine n1 --mode none --for 5s                | --for has no effect with --mode none
          keyspace create a --set b=1 --set b=2            | --set b is given twice
          """)
  void anOptionWithoutEffectIsRefused(String line, String complaint) {
    assertThat(run(line)).isEqualTo(2);
    assertThat(shell.err()).contains(complaint).hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource({"put a 1 --retry-for 1", "keyspace create a --set b=1 --set c=1", "runbook"})
  void optionsThatAreUsedGetNoWarning(String line) {
    assertThat(run(line)).isZero();
    assertThat(shell.err()).isEmpty();
  }
}
