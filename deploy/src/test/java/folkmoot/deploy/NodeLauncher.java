package folkmoot.deploy;

import folkmoot.deploy.cluster.Installation;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Makes installations whose nodes run a main class of the tests. */
public final class NodeLauncher {
  private static final Path SOURCES = Path.of("src/main/dist");
  private static final String START = "-cp \"$classpath\" folkmoot.node.Main";

  private NodeLauncher() {}

  /**
   * Writes the launcher of nodes, changed for that class, to the folder.
   *
   * @param jars class path before the classes of the tests, so that an archive of it fits; may be
   *     empty
   */
  public static Installation install(Path folder, String nodeMain, String jars)
      throws IOException, URISyntaxException {
    Installation installation = new Installation(folder);
    Files.createDirectories(installation.libraries());
    Files.createDirectories(installation.nodeLauncher().getParent());
    Files.copy(SOURCES.resolve("lib/launcher.sh"), installation.libraries().resolve("launcher.sh"));
    Files.writeString(installation.nodeClassPath(), "");
    Path classes =
        Path.of(NodeLauncher.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    String launcher = Files.readString(SOURCES.resolve("bin/folkmoot"));
    if (!launcher.contains(START)) throw new IllegalStateException("it does not run " + START);
    String path = jars.isEmpty() ? classes.toString() : jars + ":" + classes;
    String start = "-cp '" + path + "' '" + nodeMain + "'";
    Files.writeString(installation.nodeLauncher(), launcher.replace(START, start));
    Files.setPosixFilePermissions(
        installation.nodeLauncher(), PosixFilePermissions.fromString("rwxr-xr-x"));
    return installation;
  }
}
