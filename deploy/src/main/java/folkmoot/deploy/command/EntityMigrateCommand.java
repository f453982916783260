package folkmoot.deploy.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.client.Verdict;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.gateway.json.JsonParts;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "migrate",
    description = "Rewrites all older states of a type in its newest version.",
    footer = {
      "",
      "Exit code 4: there is a pin, or a node with older code. 7: some states are left."
    })
final class EntityMigrateCommand extends EntitySubcommand {
  private static final int LANES = 8;
  private static final int ATTEMPTS = 10;
  private static final int MOST_NAMED = 20;
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @Parameters(index = "1", paramLabel = "TYPE", description = "The type of the entities.")
  String type;

  private final AtomicLong migrated = new AtomicLong();
  private final AtomicLong left = new AtomicLong();

  EntityMigrateCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    int version = targetVersion();
    ExecutorService lanes = Executors.newFixedThreadPool(LANES);
    try (RetryingClient client = newClient()) {
      for (String cursor = ""; cursor != null; ) {
        String query = cursor.isEmpty() ? "" : "?" + KeyPath.query("cursor", cursor);
        HttpAnswer page =
            requireOk(client.insist("GET", path("entities", type) + query, new byte[0]));
        Queue<byte[]> entities =
            new ConcurrentLinkedQueue<>(
                JsonParts.items(JsonParts.fields(page.body()).get("entities")));
        CompletableFuture.allOf(
                Stream.generate(() ->
                        CompletableFuture.runAsync(
                            () -> migrateAll(entities, version, terminal), lanes))
                    .limit(LANES)
                    .toArray(CompletableFuture<?>[]::new))
            .join();
        if (targetVersion() != version)
          throw Failure.of(ExitCode.PRECONDITION, "the code has changed: repeat the command");
        terminal.progress("migrating", migrated + " states");
        cursor = page.json().path("cursor").textValue();
      }
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof Failure cause ? cause : failed;
    } finally {
      lanes.shutdown();
    }
    terminal.say("states migrated to version " + version + ": " + migrated + "; left: " + left);
    terminal.result(
        object().put("version", version).put("migrated", migrated.get()).put("left", left.get()));
    return left.get() == 0 ? ExitCode.OK : ExitCode.VIOLATION;
  }

  private int targetVersion() {
    DeployedType deployed =
        DeployedType.in(requireOk(client().read(path("entity-types")).answer()).json(), type);
    Optional<String> obstacle = deployed.obstacleToMigration();
    if (obstacle.isPresent())
      throw Failure.of(ExitCode.PRECONDITION, "cannot migrate " + type + ": " + obstacle.get());
    if (deployed.newestVersion() == 0)
      throw Failure.of(ExitCode.NOT_FOUND, "no node has the type " + Terminal.plain(type));
    return deployed.newestVersion();
  }

  private RetryingClient newClient() {
    return new RetryingClient(candidates(), 0, PATIENCE, "migrate", perhapsApplied -> {});
  }

  private void migrateAll(Queue<byte[]> entities, int version, Terminal terminal) {
    try (RetryingClient client = newClient()) {
      for (byte[] entity = entities.poll(); entity != null; entity = entities.poll()) {
        Map<String, byte[]> fields = JsonParts.fields(entity);
        String id = JsonParts.string(fields.get("id"));
        Optional<String> error = migrate(client, path("entities", type, id), fields, version);
        if (error.isPresent() && left.incrementAndGet() <= MOST_NAMED)
          terminal.complain(Terminal.plain(id + ": " + error.get()));
      }
    }
  }

  /** Returns why a state is left. It is never parsed, so its numbers keep their digits. */
  private Optional<String> migrate(
      RetryingClient client, String target, Map<String, byte[]> listed, int version) {
    Map<String, byte[]> entity = listed;
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int stored = Integer.parseInt(new String(entity.get("stateVersion"), UTF_8));
      if (stored >= version) return Optional.empty();
      var condition = Map.of("If-Match", '"' + new String(entity.get("version"), UTF_8) + '"');
      HttpAnswer answer =
          client.insist("PUT", target + "?stateVersion=" + stored, entity.get("state"), condition);
      if (Verdict.of(answer, true) == ExitCode.USAGE) return Optional.of(answer.error());
      if (answer.status() != 412 && !answer.code().equals("entity_erased")) {
        requireOk(answer);
        migrated.incrementAndGet();
        return Optional.empty();
      }
      // A command that only sets a timer changes the version, and leaves the older state.
      HttpAnswer read = client.insist("GET", target, new byte[0]);
      if (read.code().equals("entity_not_found")) return Optional.empty();
      entity = JsonParts.fields(requireOk(read).body());
    }
    return Optional.of("it has changed during each of " + ATTEMPTS + " attempts");
  }
}
