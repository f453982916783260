package folkmoot.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.access.AccessTokens;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokenCommandTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "x-UTF-16LE-BOM"})
  void theTokenIsPrintedAndItsLineAppended(Charset charset) throws IOException {
    Path file = Files.writeString(folder.resolve("access"), "# no end of line", charset);
    Shell shell = new Shell(folder);
    assertThat(
            shell.run(
                "token",
                "shop",
                "--role",
                "write",
                "--keyspace",
                "a*,b",
                "--keyspace",
                "c",
                "--until",
                "2999-01-01",
                "--file",
                file.toString()))
        .isZero();
    assertThat(shell.out()).matches("fmt_[\\w-]{43}\n");
    String line =
        "shop write a*,b,c " + AccessTokens.hash(shell.out().strip()) + " 2999-01-01T00:00:00Z";
    assertThat(shell.err()).contains(line);
    assertThat(Files.readAllLines(file, charset)).containsExactly("# no end of line", line);
  }

  @Test
  void byDefaultATokenReadsNoKeyspace() {
    Shell shell = new Shell(folder);
    assertThat(shell.run("token", "prometheus", "--json")).isZero();
    assertThat(shell.json().get("line").asText())
        .isEqualTo("prometheus read - " + AccessTokens.hash(shell.json().get("token").asText()));
  }

  @ParameterizedTest
  @CsvSource({
    "--role, root, write or admin",
    "--role, admin, needs --keyspace",
    "--keyspace, A, the keyspaces",
    "--until, 2001-01-01, has passed",
    "--file, DIR/notes, line 1",
    "--file, DIR/no/access, no such file"
  })
  void wrongInputMakesNoToken(String option, String value, String words) throws IOException {
    Path notes = Files.writeString(folder.resolve("notes"), "text");
    Shell shell = new Shell(folder);
    assertThat(shell.run("token", "a", option, value.replace("DIR", folder.toString())))
        .isEqualTo(2);
    assertThat(shell.err()).contains(words).hasLineCount(1);
    assertThat(shell.out()).isEmpty();
    assertThat(notes).hasContent("text");
  }
}
