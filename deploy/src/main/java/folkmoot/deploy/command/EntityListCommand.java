package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "list", description = "Lists the entities of a type with their states.")
final class EntityListCommand extends EntitySubcommand {
  @Parameters(index = "1", paramLabel = "TYPE", description = "The type of the entities.")
  String type;

  @Option(
      names = "--prefix",
      paramLabel = "TEXT",
      description = "Only those whose ids, or values in a sorted index, begin so.")
  String prefix;

  @Option(
      names = "--index",
      paramLabel = "NAME",
      description = "Reads this index: one --value, or a range if it is sorted.")
  String index;

  @Option(names = "--value", paramLabel = "TEXT", description = "The value of --index.")
  String value;

  @Option(
      names = "--from",
      paramLabel = "TEXT",
      description = "Only ids or values from this one on.")
  String from;

  @Option(names = "--to", paramLabel = "TEXT", description = "Only ids or values before this one.")
  String to;

  @Option(names = "--reverse", description = "Lists in descending order.")
  boolean reverse;

  @Option(
      names = "--cursor",
      paramLabel = "TEXT",
      description = "Goes on where an earlier list has ended.")
  String cursor = "";

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Lists at most so many: 1 to 10000 (100).")
  int limit = 100;

  EntityListCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    requireBetween("--limit", limit, 1, 10_000);
    String query = query();
    ObjectNode result = object().put("more", false);
    ArrayNode found = result.putArray("entities");
    for (String after = cursor; after != null && found.size() < limit; ) {
      String target =
          path("entities", type) + "?" + query + "&limit=" + Math.min(PAGE, limit - found.size());
      Reply reply =
          client().read(after.isEmpty() ? target : target + "&" + KeyPath.query("cursor", after));
      if (!reply.answer().ok()) return tell(reply, false, body -> {}, terminal);
      reply.answer().warnings().forEach(terminal::warn);
      JsonNode page = reply.answer().json();
      for (JsonNode entity : page.path("entities")) {
        found.add(entity);
        terminal.say(
            Terminal.plain(entity.path("id").asText())
                + "\t"
                + Terminal.plain(entity.path("state").toString()));
      }
      after = page.path("cursor").textValue();
      result.put("more", after != null).put("cursor", after);
    }
    if (result.path("more").asBoolean())
      terminal.complain(
          "there may be more: use --limit, or --cursor " + result.path("cursor").asText());
    terminal.result(result);
    return ExitCode.OK;
  }

  private String query() {
    if (value != null && index == null) throw Failure.usage("--value: only with --index");
    if (value != null && (prefix != null || from != null || to != null || reverse))
      throw Failure.usage("--value: not with --prefix, --from, --to or --reverse");
    List<String> query = new ArrayList<>();
    if (index != null) query.add(KeyPath.query("index", index));
    if (value != null) query.add(KeyPath.query("value", value));
    else query.add(KeyPath.query("prefix", prefix == null ? "" : prefix));
    if (from != null) query.add(KeyPath.query("from", from));
    if (to != null) query.add(KeyPath.query("to", to));
    if (reverse) query.add("reverse=true");
    return String.join("&", query);
  }
}
