package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.Verdict;
import folkmoot.deploy.cluster.NodeChanges.Stage;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "recover",
    description =
        "Restarts each group that has lost its majority for good from its best surviving copy.",
    footer = {
      "",
      "Acknowledged writes that only the lost disks had are gone. Never start those disks again."
    })
final class RecoverCommand extends MovingCommand {
  private static final String PATH = "/v1/cluster/recovery";
  private static final Duration ANSWER = Duration.ofSeconds(7);
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @Option(
      names = "--lost",
      split = ",",
      paramLabel = "NODE",
      description =
          "The nodes that will never come back. Nodes on an empty disk need not be named.")
  List<String> names = new ArrayList<>();

  @Option(names = "--preview", description = "Show the surviving copies, and change nothing.")
  boolean preview;

  @Option(names = "--keep-positions", description = "Give new events the positions of lost ones.")
  boolean keepsPositions;

  RecoverCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode change(Terminal terminal) {
    List<String> lost = names.stream().map(this::idOf).distinct().toList();
    // The answer to a repeated request lacks the groups that an earlier one has recovered.
    Reply planned = request(lost, true, terminal);
    if (!planned.answer().ok()) return tell(planned, false, body -> {}, terminal);
    Reply reply =
        preview ? planned : local().attempt(lost, Stage.LOST, () -> request(lost, false, terminal));
    if (!reply.answer().ok()) return tell(reply, true, body -> {}, terminal);
    Map<String, JsonNode> groups = new LinkedHashMap<>();
    // Each answer has all copies that are still damaged.
    for (JsonNode group : planned.answer().json().path("groups"))
      if (!isDamaged(group)) groups.put(group.path("group").asText(), group);
    for (JsonNode group : reply.answer().json().path("groups"))
      groups.put(group.path("group").asText(), group);
    show(groups.values(), terminal);
    if (preview) terminal.say("this is a preview: nothing was changed");
    else awaitCopies(lost, groups, terminal);
    return tell(
        reply,
        !preview,
        body -> ((ObjectNode) body).putArray("groups").addAll(groups.values()),
        terminal);
  }

  /** The move of a damaged group does not end, although it may have a majority by the catalog. */
  private void awaitCopies(List<String> lost, Map<String, JsonNode> groups, Terminal terminal) {
    List<String> damaged =
        groups.keySet().stream().filter(id -> isDamaged(groups.get(id))).toList();
    List<String> leaving = damaged.isEmpty() ? lost : List.of();
    if (awaitMoves(leaving, group -> !damaged.contains(group), terminal).isEmpty()) return;
    if (!damaged.isEmpty())
      throw Failure.of(
          ExitCode.PRECONDITION,
          "damage keeps these groups from going on: " + String.join(", ", damaged));
    terminal.say("all groups have their copies");
  }

  private static boolean isDamaged(JsonNode group) {
    return group.has("damagedCopy");
  }

  /** Repeats the request while the groups elect leaders. An unknown outcome stays unknown. */
  private Reply request(List<String> lost, boolean isPreview, Terminal terminal) {
    ObjectNode order = object().put("preview", isPreview);
    if (keepsPositions) order.put("keepPositions", true);
    lost.forEach(order.putArray("lost")::add);
    byte[] body = order.toString().getBytes(StandardCharsets.UTF_8);
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    boolean mayBeApplied = false;
    try {
      for (; ; NodeProcess.rest(POLL)) {
        Reply reply =
            isPreview
                ? client().query("POST", PATH, body, ANSWER)
                : client().write("POST", PATH, body, ANSWER);
        HttpAnswer answer = reply.answer();
        if (answer.status() < 503 || System.nanoTime() - deadline > 0) {
          if (mayBeApplied && !answer.ok()) throw Failure.unavailable(answer.error());
          return reply;
        }
        mayBeApplied |= !isPreview && Verdict.of(answer, true) == ExitCode.UNKNOWN_OUTCOME;
        terminal.progress(answer.error(), "");
      }
    } catch (Failure failure) {
      if (!mayBeApplied) throw failure;
      throw Failure.of(ExitCode.UNKNOWN_OUTCOME, failure.getMessage())
          .because(List.of("the recovery may have begun: repeat the command"));
    }
  }

  private static void show(Collection<JsonNode> groups, Terminal terminal) {
    if (groups.isEmpty()) {
      terminal.say("no group needs a recovery");
      return;
    }
    Table table = new Table("GROUP", "SURVIVOR", "LAST INDEX");
    for (JsonNode group : groups) {
      String id = group.path("group").asText();
      if (group.hasNonNull("survivor"))
        table.row(id, group.path("survivor").asText(), group.path("lastIndex").asText());
      else if (isDamaged(group))
        table.row(id, "none: damaged on " + group.path("damagedCopy").asText(), "");
      else table.row(id, "none: drop its keyspace", "");
    }
    table.lines().forEach(terminal::say);
    for (JsonNode group : groups)
      if (group.has("advice")) terminal.complain(group.path("advice").asText());
  }
}
