package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.client.Verdict;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "parked",
    description = "Lists, retries or deletes the messages, timers and activities that have failed.")
final class EntityParkedCommand extends EntityQueueCommand {
  private static final int MOST_AT_ONCE = 100_000;

  private record Item(String id, long atMillis) {}

  @Option(names = "--retry-all", description = "Tries each one again, oldest first.")
  boolean retriesAll;

  @Option(names = "--delete-all", description = "Deletes each one.")
  boolean deletesAll;

  @Option(names = "--type", paramLabel = "TYPE", description = "Only those of this type.")
  String type;

  @Option(names = "--error", paramLabel = "TEXT", description = "Only those whose error has it.")
  String error;

  @Spec CommandSpec spec;

  EntityParkedCommand(Dependencies dependencies) {
    super(dependencies, "parked");
  }

  @Override
  boolean isWanted(JsonNode item) {
    return (type == null || item.path("type").asText().equals(type))
        && (error == null || item.path("error").asText().contains(error));
  }

  @Override
  ExitCode run(Terminal terminal) {
    boolean handlesAll = retriesAll || deletesAll;
    if (retriesAll && deletesAll)
      throw Failure.usage("--retry-all, --delete-all: one or the other");
    if ((retry != null || delete != null) && (handlesAll || type != null || error != null))
      throw Failure.usage(
          "--retry, --delete: not with --retry-all, --delete-all, --type or --error");
    if (handlesAll && spec.commandLine().getParseResult().hasMatchedOption("--limit"))
      throw Failure.usage("--limit is only for a list: use --type or --error");
    if ("".equals(error)) throw Failure.usage("--error: the text is empty");
    return handlesAll ? handleAll(terminal) : super.run(terminal);
  }

  /** The route of parked commands takes no type, so the list of entities refuses a misspelt one. */
  @Override
  Optional<Reply> refusalOfEmptyList() {
    if (type == null || type.isEmpty()) return Optional.empty();
    return Optional.of(client().read(path("entities", type) + "?limit=1"))
        .filter(reply -> !reply.answer().ok());
  }

  /** The list is complete before the first retry, so what fails again is not retried again. */
  private ExitCode handleAll(Terminal terminal) {
    try (RetryingClient client =
        new RetryingClient(candidates(), 0, Duration.ofSeconds(10), "moot", perhapsApplied -> {})) {
      int partitions = partitions(client);
      List<Item> items = new ArrayList<>();
      Optional<Reply> refusal =
          collect(
              items,
              MOST_AT_ONCE,
              item -> new Item(item.path("id").asText(), item.path("at").asLong()),
              terminal);
      if (refusal.isPresent()) return tell(refusal.get(), false, body -> {}, terminal);
      items.sort(Comparator.comparingLong(Item::atMillis));
      ObjectNode counts = object().put(retriesAll ? "retried" : "deleted", 0);
      for (Item item : items) {
        // An id has the number of a partition, to which a split gives another meaning.
        if (partitions(client) != partitions)
          throw Failure.of(ExitCode.PRECONDITION, "the keyspace was split: repeat the command");
        String outcome = handle(client, item.id());
        counts.put(outcome, counts.path(outcome).asInt() + 1);
      }
      counts.properties().forEach(count -> terminal.say(count.getKey() + ": " + count.getValue()));
      if (items.size() > MOST_AT_ONCE) terminal.say("there may be more: repeat the command");
      terminal.result(counts.put("more", items.size() > MOST_AT_ONCE));
      return ExitCode.OK;
    }
  }

  private int partitions(RetryingClient client) {
    return requireOk(client.insist("GET", path(), new byte[0])).json().path("partitions").asInt();
  }

  private String handle(RetryingClient client, String id) {
    HttpAnswer answer =
        retriesAll
            ? client.insist("POST", path("parked", id, "retry"), new byte[0])
            : client.insist("DELETE", path("parked", id), new byte[0]);
    if (answer.code().equals("parked_not_found")) return "gone";
    if (!answer.ok())
      throw Failure.of(Verdict.of(answer, true), Terminal.plain(id + ": " + answer.error()));
    if (answer.json().has("dropped")) return "dropped";
    return retriesAll ? "retried" : "deleted";
  }

  @Override
  Table table(List<JsonNode> items) {
    return EntityTables.parked(items);
  }

  @Override
  String retried(JsonNode answer) {
    return answer.has("dropped")
        ? "it is dropped: its entity has cancelled or replaced this timer"
        : "it is in its queue again";
  }
}
