package folkmoot.deploy.docs;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValueFactory;
import folkmoot.gateway.Exposure;
import folkmoot.gateway.GatewaySettings;
import folkmoot.node.settings.NodeSettings;
import folkmoot.node.settings.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes {@code docs/configuration.md} from both {@code reference.conf} files. Defaults and meanings
 * come from the files; a range comes from the code: from what it says to a value that is not
 * allowed.
 */
final class ConfigurationPage {
  private static final String RESOURCES = "src/main/resources/reference.conf";
  private static final Pattern BLOCK = Pattern.compile("(?:folkmoot\\.?)?([a-z-]*) \\{");
  private static final Pattern VALUE = Pattern.compile("([a-z-]+) = (.*)");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{\\?([A-Z_]+)}");
  private static final Pattern RANGE = Pattern.compile("(?s)(.*?) ?Range: (.+)\\.");
  private static final Pattern DEFAULT = Pattern.compile("(?s)(.*?) ?Default: (.+)\\.");
  private static final Pattern SENTENCE_END = Pattern.compile("(?<=\\.) (?=[A-Z`\\[0-9])");
  private static final Pattern ALLOWED = Pattern.compile("(?s).*: allowed (?:is|are) (.*)");
  private static final Pattern BOUNDS =
      Pattern.compile("a .*(number|time|duration|size) from (\\d+) ?(\\w*) to (\\d+) ?(\\w*).*");

  private final Config all;
  private final StringBuilder page = new StringBuilder();

  /** One key, as its file has it. */
  private record Key(String name, String value, String variable, String comment) {
    Key withVariable(String set) {
      return new Key(name, value, set, comment);
    }
  }

  private ConfigurationPage(Config all) {
    this.all = all;
  }

  /**
   * The page as it should be.
   *
   * @param root folder of the repository
   */
  static String of(Path root) throws IOException {
    Path node = root.resolve("node").resolve(RESOURCES);
    Path gateway = root.resolve("http-gateway").resolve(RESOURCES);
    Config all =
        ConfigFactory.parseFile(node.toFile())
            .withFallback(ConfigFactory.parseFile(gateway.toFile()))
            .resolve(ConfigResolveOptions.noSystem());
    ConfigurationPage made = new ConfigurationPage(all);
    made.page.append(
        """
        # Configuration

        A node reads its settings when it starts. Set a key by its environment variable, by a system property such as `-Dfolkmoot.http-port=4001`, or in an `application.conf`. All keys begin with `folkmoot.`. An empty variable counts as not set. Some ranges depend on other keys; they are shown for the default values.

        A node refuses a setting that cannot take effect. It then ends with one line and the exit code 2, and an embedded node throws. These are refused:

        - a value that is not allowed, such as a fraction for a count;
        - an unknown key, and a known one whose prefix is missing or misspelled;
        - a key that the others leave without effect, such as `archive.keep` without `archive.target`, or `peers` beside `join`;
        - an environment variable that differs from one of ours by one letter, by two swapped ones, or by the prefix `FOLKMOOT_`, such as `ACCES_FILE`. The same holds for a name of several words in another case, such as `access_file`, except for those of AWS. Names with a digit pass, and so do `NODE_IP`, `CHOST`, `HOSTS`, `PORTS` and the variables that Kubernetes sets for Services.

        For a local cluster, `moot up` sets the addresses, and `MOOT_NODE_OPTS` passes on system properties ([command line](cli.md)). The launcher itself reads `MEMORY_LIMIT`, `SMALL_NODE` and `JAVA_OPTS`, which [size the heap](sizing.md#memory-and-cores).

        This page is generated from the comments in both `reference.conf` files. After a change there, run:

        ```sh
        mvn test -pl deploy -am -Dtest=ConfigurationPageTest -Dsurefire.failIfNoSpecifiedTests=false -Dfolkmoot.docs=write
        ```
        """);
    made.add(Files.readAllLines(node));
    made.add(Files.readAllLines(gateway));
    return made.page.toString().stripTrailing() + "\n";
  }

  private void add(List<String> lines) {
    Deque<String> blocks = new ArrayDeque<>();
    List<Key> keys = new ArrayList<>();
    StringBuilder comment = new StringBuilder();
    for (String line : lines.stream().map(String::strip).toList()) {
      Matcher block = BLOCK.matcher(line);
      Matcher value = VALUE.matcher(line);
      if (line.startsWith("#")) {
        comment.append(comment.isEmpty() ? "" : " ").append(line.substring(1).strip());
        continue;
      }
      if (block.matches()) {
        section(blocks, keys);
        blocks.addLast(block.group(1));
        boolean isNode = block.group(1).isEmpty();
        page.append("\n## ").append(isNode ? "Node" : "`" + prefix(blocks) + "`").append("\n\n");
        if (!isNode) page.append(text(comment)).append("\n\n");
      } else if (line.equals("}") && !blocks.isEmpty()) {
        section(blocks, keys);
        blocks.removeLast();

      } else if (value.matches() && !blocks.isEmpty()) {
        Matcher variable = VARIABLE.matcher(value.group(2));
        int last = keys.size() - 1;
        if (variable.matches()) {
          keys.set(last, keys.get(last).withVariable(variable.group(1)));
        } else {
          String name = prefix(blocks) + (prefix(blocks).isEmpty() ? "" : ".") + value.group(1);
          keys.add(new Key(name, value.group(2).replace("\"", ""), "", text(comment)));
        }
      }
      comment.setLength(0);
    }
  }

  private static String text(StringBuilder comment) {
    String text = comment.toString();
    // The first lines of a file are about the file.
    return text.startsWith("Settings of the HTTP server")
        ? "The HTTP server and what it does with requests."
        : text;
  }

  private static String prefix(Deque<String> blocks) {
    return String.join(".", blocks.stream().filter(name -> !name.isEmpty()).toList());
  }

  private void section(Deque<String> blocks, List<Key> keys) {
    if (blocks.isEmpty() || keys.isEmpty()) return;
    boolean variables = keys.stream().anyMatch(key -> !key.variable().isEmpty());
    row("key", "default", "range", variables ? "environment variable" : null, "meaning");
    row("---", "---", "---", variables ? "---" : null, "---");
    StringBuilder notes = new StringBuilder();
    for (Key key : keys) {
      String meaning = key.comment();
      String range = allowed(key.name());
      Matcher given = RANGE.matcher(meaning);
      if (given.matches()) {
        meaning = given.group(1);
        range = given.group(2);
      }
      String value = code(key.value());
      Matcher described = DEFAULT.matcher(meaning);
      if (described.matches()) {
        meaning = described.group(1);
        value = described.group(2);
      }
      if (meaning.isEmpty() || value.isEmpty() || range.isEmpty())
        throw new AssertionError("no meaning, default or range in the comment of " + key);
      String[] sentences = SENTENCE_END.split(meaning);
      if (sentences.length > 2) {
        notes.append("\n**").append(code(key.name())).append(".** ").append(meaning).append('\n');
        meaning = sentences[0] + " More is below the table.";
      }
      row(code(key.name()), value, range, variables ? code(key.variable()) : null, meaning);
    }
    page.append(notes);
    keys.clear();
  }

  private void row(String... cells) {
    for (String cell : cells) {
      if (cell != null) page.append("| ").append(cell.replace("|", "\\|")).append(' ');
    }
    page.append("|\n");
  }

  private static String code(String text) {
    return text.isEmpty() ? "" : "`" + text + "`";
  }

  /** The error text that the code has for a value that no key allows. */
  private String allowed(String key) {
    Config wrong = all.withValue("folkmoot." + key, ConfigValueFactory.fromAnyRef("?!"));
    try {
      GatewaySettings.read(
          wrong, new GatewaySettings.Identity("node-1", "default", "default", Exposure.LOOPBACK));
      NodeSettings.read(wrong);
      Resources.read(wrong);
      return "";
    } catch (RuntimeException refused) {
      Matcher allowed = ALLOWED.matcher(refused.getMessage());
      return allowed.matches() ? range(allowed.group(1)) : "";
    }
  }

  private static String range(String allowed) {
    Matcher bounds = BOUNDS.matcher(allowed);
    if (allowed.matches("\\w+ and \\w+")) return "`" + allowed.replace(" and ", "`, `") + "`";
    if (!bounds.matches()) return allowed;
    String unit = bounds.group(5);
    return bounds.group(1).equals("number")
        ? bounds.group(2) + " to " + bounds.group(4)
        : amount(bounds.group(2), bounds.group(3).isEmpty() ? unit : bounds.group(3))
            + " to "
            + amount(bounds.group(4), unit);
  }

  /** The same amount in the largest unit in which it is a whole number. */
  private static String amount(String number, String unit) {
    List<String> units = List.of("ms", "s", "min", "h", "d");
    List<Integer> steps = List.of(1000, 60, 60, 24);
    if (!units.contains(unit)) {
      units = List.of("bytes", "KiB", "MiB", "GiB");
      steps = List.of(1024, 1024, 1024);
    }
    long amount = Long.parseLong(number);
    if (amount > steps.get(0) && (amount + 1) % steps.get(0) == 0)
      return "just under " + amount("" + (amount + 1), unit);
    int at = units.indexOf(unit);
    for (; at < steps.size() && amount > 0 && amount % steps.get(at) == 0; at++) {
      amount /= steps.get(at);
    }
    String name = amount == 1 && at == 0 ? units.get(at).replace("bytes", "byte") : units.get(at);
    return String.format(Locale.ROOT, "%d %s", amount, name);
  }
}
