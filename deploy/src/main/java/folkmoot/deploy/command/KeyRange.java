package folkmoot.deploy.command;

import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.gateway.json.JsonParts;
import folkmoot.protocol.backup.ExportKind;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Holds the options that choose a range of keys. */
final class KeyRange {
  @Option(names = "--prefix", paramLabel = "TEXT", description = "Keys that begin with this text.")
  String prefix = "";

  @Option(names = "--from", paramLabel = "KEY", description = "Keys from this one on.")
  String from = "";

  @Option(names = "--to", paramLabel = "KEY", description = "Keys before this one.")
  String to = "";

  boolean isAll() {
    return (prefix + from + to).isEmpty();
  }

  boolean contains(String key) {
    return ExportKind.SNAPSHOT.compare(key, from) >= 0
        && (to.isEmpty() || ExportKind.SNAPSHOT.compare(key, to) < 0);
  }

  /** Returns the path of these keys, with a query. */
  String path(String keyspace) {
    return KeyspaceCommand.path(keyspace)
        + "/keys?prefix="
        + KeyPath.segmentOf(prefix)
        + (from.isEmpty() ? "" : "&from=" + KeyPath.segmentOf(from))
        + (to.isEmpty() ? "" : "&to=" + KeyPath.segmentOf(to));
  }

  /** Prints an item or an event: whole with --json, else these fields as far as it has them. */
  static void print(byte[] json, Terminal terminal, String... fields) {
    if (terminal.json()) {
      terminal.print(oneLine(json));
      return;
    }
    Map<String, byte[]> values = JsonParts.fields(json);
    terminal.print(
        Stream.of(fields)
            .filter(values::containsKey)
            .map(field ->
                Terminal.plain(
                    switch (field) {
                      case "value" -> oneLine(values.get(field));
                      case "siblings" -> "siblings: " + oneLine(values.get(field));
                      default -> JsonParts.string(values.get(field));
                    }))
            .collect(Collectors.joining("\t")));
  }

  /** In JSON, a line break can only be white space. */
  static String oneLine(byte[] json) {
    return new String(json, StandardCharsets.UTF_8).replaceAll("[\r\n]", " ");
  }
}
