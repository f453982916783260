package folkmoot.deploy.command;

import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends a write to one entity until a node takes it. It takes effect once. */
abstract class EntityWriteCommand extends EntitySubcommand {
  /** A command must not run after half of the ten minutes for which its receipt lives. */
  private static final int MOST_PATIENCE_SECONDS = 240;

  @Parameters(index = "1", paramLabel = "TYPE", description = "The type of the entity or the run.")
  String type;

  @Parameters(index = "2", paramLabel = "ID", description = "Its id.")
  String id;

  @Option(
      names = "--retry-for",
      paramLabel = "SECONDS",
      description = "How long to try while no node takes it (10); 0 is one attempt.")
  int patienceSeconds = 10;

  @Mixin KeyOption once = new KeyOption();

  EntityWriteCommand(Dependencies dependencies) {
    super(dependencies);
  }

  /** Returns the JSON of an argument, in which a dash stands for standard input. */
  final byte[] jsonOf(String argument) throws IOException {
    byte[] body =
        argument.equals("-")
            ? PutCommand.utf8(surroundings.in().readAllBytes())
            : argument.getBytes(StandardCharsets.UTF_8);
    PutCommand.requireJson(body);
    return body;
  }

  final Reply deliver(String method, String target, byte[] body, Map<String, String> headers) {
    requireBetween("--retry-for", patienceSeconds, 0, MOST_PATIENCE_SECONDS);
    try (RetryingClient client =
        new RetryingClient(
            candidates(), 0, Duration.ofSeconds(patienceSeconds), "moot", perhapsApplied -> {})) {
      RetryingClient.Delivery delivery =
          client.deliver(
              method, target, body, method.equals("GET") ? headers : once.addTo(headers));
      if (!delivery.settled() && method.equals("GET"))
        throw Failure.unavailable(Terminal.plain(delivery.reason().orElseThrow()));
      if (!delivery.settled()) throw WriteCommand.unanswered(delivery);
      return delivery.last().orElseThrow();
    }
  }
}
