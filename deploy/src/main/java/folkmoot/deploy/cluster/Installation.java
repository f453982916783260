package folkmoot.deploy.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The distribution as it lies on disk: launchers in {@code bin/}, jars and their lists in {@code
 * lib/}, and AOT caches, if they were made for this folder.
 */
public record Installation(Path folder) {
  public Path libraries() {
    return folder.resolve("lib");
  }

  public Path nativeLibraries() {
    return libraries().resolve("native");
  }

  /** Returns the commit that was built, or {@code unknown}. */
  public String commit() {
    try {
      return Files.readString(libraries().resolve("commit")).strip();
    } catch (IOException unreadable) {
      return "unknown";
    }
  }

  /** The launcher of a node. */
  public Path nodeLauncher() {
    return folder.resolve("bin/folkmoot");
  }

  /** Names of the jars of a node, in the order of its class path, one to a line. */
  public Path nodeClassPath() {
    return libraries().resolve("node.classpath");
  }

  /** Names of the jars of the command, the same way. */
  public Path commandClassPath() {
    return libraries().resolve("moot.classpath");
  }

  /** Returns the jar of deploy/examples/bank. */
  public Path exampleBank() {
    return folder.resolve("share/plugins/folkmoot-bank.jar");
  }

  public Path nodeCache() {
    return folder.resolve("folkmoot.aot");
  }

  /** Only the folder that a build has filled has this file; an unpacked release does not. */
  public Path buildMarker() {
    return folder.resolve("built");
  }

  public Path commandCache() {
    return folder.resolve("moot.aot");
  }

  /** This file has the checksums of the jars for which a cache was made. */
  public static Path jarSums(Path cache) {
    return cache.resolveSibling(cache.getFileName() + ".jars");
  }

  /** The Java that runs this very process. */
  public static Path java() {
    return Path.of(System.getProperty("java.home"), "bin", "java");
  }

  /**
   * How a node is started, without its settings: those are its environment. It runs on the Java of
   * this process, and {@code JAVA_OPTS} of the environment is not for it. The node is small,
   * because it shares its machine with others.
   *
   * @param options for its JVM, which win over the defaults
   */
  public List<String> nodeCommand(List<String> options) {
    List<String> command = new ArrayList<>(List.of("env"));
    command.add("JAVA_HOME=" + System.getProperty("java.home"));
    command.add("JAVA_OPTS=");
    command.add("SMALL_NODE=true");
    command.add(nodeLauncher().toString());
    command.addAll(options);
    return command;
  }

  /** Absolute class path from a file of names. */
  public String classPath(Path names) {
    try {
      return Files.readAllLines(names).stream()
          .map(name -> libraries().resolve(name).toString())
          .collect(Collectors.joining(":"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
