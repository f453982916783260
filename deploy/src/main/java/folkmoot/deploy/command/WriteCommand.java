package folkmoot.deploy.command;

import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.client.RetryingClient.Delivery;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that changes one key, once, however often that has to be sent. */
abstract class WriteCommand extends KeyCommand {
  @Option(
      names = "--retry-for",
      paramLabel = "SECONDS",
      description = "How long to try while no node takes it (10); 0 is one attempt.")
  int patienceSeconds = 10;

  @Option(
      names = "--context",
      paramLabel = "TOKEN",
      description =
          "Of a quorum keyspace: the X-Causal-Context of a read, whose siblings are replaced.")
  String context;

  @Mixin KeyOption once = new KeyOption();

  WriteCommand(Dependencies dependencies) {
    super(dependencies);
  }

  /**
   * Sends it until it is acknowledged or refused for good.
   *
   * @param sentence what a person wants to see if all went well
   */
  final ExitCode write(
      String method,
      String path,
      byte[] body,
      Function<HttpAnswer, String> sentence,
      Terminal terminal) {
    Delivery delivery = deliver(method, path, body);
    Reply last = delivery.last().orElseThrow();
    return tell(last, delivery.code(), sentence.apply(last.answer()), terminal);
  }

  /** Returns a delivery with an answer. */
  final Delivery deliver(String method, String path, byte[] body) {
    requireBetween("--retry-for", patienceSeconds, 0, 86_400);
    if (context != null && !context.matches("[A-Za-z0-9_-]*"))
      throw Failure.usage("--context must be the X-Causal-Context of a read, or empty");
    Duration patience = Duration.ofSeconds(patienceSeconds);
    try (RetryingClient courier =
        new RetryingClient(nodes(), 0, patience, "moot", perhapsApplied -> {})) {
      Delivery delivery = courier.deliver(method, path, body, headers());
      if (delivery.last().isEmpty()) throw unanswered(delivery);
      return delivery;
    }
  }

  private Map<String, String> headers() {
    return once.addTo(context == null ? Map.of() : Map.of("X-Causal-Context", context));
  }

  static Failure unanswered(Delivery delivery) {
    String outcome =
        delivery.code() == ExitCode.UNKNOWN_OUTCOME
            ? ": it may be applied, or not"
            : ": nothing was applied";
    return Failure.of(delivery.code(), delivery.reason().orElseThrow() + outcome);
  }
}
