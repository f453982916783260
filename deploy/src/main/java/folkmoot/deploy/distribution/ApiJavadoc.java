package folkmoot.deploy.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/** Writes the Javadoc of the types that {@code docs/published-api.txt} lists. */
public final class ApiJavadoc {

  private static final List<String> MODULES =
      List.of(
          "protocol",
          "protocol/checker",
          "http-gateway",
          "http-gateway/client",
          "http-gateway/pekko",
          "node",
          "node/testkit");

  private ApiJavadoc() {}

  /** The build calls this with the root of the repository and the folder to fill. */
  public static void main(String[] arguments) throws IOException {
    Path root = Path.of(arguments[0]);
    List<String> options = new ArrayList<>(List.of("-locale", "en", "-d", arguments[1]));
    options.addAll(List.of("-quiet", "-notimestamp", "-Xdoclint:none", "-encoding", "UTF-8"));
    options.addAll(List.of("-classpath", System.getProperty("java.class.path")));
    options.addAll(List.of("-windowtitle", "Folkmoot", "-doctitle", "The Java API of Folkmoot"));
    options.addAll(List.of("-top", "A member is internal unless docs/published-api.txt lists it."));
    Files.readAllLines(root.resolve("docs/published-api.txt")).stream()
        .filter(line -> line.startsWith("folkmoot."))
        .map(line -> line.replaceFirst("(\\.[A-Z]\\w*).*", "$1"))
        .distinct()
        .forEach(type -> options.add(sourceOf(type, root).toString()));
    ToolProvider javadoc = ToolProvider.findFirst("javadoc").orElseThrow();
    if (javadoc.run(System.out, System.err, options.toArray(String[]::new)) != 0)
      throw new IOException("javadoc has failed");
  }

  private static Path sourceOf(String type, Path root) {
    return MODULES.stream()
        .map(module -> root.resolve(module + "/src/main/java/" + type.replace('.', '/') + ".java"))
        .filter(Files::exists)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(type + " is in none of " + MODULES));
  }
}
