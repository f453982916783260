package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.protocol.monitor.Runbook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "runbook",
    description =
        "Checks the running cluster step by step, and proposes remedies. It changes nothing.",
    footer = {"", "Ends with 7 if a step finds a problem, else with 5 if a step lacks data."})
final class RunbookCommand extends AskingCommand {
  /** A runbook takes at most 10 s. */
  private static final Duration TIMEOUT = Duration.ofSeconds(12);

  @Parameters(
      paramLabel = "NAME",
      arity = "0..1",
      description = "The runbook. Without a name, all are listed.")
  String name;

  @Option(
      names = "--keyspace",
      paramLabel = "NAME",
      description = "Compare the copies of this keyspace only.")
  String keyspace;

  @Option(names = "--deep", description = "Compare all keys, not the first 100 of each partition.")
  boolean deep;

  RunbookCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    if (name == null) return list(terminal);
    Runbook runbook =
        Runbook.named(name)
            .orElseThrow(() ->
                Failure.usage(
                    "no runbook '" + name + "': there are " + String.join(", ", Runbook.labels())));
    List<String> query = new ArrayList<>();
    if (deep) query.add("deep=true");
    if (keyspace != null) query.add("keyspace=" + KeyPath.segmentOf(keyspace));
    if (!query.isEmpty() && !runbook.comparesCopies())
      throw Failure.usage("--deep and --keyspace are for consistency and split-brain");
    ClusterClient.Reply reply =
        client()
            .query(
                "GET",
                "/v1/runbooks/" + name + (query.isEmpty() ? "" : "?" + String.join("&", query)),
                new byte[0],
                TIMEOUT);
    ExitCode code = tell(reply, false, result -> say(result, terminal), terminal);
    return switch (reply.answer().json().path("state").asText()) {
      case "found" -> ExitCode.VIOLATION;
      case "unknown" -> ExitCode.UNAVAILABLE;
      default -> code;
    };
  }

  private static ExitCode list(Terminal terminal) {
    Table table = new Table("RUNBOOK", "PURPOSE");
    ObjectNode result = object();
    ArrayNode all = result.putArray("runbooks");
    for (Runbook each : Runbook.values()) {
      table.row(each.label(), each.purpose());
      all.addObject().put("name", each.label()).put("purpose", each.purpose());
    }
    table.lines().forEach(terminal::say);
    terminal.result(result);
    return ExitCode.OK;
  }

  private static void say(JsonNode result, Terminal terminal) {
    terminal.say(
        result.path("runbook").asText() + ", seen from " + result.path("observer").asText());
    for (JsonNode step : result.path("steps")) {
      terminal.say(
          line(step.path("state").asText(), step.path("step").asText(), step.path("text")));
      JsonNode remedy = step.path("remedy");
      if (remedy.hasNonNull("text")) terminal.say(line("", "  remedy:", remedy.path("text")));
      if (remedy.hasNonNull("command"))
        terminal.say(line("", "  command:", remedy.path("command")));
    }
  }

  /** A text may name a key, whose control characters must not reach the terminal. */
  private static String line(String state, String step, JsonNode text) {
    return String.format(Locale.ROOT, "%-8s %-12s %s", state, step, Terminal.plain(text.asText()));
  }
}
