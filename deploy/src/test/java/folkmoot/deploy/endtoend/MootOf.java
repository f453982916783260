package folkmoot.deploy.endtoend;

import folkmoot.deploy.Moot;
import folkmoot.deploy.NodeLauncher;
import folkmoot.deploy.cluster.Home;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.command.Commands;
import folkmoot.deploy.command.Dependencies;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** {@link Moot} with nodes of another main class, one of the tests. */
public final class MootOf {
  private MootOf() {}

  /**
   * @param arguments a folder for an installation that runs that class, the class, and what is to
   *     be said to {@code moot}
   */
  public static void main(String[] arguments) throws IOException, URISyntaxException {
    Installation installation = installation(Path.of(arguments[0]), arguments[1]);
    Dependencies dependencies =
        new Dependencies(
            new Home(Path.of(System.getenv("MOOT_HOME"))),
            installation,
            System.in,
            System.out,
            System.err,
            false,
            System.getenv());
    String[] words = Arrays.copyOfRange(arguments, 2, arguments.length);
    System.exit(Commands.run(dependencies, words));
  }

  private static Installation installation(Path folder, String nodeMain)
      throws IOException, URISyntaxException {
    Installation shipped =
        new Installation(
            Path.of(System.getProperty("moot.distribution", "target/folkmoot")).toAbsolutePath());
    Installation other = new Installation(folder);
    if (Files.exists(other.nodeLauncher())) return other;
    NodeLauncher.install(folder, nodeMain, shipped.classPath(shipped.nodeClassPath()));
    Files.createSymbolicLink(other.nativeLibraries(), shipped.nativeLibraries());
    Files.createSymbolicLink(other.nodeCache(), shipped.nodeCache());
    Files.createSymbolicLink(
        Installation.jarSums(other.nodeCache()), Installation.jarSums(shipped.nodeCache()));
    Path names = shipped.libraries().resolve("tools.classpath");
    Files.copy(names, other.libraries().resolve(names.getFileName()));
    for (String jar : Files.readAllLines(names))
      Files.createSymbolicLink(other.libraries().resolve(jar), shipped.libraries().resolve(jar));
    return other;
  }
}
