package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.deploy.cluster.Home;
import folkmoot.deploy.cluster.Installation;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Runs command lines in this process and keeps what they said. */
public final class Shell {
  private final Home home;
  private final Installation installation;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private byte[] input = {};
  private final Map<String, String> environment = new TreeMap<>();

  public Shell(Path folder, Installation installation) {
    this.home = new Home(folder);
    this.installation = installation;
  }

  Shell(Path folder) {
    this(folder, new Installation(folder));
  }

  Home home() {
    return home;
  }

  Installation installation() {
    return installation;
  }

  public Shell export(String name, Object value) {
    environment.put(name, value.toString());
    return this;
  }

  Shell input(String text) {
    return input(text.getBytes(StandardCharsets.UTF_8));
  }

  Shell input(byte[] bytes) {
    input = bytes;
    return this;
  }

  /** Runs one; its exit code. */
  public int run(String... words) {
    out.reset();
    err.reset();
    Dependencies dependencies =
        new Dependencies(
            home,
            installation,
            new ByteArrayInputStream(input),
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            false,
            environment);
    return Commands.run(dependencies, words);
  }

  public String out() {
    return out.toString(StandardCharsets.UTF_8);
  }

  public String err() {
    return err.toString(StandardCharsets.UTF_8);
  }

  /** The last line of output as JSON. */
  JsonNode json() {
    String[] lines = out().strip().split("\n");
    try {
      return new ObjectMapper().readTree(lines[lines.length - 1]);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
