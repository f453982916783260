package folkmoot.deploy.command;

import folkmoot.client.transport.AttemptResult;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.HttpConnection;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.protocol.backup.ExportKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "watch",
    description = "Prints the changes of keys as they happen, one a line, until Ctrl-C.",
    footer = {
      "",
      "It goes on at another node if one fails, and ends with 5 after a minute without any node."
    })
final class WatchCommand extends AskingCommand {
  /** A node sends each watch an event every 10 s. */
  private static final Duration SILENCE = Duration.ofSeconds(30);

  /** A node begins or refuses a watch within 5 s. */
  private static final Duration BEGIN = Duration.ofSeconds(7);

  private static final Duration CONNECT = Duration.ofSeconds(2);
  private static final Duration PAUSE = Duration.ofMillis(200);

  @Option(names = "--keyspace", paramLabel = "NAME", description = "Where the keys are (default).")
  String keyspace = "default";

  @Mixin KeyRange range = new KeyRange();

  @Option(
      names = "--after",
      paramLabel = "ID",
      description = "Begin after the event with this id, or after the index of a scan (now).")
  String after = "";

  @Option(names = "--keys-only", description = "Leave the values out.")
  boolean keysOnly;

  @Option(names = "--limit", paramLabel = "N", description = "End after so many changes (never).")
  long limit = Long.MAX_VALUE;

  private final Map<String, String> event = new HashMap<>();
  private long count;
  private long heardNanos = System.nanoTime();

  WatchCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    if (limit < 1) throw Failure.usage("--limit " + limit + ": at least 1");
    if (!range.to.isEmpty() && ExportKind.SNAPSHOT.compare(range.from, range.to) > 0)
      throw Failure.usage("--from must not come after --to");
    List<ClusterNode> nodes = candidates();
    for (int attempt = 0; goesOn(); attempt++) {
      ClusterNode node = nodes.get(attempt % nodes.size());
      String problem;
      Duration asked = Duration.ZERO;
      try (HttpConnection connection = HttpConnection.open(node.endpoint(), CONNECT)) {
        event.clear();
        Optional<HttpAnswer> refusal =
            connection.follow(path(), BEGIN, SILENCE, line -> onLine(line, terminal));
        if (refusal.isPresent() && !AttemptResult.isTemporary(refusal.get().status()))
          return tell(new Reply(node, refusal.get()), false, body -> {}, terminal);
        problem = refusal.map(HttpAnswer::error).orElse("the stream has ended");
        asked = refusal.map(answer -> answer.retryAfter(nodes.size())).orElse(asked);
      } catch (IOException failed) {
        problem = String.valueOf(failed.getMessage());
      }
      Duration left = SILENCE.multipliedBy(2).minusNanos(System.nanoTime() - heardNanos);
      if (attempt >= nodes.size() - 1 && asked.compareTo(left) > 0)
        throw Failure.unavailable(
            "no node serves the watch; " + node.id() + ": " + Terminal.plain(problem));
      if (goesOn()) NodeProcess.rest(asked.compareTo(left) > 0 ? PAUSE : PAUSE.plus(asked));
    }
    terminal.result(object().put("count", count).put("id", after));
    return ExitCode.OK;
  }

  private boolean goesOn() {
    return count < limit && !surroundings.out().checkError();
  }

  private String path() {
    return KeyspaceCommand.path(keyspace)
        + "/watch?prefix="
        + KeyPath.segmentOf(range.prefix)
        + (after.isEmpty() ? "" : "&from=" + KeyPath.segmentOf(after));
  }

  private boolean onLine(String line, Terminal terminal) {
    String[] parts = line.split(":", 2);
    if (parts.length == 2) event.put(parts[0], parts[1].strip());
    if (line.isBlank() && event.containsKey("data")) {
      heardNanos = System.nanoTime();
      after = event.getOrDefault("id", after);
      print(
          event.get("event"),
          JsonParts.fields(event.get("data").getBytes(StandardCharsets.UTF_8)),
          terminal);
      event.clear();
    }
    return goesOn();
  }

  private void print(String type, Map<String, byte[]> data, Terminal terminal) {
    if (!data.containsKey("key") || !range.contains(JsonParts.string(data.get("key")))) return;
    JsonWriter change = new JsonWriter(200).field("event", type).field("id", after);
    data.forEach((field, value) -> {
      if (!keysOnly || !field.equals("value")) change.raw(field, value);
    });
    KeyRange.print(change.toBytes(), terminal, "event", "key", "value");
    count++;
  }
}
