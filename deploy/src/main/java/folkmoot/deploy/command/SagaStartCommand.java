package folkmoot.deploy.command;

import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "start", description = "Starts a saga, and prints its id.")
final class SagaStartCommand extends SagaSubcommand {
  private static final Duration PATIENCE = Duration.ofSeconds(15);
  private static final int MAX_BYTES = 64 << 10;

  @Parameters(paramLabel = "FILE", description = "The saga as JSON; - for standard input.")
  String file;

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description = "The Idempotency-Key: the same key starts no second saga (a random one).")
  String key = UUID.randomUUID().toString();

  @Option(names = "--wait", paramLabel = "TIME", description = SagaShowCommand.WAIT)
  String wait;

  SagaStartCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    key = KeyOption.checked(key);
    long millis = wait == null ? 0 : FaultCommand.millis("--wait", wait);
    Reply reply = start(read());
    if (wait != null && reply.answer().ok())
      return await(reply.answer().json().path("id").asText(), millis, terminal);
    return tell(reply, true, saga -> terminal.say(saga.path("id").asText()), terminal);
  }

  private byte[] read() {
    try (InputStream in =
        file.equals("-") ? surroundings.in() : Files.newInputStream(Path.of(file))) {
      byte[] saga = in.readNBytes(MAX_BYTES + 1);
      if (saga.length > MAX_BYTES) throw Failure.usage("a saga has at most 64 KiB");
      return PutCommand.utf8(saga);
    } catch (IOException unreadable) {
      throw Failure.usage(Terminal.plain(file) + ": " + FileProblem.reason(unreadable));
    }
  }

  private Reply start(byte[] saga) {
    try (RetryingClient client =
        new RetryingClient(candidates(), 0, PATIENCE, "saga", perhapsApplied -> {})) {
      RetryingClient.Delivery delivery =
          client.deliver("POST", PATH, saga, Map.of("Idempotency-Key", key));
      if (delivery.settled()) return delivery.last().orElseThrow();
      throw Failure.of(
          delivery.code(),
          delivery.reason().orElseThrow() + ": repeat the command with --key " + key);
    }
  }
}
