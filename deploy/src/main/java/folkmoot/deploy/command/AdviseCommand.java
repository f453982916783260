package folkmoot.deploy.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterSnapshot;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.protocol.advice.Advisor;
import folkmoot.protocol.advice.DataType;
import folkmoot.protocol.advice.Needs;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "advise",
    description =
        "Recommends a strategy and levels for a kind of data. It needs no running cluster.")
final class AdviseCommand extends AskingCommand {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  @Parameters(
      paramLabel = "DATA",
      completionCandidates = DataTypes.class,
      description = "One of ${COMPLETION-CANDIDATES}.")
  String data;

  @Option(
      names = "--writes-during-partition",
      description = "Both sides of a network partition must accept writes.")
  boolean writesDuringPartition;

  @Option(names = "--untrusted-nodes", description = "A node may lie.")
  boolean untrustedNodes;

  /** Lists the kinds of data for the help. */
  static final class DataTypes implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return DataType.labels().iterator();
    }
  }

  AdviseCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    DataType type =
        DataType.named(data)
            .orElseThrow(() ->
                Failure.usage(
                    "no kind of data '"
                        + data
                        + "': there are "
                        + String.join(", ", DataType.labels())));
    boolean hasCluster =
        surroundings
            .home()
            .cluster()
            .filter(cluster -> !ClusterSnapshot.running(cluster).isEmpty())
            .isPresent();
    if (hasCluster || node != null || !isLocal()) {
      ObjectNode needs =
          object()
              .put("dataType", data)
              .put("writesDuringPartition", writesDuringPartition)
              .put("untrustedNodes", untrustedNodes);
      return tell(
          client().query("POST", "/v1/advise", needs.toString().getBytes(UTF_8), TIMEOUT),
          false,
          result -> say(result, terminal),
          terminal);
    }
    ObjectNode result = object();
    result.set(
        "advice",
        new ObjectMapper()
            .valueToTree(Advisor.advise(new Needs(type, writesDuringPartition, untrustedNodes))));
    say(result, terminal);
    terminal.result(result);
    return ExitCode.OK;
  }

  private static void say(JsonNode result, Terminal terminal) {
    JsonNode advice = result.path("advice");
    for (String field : List.of("strategy", "level", "w", "use", "reason", "cost", "source"))
      terminal.say(line(field, advice.path(field).asText()));
    sayMeasured("reads", result.path("measuredReads"), terminal);
    sayMeasured("writes", result.path("measuredWrites"), terminal);
    terminal.say("");
    advice.path("commands").forEach(command -> terminal.say(command.asText()));
  }

  private static void sayMeasured(String what, JsonNode latency, Terminal terminal) {
    if (!latency.isObject()) return;
    terminal.say(
        line(
            what,
            String.format(
                Locale.ROOT,
                "median %.1f ms, p99 %.1f ms on this cluster",
                latency.path("p50Ms").asDouble(),
                latency.path("p99Ms").asDouble())));
  }

  private static String line(String name, String text) {
    return String.format(Locale.ROOT, "%-9s %s", name, text);
  }
}
