package folkmoot.deploy.command;

import folkmoot.deploy.client.ClusterClient;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.gateway.json.JsonParts;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "scan",
    description = "Prints keys and their values in order, one a line.",
    footer = {"", "It reads page after page, so it may show changes that are made meanwhile."})
final class ScanCommand extends AskingCommand {
  private static final int PAGE_KEYS = 1000;

  @Option(names = "--keyspace", paramLabel = "NAME", description = "Where the keys are (default).")
  String keyspace = "default";

  @Mixin KeyRange range = new KeyRange();

  @Option(names = "--reverse", description = "The last key first.")
  boolean reverse;

  @Option(names = "--keys-only", description = "Leave the values out.")
  boolean keysOnly;

  @Option(names = "--limit", paramLabel = "N", description = "At most so many keys (all).")
  int limit = Integer.MAX_VALUE;

  @Option(
      names = "--consistency",
      paramLabel = "LEVEL",
      description = "The level, as for `moot get` (strong, or that of the keyspace).")
  String consistency;

  ScanCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    requireBetween("--limit", limit, 1, Integer.MAX_VALUE);
    String path =
        range.path(keyspace)
            + (reverse ? "&reverse=true" : "")
            + (keysOnly ? "&values=false" : "")
            + (consistency == null ? "" : "&" + KeyPath.query("consistency", consistency));
    ClusterClient client = client();
    int count = 0;
    String cursor = "";
    do {
      Reply reply =
          client.read(
              path
                  + "&limit="
                  + Math.min(PAGE_KEYS, limit - count)
                  + (cursor.isEmpty() ? "" : "&cursor=" + cursor));
      if (!reply.answer().ok()) return tell(reply, false, page -> {}, terminal);
      reply.answer().warnings().forEach(terminal::warn);
      Map<String, byte[]> page = JsonParts.fields(reply.answer().body());
      for (byte[] item : JsonParts.items(page.get("items"))) {
        KeyRange.print(item, terminal, "key", "value", "siblings");
        count++;
      }
      cursor = page.get("cursor")[0] == 'n' ? "" : JsonParts.string(page.get("cursor"));
    } while (!cursor.isEmpty() && count < limit && !surroundings.out().checkError());
    terminal.result(object().put("count", count).put("more", !cursor.isEmpty()));
    return ExitCode.OK;
  }
}
