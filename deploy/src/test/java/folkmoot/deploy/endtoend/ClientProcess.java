package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import folkmoot.deploy.cluster.Installation;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;

/**
 * Runs one of the single-file clients in a process. Its driver in {@code src/test/clients} reads a
 * command from each line and prints the result. A watch prints each put, and ends at a deletion. In
 * a word, {@code <000a>} is that character, and {@code <unset>} is null.
 */
final class ClientProcess implements AutoCloseable {
  enum Language {
    JAVA,
    PYTHON,
    JAVASCRIPT
  }

  private static final String CLIENTS = "src/main/dist/share/clients";
  private static final String DRIVERS = "src/test/clients";
  private static final String CLASSES = "target/client-classes";
  private static boolean isCompiled;

  private final Language language;
  private final Process process;
  private final PrintStream commands;
  private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

  /** Skips the test if the language is not installed, unless {@code REQUIRE_TOOLS} is set. */
  ClientProcess(Language language) {
    this.language = language;
    ProcessBuilder builder = new ProcessBuilder(command(language)).redirectErrorStream(true);
    builder.environment().put("PYTHONPATH", CLIENTS);
    builder.environment().remove("JAVA_TOOL_OPTIONS");
    try {
      process = builder.start();
    } catch (IOException missing) {
      assumeTrue(System.getenv("REQUIRE_TOOLS") != null, language + " is not installed");
      throw new UncheckedIOException(missing);
    }
    commands = new PrintStream(process.getOutputStream(), true, UTF_8);
    new Thread(() -> process.inputReader(UTF_8).lines().forEach(lines::add)).start();
  }

  private static List<String> command(Language language) {
    return switch (language) {
      case JAVA ->
          List.of(
              Installation.java().toString(),
              "-XX:TieredStopAtLevel=1",
              "-Djava.util.logging.SimpleFormatter.format=warning: %5$s%n",
              "-cp",
              compiled(),
              "Driver");
      case PYTHON -> List.of("python3", "-Bu", "-Xutf8", DRIVERS + "/driver.py");
      case JAVASCRIPT -> List.of("node", "--no-warnings", DRIVERS + "/driver.mjs");
    };
  }

  private static synchronized String compiled() {
    String[] arguments = {
      "-Xlint:all,-path",
      // Only CI fails for a warning, since each new JDK may add some.
      System.getenv("REQUIRE_TOOLS") == null ? "-nowarn" : "-Werror",
      "-cp",
      CLASSES,
      "-d",
      CLASSES,
      CLIENTS + "/Folkmoot.java",
      DRIVERS + "/Driver.java"
    };
    if (!isCompiled)
      assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    isCompiled = true;
    return CLASSES;
  }

  /** Replaces the client by a new one. The token and the CA may be empty. */
  void connect(
      String urls,
      String keyspace,
      int timeoutMillis,
      boolean idempotencyKeys,
      String token,
      String ca) {
    send("connect", urls, keyspace, "" + timeoutMillis, "" + idempotencyKeys, token, ca)
        .expect("connected");
  }

  ClientProcess send(String... words) {
    commands.println(String.join("\t", words));
    return this;
  }

  /** Waits for the next lines, which must be these. */
  void expect(String... expected) {
    for (String line : expected)
      assertThat(next()).as(() -> language + ", followed by " + lines).isEqualTo(line);
  }

  /** Waits for the next line, and returns null if none comes. */
  String next() {
    try {
      return lines.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  @Override
  public void close() {
    commands.close();
    process.toHandle().destroyForcibly();
  }
}
