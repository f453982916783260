package folkmoot.deploy.lock;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A second process that stops the command if {@code moot} dies, by whatever signal. It notices that
 * by the end of its input. It gives the command less time than is left of the shortest TTL.
 */
final class Watchdog implements AutoCloseable {
  private static final String SCRIPT =
      """
      trap '' HUP INT QUIT TERM USR1 USR2 ALRM PIPE
      pids=
      while read -r line; do pids=$line; done
      [ -n "$pids" ] || exit
      kill -TERM $pids
      sleep 0.3
      kill -KILL $pids
      """;

  private final PrintStream input;
  private List<ProcessHandle> guarded = List.of();

  Watchdog() throws IOException {
    Process process =
        new ProcessBuilder("/bin/sh", "-c", SCRIPT)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    input = new PrintStream(process.getOutputStream(), true, US_ASCII);
  }

  /** Replaces the processes that it would stop. */
  void guard(List<ProcessHandle> processes) {
    if (processes.equals(guarded)) return;
    guarded = processes;
    input.println(
        processes.stream().map(each -> Long.toString(each.pid())).collect(Collectors.joining(" ")));
  }

  @Override
  public void close() {
    input.close();
  }
}
