package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "describe",
    description = "Shows what a keyspace promises, and who keeps and leads its partitions.",
    footer = {"", "Ends with 3 if there is none of this name."})
final class KsDescribeCommand extends KeyspaceCommand {
  @Parameters(paramLabel = "NAME", description = "Of the keyspace.")
  String name;

  KsDescribeCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    return tell(client().read(path(name)), false, found -> say(found, terminal), terminal);
  }

  private static void say(JsonNode keyspace, Terminal terminal) {
    terminal.say(summary(keyspace));
    terminal.say(keyspace.path("promises").asText());
    new SplitReport(keyspace).lines().forEach(terminal::say);
    Table table = new Table("GROUP", "LEADER", "TERM", "COMMIT", "KEYS", "MEMBERS");
    for (JsonNode group : keyspace.path("groups")) {
      List<String> members = new ArrayList<>();
      group.path("members").forEach(member -> members.add(member.asText()));
      table.row(
          group.path("id").asText(),
          group.path("leader").asText(""),
          group.path("term").asText(""),
          group.path("commitIndex").asText(""),
          group.path("totalKeys").asText(""),
          String.join(" ", members));
    }
    table.lines().forEach(terminal::say);
    keyspace.path("groups").forEach(group -> sayCopies(group, terminal));
  }

  /** How far the copies are, where each takes writes by itself. */
  private static void sayCopies(JsonNode group, Terminal terminal) {
    JsonNode copies = group.path("copies");
    if (copies.isMissingNode()) return;
    List<String> behind = new ArrayList<>();
    copies
        .path("behind")
        .properties()
        .forEach(member ->
            behind.add(
                member.getKey()
                    + (member.getValue().isNull()
                        ? " has not reported"
                        : " lacks " + member.getValue().asText())));
    terminal.say(
        String.format(
            Locale.ROOT,
            "%s: %s keys; writes that copies lack: %s; deletions kept: %s",
            group.path("id").asText(),
            copies.path("keys").asText(),
            String.join(", ", behind),
            copies.path("deletedKeys").asText()));
  }
}
