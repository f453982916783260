package orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs Debian's PostgreSQL on loopback. Root runs it as the user {@code postgres}. */
final class Postgres implements AutoCloseable {
  private static final int PORT = 14_609;
  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

  private final Path programs;
  private final Path folder;

  /** Skips the test if PostgreSQL is not installed, unless {@code REQUIRE_TOOLS} is set. */
  Postgres(Path emptyFolder) throws IOException {
    Optional<Path> found = Optional.empty();
    if (Files.isDirectory(VERSIONS))
      try (Stream<Path> versions = Files.list(VERSIONS)) {
        found =
            versions
                .map(version -> version.resolve("bin"))
                .filter(bin -> Files.exists(bin.resolve("initdb")))
                .max(Comparator.naturalOrder());
      }
    assumeTrue(
        found.isPresent() || System.getenv("REQUIRE_TOOLS") != null, "PostgreSQL is not installed");
    this.programs = found.orElseThrow();
    this.folder =
        Files.setPosixFilePermissions(emptyFolder, PosixFilePermissions.fromString("rwxrwxrwx"));
    run(
        "initdb",
        "-D",
        "data",
        "-U",
        "test",
        "-A",
        "trust",
        "-E",
        "UTF8",
        "--no-locale",
        "--no-sync");
    run(
        "pg_ctl",
        "start",
        "-D",
        "data",
        "-t",
        "180",
        "-l",
        "log",
        "-o",
        "-h 127.0.0.1 -k '' -F -p " + PORT);
  }

  private void run(String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    if (System.getProperty("user.name").equals("root"))
      command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(arguments));
    Path output = folder.resolve(program + ".out");
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    assertEquals(0, process.onExit().join().exitValue(), Files.readString(output));
  }

  String url() {
    return "jdbc:postgresql://127.0.0.1:" + PORT + "/postgres?user=test";
  }

  /** Runs a statement, and returns the first column of its rows. */
  List<String> sql(String text) {
    try (Connection connection = DriverManager.getConnection(url());
        Statement statement = connection.createStatement()) {
      List<String> column = new ArrayList<>();
      if (statement.execute(text))
        for (ResultSet rows = statement.getResultSet(); rows.next(); )
          column.add(rows.getString(1));
      return column;
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }

  @Override
  public void close() throws IOException {
    run("pg_ctl", "stop", "-D", "data", "-t", "180", "-m", "immediate");
  }
}
