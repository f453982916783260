package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "list", description = "Lists the entities of a type with their states.")
final class EntityListCommand extends EntitySubcommand {
  private static final int PAGE = 1000;

  @Parameters(index = "1", paramLabel = "TYPE", description = "The type of the entities.")
  String type;

  @Option(names = "--prefix", paramLabel = "TEXT", description = "Only those whose ids begin so.")
  String prefix;

  @Option(
      names = "--index",
      paramLabel = "NAME",
      description = "Only those that have --value in this index.")
  String index;

  @Option(names = "--value", paramLabel = "TEXT", description = "The value of --index.")
  String value;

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
    if ((index == null) != (value == null))
      throw Failure.usage("--index, --value: both or neither");
    if (index != null && prefix != null) throw Failure.usage("--index, --prefix: one or the other");
    String query =
        index == null
            ? KeyPath.query("prefix", prefix == null ? "" : prefix)
            : KeyPath.query("index", index) + "&" + KeyPath.query("value", value);
    ObjectNode result = object().put("more", false);
    ArrayNode found = result.putArray("entities");
    for (String after = ""; after != null && found.size() < limit; ) {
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
      result.put("more", after != null);
    }
    if (result.path("more").asBoolean()) terminal.complain("there may be more: use --limit");
    terminal.result(result);
    return ExitCode.OK;
  }
}
