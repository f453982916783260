package folkmoot.deploy.command;

import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "ask",
    description = "Gives a command to an entity, and shows its reply.",
    footer = {
      "",
      "It is sent again while no node takes it, and takes effect once. Exit code 4: the entity has rejected it."
    })
final class EntityAskCommand extends EntitySubcommand {
  /** A command must not run after half of the ten minutes for which its receipt lives. */
  private static final int MOST_PATIENCE_SECONDS = 240;

  @Parameters(index = "1", paramLabel = "TYPE", description = "The type of the entity.")
  String type;

  @Parameters(index = "2", paramLabel = "ID", description = "Its id.")
  String id;

  @Parameters(
      index = "3",
      paramLabel = "COMMAND",
      description = "The name of the command's record.")
  String command;

  @Parameters(
      index = "4",
      arity = "0..1",
      paramLabel = "JSON",
      description = "Its fields ({}); - for standard input.")
  String fields = "{}";

  @Option(
      names = "--retry-for",
      paramLabel = "SECONDS",
      description = "How long to try while no node takes it (10); 0 is one attempt.")
  int patienceSeconds = 10;

  EntityAskCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) throws IOException {
    requireBetween("--retry-for", patienceSeconds, 0, MOST_PATIENCE_SECONDS);
    byte[] body =
        fields.equals("-")
            ? PutCommand.utf8(surroundings.in().readAllBytes())
            : fields.getBytes(StandardCharsets.UTF_8);
    PutCommand.requireJson(body);
    try (RetryingClient client =
        new RetryingClient(
            candidates(), 0, Duration.ofSeconds(patienceSeconds), "moot", perhapsApplied -> {})) {
      RetryingClient.Delivery delivery =
          client.deliver("POST", path("entities", type, id, command), body);
      if (!delivery.settled()) throw WriteCommand.unanswered(delivery);
      return tellField(delivery.last().orElseThrow(), true, "reply", terminal);
    }
  }
}
