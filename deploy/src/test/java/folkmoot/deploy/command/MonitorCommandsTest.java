package folkmoot.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.StubNode.Answer;
import folkmoot.deploy.StubNode.Asked;
import folkmoot.protocol.advice.DataType;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MonitorCommandsTest extends TwoStubs {
  private static final String FOUND =
      """
      {"runbook":"consistency","observer":"node-1","state":"found","steps":[{"step":"copies","state":"found",
       "text":"The key \\u001b[2J differs.","remedy":{"text":"Rebuild it.","command":null}}]}\
      """;

  MonitorCommandsTest() {
    super(new Answer(200, FOUND));
  }

  @Test
  void aFindingEndsWithSevenAndKeysCannotControlTheTerminal() {
    assertThat(shell.run("runbook", "consistency", "--deep", "--keyspace", "a&b")).isEqualTo(7);
    assertThat(first.asked())
        .containsExactly(new Asked("GET", "/v1/runbooks/consistency?deep=true&keyspace=a%26b", ""));
    assertThat(shell.out()).contains("The key ?[2J differs.", "Rebuild it.").doesNotContain("null");
  }

  @ParameterizedTest
  @CsvSource({
    "runbook lag, replication-lag",
    "runbook contention --deep, consistency",
    "advise soup, cart"
  })
  void aWrongWordGetsOneLineWithWhatIsAllowed(String line, String allowed) {
    assertThat(shell.run(line.split(" "))).isEqualTo(2);
    assertThat(shell.err()).hasLineCount(1).contains(allowed);
  }

  @Test
  void adviceNeedsNoClusterAndMootAcceptsItsCommands(@TempDir Path empty) {
    Shell offline = new Shell(empty);
    for (String data : DataType.labels()) {
      for (String flag : List.of("--untrusted-nodes=false", "--writes-during-partition")) {
        assertThat(offline.run("advise", data, flag, "--json")).as(offline.err()).isZero();
        JsonNode commands = offline.json().at("/advice/commands");
        assertThat(commands).hasSize(3);
        for (JsonNode command : commands) {
          int before = first.asked().size();
          shell.run(command.asText().substring("moot ".length()).split(" "));
          assertThat(first.asked()).as(command + ": " + shell.err()).hasSizeGreaterThan(before);
        }
      }
    }
  }
}
