package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.HttpConnection;
import folkmoot.deploy.cluster.Endpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The commands in the documentation, as a reader would type them. They stand in blocks of code
 * without a language; a block of another kind, such as {@code sh}, is not run.
 */
final class Readme {
  /** The pages whose commands are run, in this order on one cluster of three nodes. */
  static final List<String> PAGES =
      List.of(
          "docs/cli.md",
          "docs/http-api.md",
          "docs/consistency.md",
          "docs/keyspaces.md",
          "docs/splits.md",
          "docs/crdt.md",
          "docs/quorum.md",
          "docs/monitoring.md",
          "docs/locks.md",
          "docs/streams.md",
          "docs/stream-keyspaces.md",
          "docs/services.md",
          "docs/sagas.md");

  private static final String FENCE = "```";
  private static final Pattern WORD = Pattern.compile("(?:'[^']*'|[^\\s'])+");

  private Readme() {}

  /** The lines that call {@code deploy/moot} or {@code curl}, each as its words. */
  static List<List<String>> commands(String page) throws IOException {
    return lines(page).stream().map(Line::words).toList();
  }

  /** Has a command, and the lines below it that begin with {@code #}, which show its output. */
  record Line(List<String> words, List<String> output) {
    /** Returns the pieces of the output in their order. The page leaves out what varies. */
    List<String> pieces() {
      return output.stream()
          .flatMap(line -> Stream.of(line.split(" ?… ?")))
          .filter(piece -> !piece.isEmpty())
          .toList();
    }

    void requireIn(String printed) {
      if (!output.isEmpty()) assertThat(printed).as("%s", words).containsSubsequence(pieces());
    }
  }

  static List<Line> lines(String page) throws IOException {
    Path root = Path.of(System.getProperty("moot.launcher")).getParent().getParent();
    List<Line> lines = new ArrayList<>();
    String block = "";
    for (String line : Files.readAllLines(root.resolve(page))) {
      if (line.startsWith(FENCE)) {
        block = block.isEmpty() ? line : "";
      } else if (block.equals(FENCE) && line.matches("(deploy/moot|curl) .*")) {
        lines.add(new Line(words(line.split("\\s+# ", 2)[0]), new ArrayList<>()));
      } else if (block.equals(FENCE) && line.startsWith("# ") && !lines.isEmpty()) {
        lines.get(lines.size() - 1).output().add(line.substring(2));
      }
    }
    return lines;
  }

  private static List<String> words(String line) {
    return WORD.matcher(line).results().map(word -> word.group().replace("'", "")).toList();
  }

  /**
   * A request of {@code curl}.
   *
   * @param node its number, by the port
   */
  record Curl(
      String method, int node, String target, SortedMap<String, String> headers, String body) {

    static Curl of(List<String> words) {
      String method = "GET";
      String body = "";
      String[] url = {};
      SortedMap<String, String> headers = new TreeMap<>();
      for (int at = 1; at < words.size(); at++) {
        switch (words.get(at)) {
          case "-X" -> method = words.get(++at);
          case "-d" -> body = words.get(++at);
          case "-H" -> {
            String[] header = words.get(++at).split(": ", 2);
            headers.put(header[0], header[1]);
          }
          default -> url = words.get(at).split("(?=/)", 2);
        }
      }
      if (url.length != 2 || !url[0].matches("localhost:400\\d"))
        throw new AssertionError("not understood: " + words);
      int port = Integer.parseInt(url[0].substring("localhost:".length()));
      return new Curl(method, port - 4000, url[1], headers, body);
    }

    /** Sends it to the node on this port. */
    HttpAnswer send(int port) throws IOException {
      HttpConnection connection = Http.CONNECTIONS.take(Endpoint.local(port), PATIENCE);
      try {
        return connection.exchange(
            method, target, body.getBytes(StandardCharsets.UTF_8), PATIENCE, headers);
      } finally {
        Http.CONNECTIONS.giveBack(Endpoint.local(port), connection);
      }
    }
  }
}
