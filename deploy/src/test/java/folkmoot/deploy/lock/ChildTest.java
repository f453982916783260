package folkmoot.deploy.lock;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class ChildTest {
  private static final int ECHILD = 10;
  private static final Caller CALLER = new Caller(List.of("A=a\u00ff\nb"), Set.of(0, 1, 2));

  @TempDir Path folder;

  private static int exitCode(String... command) throws IOException {
    return Child.spawn(List.of(command), CALLER).exitCode().join();
  }

  @Test
  void wordsArriveInUtf8AndTheEnvironmentAsItsBytes() throws IOException {
    Path seen = folder.resolve("seen");
    assertThat(exitCode("sh", "-c", "printf %s \"$A$1\" >\"$0\"", seen.toString(), "ö")).isZero();
    assertThat(Files.readString(seen, ISO_8859_1)).isEqualTo("a\u00ff\nb\u00c3\u00b6");
  }

  @Test
  void aSignalBecomesAnExitCode() throws IOException {
    assertThat(exitCode("sh", "-c", "kill -KILL $$")).isEqualTo(137);
  }

  @Test
  void aScriptThatNamesNoProgramIsOneForTheShell() throws IOException {
    Path script = Files.writeString(folder.resolve("script"), "exit $1\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    assertThat(exitCode(script.toString(), "7")).isEqualTo(7);
  }

  @Test
  void aMissingProgramIsNamedWithTheReason() {
    assertThatIOException()
        .isThrownBy(() -> exitCode("/nowhere"))
        .withMessageMatching("cannot run /nowhere: .+");
  }

  @Test
  void aCallThatFailsTellsItsErrno() {
    assertThat(Libc.call("waitpid", 1, MemorySegment.NULL, 0))
        .isEqualTo(new Libc.Result(-1, ECHILD));
    assertThatThrownBy(() -> Libc.call("no_such_function"))
        .isInstanceOf(UnsatisfiedLinkError.class);
  }
}
