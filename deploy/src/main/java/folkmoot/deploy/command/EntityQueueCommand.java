package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** Lists, retries or deletes the items of a queue: calls, or parked commands. */
abstract class EntityQueueCommand extends EntitySubcommand {
  @Option(names = "--retry", paramLabel = "ID", description = "Tries this one again.")
  String retry;

  @Option(names = "--delete", paramLabel = "ID", description = "Deletes this one.")
  String delete;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Lists at most so many: 1 to 10000 (100).")
  int limit = 100;

  /** Is the name of its route, and of the field with its items. */
  private final String queue;

  EntityQueueCommand(Dependencies dependencies, String queue) {
    super(dependencies);
    this.queue = queue;
  }

  /** Returns the parameters that narrow the list. */
  List<String> filters() {
    return List.of();
  }

  /** Narrows the list where its route cannot. */
  boolean isWanted(JsonNode item) {
    return true;
  }

  /** Returns the refusal of what narrows the list, if nothing was found. */
  Optional<Reply> refusalOfEmptyList() {
    return Optional.empty();
  }

  abstract Table table(List<JsonNode> items);

  /** Says what the answer to a retry means. */
  abstract String retried(JsonNode answer);

  @Override
  ExitCode run(Terminal terminal) {
    requireBetween("--limit", limit, 1, 10_000);
    if (retry != null && delete != null) throw Failure.usage("--retry, --delete: one or the other");
    if (retry != null)
      return tell(
          client().write("POST", path(queue, retry, "retry"), new byte[0]),
          true,
          body -> terminal.say(retried(body)),
          terminal);
    if (delete != null) return write("DELETE", path(queue, delete), "deleted", terminal);
    return list(terminal);
  }

  /** Collects items until it has more than so many. Returns the refusal of a page, if any. */
  final <T> Optional<Reply> collect(
      List<T> found, int most, Function<JsonNode, T> kept, Terminal terminal) {
    for (String after = ""; after != null && found.size() <= most; ) {
      List<String> query = new ArrayList<>(filters());
      if (!after.isEmpty()) query.add(KeyPath.query("cursor", after));
      Reply reply =
          client().read(path(queue) + (query.isEmpty() ? "" : "?" + String.join("&", query)));
      if (!reply.answer().ok()) return Optional.of(reply);
      reply.answer().warnings().forEach(terminal::warn);
      JsonNode page = reply.answer().json();
      for (JsonNode item : page.path(queue)) if (isWanted(item)) found.add(kept.apply(item));
      after = page.path("cursor").textValue();
    }
    return found.isEmpty() ? refusalOfEmptyList() : Optional.empty();
  }

  private ExitCode list(Terminal terminal) {
    List<JsonNode> found = new ArrayList<>();
    Optional<Reply> refusal = collect(found, limit, item -> item, terminal);
    if (refusal.isPresent()) return tell(refusal.get(), false, body -> {}, terminal);
    List<JsonNode> shown = found.subList(0, Math.min(limit, found.size()));
    table(shown).lines().forEach(terminal::say);
    if (found.size() > limit) terminal.say("there are more: use --limit");
    ObjectNode result = object().put("more", found.size() > limit);
    result.putArray(queue).addAll(shown);
    terminal.result(result);
    return ExitCode.OK;
  }
}
