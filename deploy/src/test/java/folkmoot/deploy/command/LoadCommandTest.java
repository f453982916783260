package folkmoot.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A load goes on only in the keyspace in which it began. */
class LoadCommandTest extends TwoStubs {
  LoadCommandTest() {
    super(keyspace(1));
  }

  private static Answer keyspace(int number) {
    String json =
        "{'success':true,'version':1,'features':['put','batch'],'partitions':1,'groups':[{'id':'orders.%d.0'}]}";
    return new Answer(200, json.formatted(number).replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 10"})
  void aNewKeyspaceOfTheSameNameGetsAllLines(int number, int loaded) throws IOException {
    String line = "{\"key\":\"k\",\"value\":1}\n";
    Path file = Files.writeString(home.resolve("lines"), line.repeat(9) + "bad\n");
    String[] load = {"load", file.toString(), "--keyspace", "orders", "--json"};
    assertThat(shell.run(load)).isNotZero();
    assertThat(shell.json().path("acknowledgedToLine").asInt()).isEqualTo(9);

    first.play(asked -> keyspace(number));
    Files.writeString(file, line.repeat(10));
    assertThat(shell.run(load)).isZero();
    assertThat(shell.json().path("loaded").asInt()).isEqualTo(loaded);
  }

  @ParameterizedTest
  @CsvSource({"401, 4", "403, 4", "404, 3"})
  void aRefusalOfTheTokenOrTheKeyspaceIsNoBadLine(int status, int exitCode) throws IOException {
    Path file = Files.writeString(home.resolve("lines"), "{\"key\":\"k\",\"value\":1}\n");
    first.play(asked -> new Answer(status, "{\"error\":\"Refused\"}"));
    assertThat(shell.run("load", file.toString(), "--skip-bad", "--json")).isEqualTo(exitCode);
    assertThat(shell.err()).contains("Refused");
    assertThat(shell.json().path("acknowledgedToLine").asInt()).isZero();
  }

  @Test
  void aFolderIsRefused() {
    assertThat(shell.run("load", home.toString())).isEqualTo(2);
    assertThat(shell.err()).contains(home + " is a folder");
  }

  @Test
  @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aPipeIsLoadedAsAStream() throws IOException {
    Process writer =
        new ProcessBuilder(
                "sh", "-c", "mkfifo lines && echo && echo '{\"key\":\"k\",\"value\":1}' >lines")
            .directory(home.toFile())
            .start();
    assertThat(writer.getInputStream().read()).as("the pipe exists").isEqualTo('\n');
    assertThat(shell.run("load", home.resolve("lines").toString(), "--json")).isZero();
    assertThat(shell.json().path("loaded").asInt()).isEqualTo(1);
  }
}
