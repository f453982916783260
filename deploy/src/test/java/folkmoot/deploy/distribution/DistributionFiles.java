package folkmoot.deploy.distribution;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import folkmoot.node.settings.NodeSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the tests of the files in {@code src/main/dist} share. */
final class DistributionFiles {
  static final Path FOLDER = Path.of("src/main/dist");

  private static final Path REFERENCE = Path.of("../node/src/main/resources/reference.conf");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{\\?([A-Z_]+)}");

  private DistributionFiles() {}

  /** The names of the environment variables that a node reads. */
  static Set<String> variables() throws IOException {
    Set<String> names = new TreeSet<>();
    Matcher found =
        VARIABLE.matcher(
            Files.readString(REFERENCE)
                + Files.readString(Path.of("../http-gateway/src/main/resources/reference.conf")));
    while (found.find()) names.add(found.group(1));
    return names;
  }

  /** Settings of a node with this environment, and nothing else. */
  static NodeSettings settings(Map<String, String> environment) {
    Config config =
        ConfigFactory.parseMap(environment)
            .withFallback(ConfigFactory.parseFile(REFERENCE.toFile()))
            .withFallback(ConfigFactory.parseResources("reference.conf"))
            .resolve(ConfigResolveOptions.noSystem());
    return NodeSettings.read(config);
  }

  /** What a program says about a file; the test is skipped where there is no such program. */
  static String said(String... command) throws IOException, InterruptedException {
    Process process;
    try {
      process = new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException noSuchProgram) {
      assumeTrue(false, command[0] + " is not installed");
      throw noSuchProgram;
    }
    String output =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    int code = process.waitFor();
    return code == 0 || !output.isEmpty() ? output : command[0] + " ended with " + code;
  }
}
