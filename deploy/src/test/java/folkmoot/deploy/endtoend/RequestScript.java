package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code recorded-requests.txt}, whose first lines explain it. */
final class RequestScript {
  private static final Path FILE = Path.of("src/test/resources/recorded-requests.txt");
  private static final Pattern START = Pattern.compile("(\\d+) (?:(\\d+)x )?(.+)", Pattern.DOTALL);
  private static final Pattern LETTERS = Pattern.compile("<(\\d+)>");
  private static final Pattern REQUEST =
      Pattern.compile(
          "(?<method>[A-Z]+) (?<target>\\S+)(?<headers>(?: [A-Z][\\w-]+:\\S*)*)(?: (?<body>.+?))??"
              + "(?: => (?<status>\\d+))?(?: until ?(?<until>.*))?",
          Pattern.DOTALL);

  /** Holds a line that releases from this format on understand. */
  record Line(int format, String text) {
    /** Returns the status that the answer must have. */
    int status() {
      return Integer.parseInt(Objects.requireNonNullElse(parts().group("status"), "200"));
    }

    RecordedRequest request() {
      Matcher parts = parts();
      Map<String, String> headers = new TreeMap<>(Map.of("content-type", "application/json"));
      for (String header : parts.group("headers").split(" ", -1)) {
        String[] pair = header.split(":", 2);
        if (pair.length == 2) headers.put(pair[0].toLowerCase(Locale.ROOT), pair[1]);
      }
      String body = Objects.requireNonNullElse(parts.group("body"), "");
      return new RecordedRequest(
          parts.group("method"), parts.group("target"), headers, body, parts.group("until"));
    }

    private Matcher parts() {
      return match(REQUEST, text);
    }
  }

  private RequestScript() {}

  /** Returns the lines of a section, for one round. */
  static List<Line> lines(String section, String round) throws IOException {
    List<String> all = Files.readAllLines(FILE, ISO_8859_1);
    String stamp = (System.currentTimeMillis() - 1000) + "000";
    List<Line> lines = new ArrayList<>();
    for (String line : all.subList(all.indexOf("[" + section + "]") + 1, all.size())) {
      if (line.startsWith("[")) break;
      if (line.isEmpty() || line.startsWith("#")) continue;
      Matcher start = match(START, line);
      String text =
          LETTERS
              .matcher(start.group(3).replace("$", round).replace("<stamp>", stamp))
              .replaceAll(letters -> "x".repeat(Integer.parseInt(letters.group(1))));
      int count = Integer.parseInt(Objects.requireNonNullElse(start.group(2), "1"));
      for (int number = 1; number <= count; number++)
        lines.add(new Line(Integer.parseInt(start.group(1)), text.replace("#", "" + number)));
    }
    return lines;
  }

  private static Matcher match(Pattern pattern, String line) {
    Matcher matcher = pattern.matcher(line);
    if (!matcher.matches())
      throw new IllegalArgumentException(FILE + " has a malformed line: " + line);
    return matcher;
  }
}
