package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.gateway.json.JsonParts;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "consumers",
    description = "Lists, moves or deletes the consumers of the events of a type.")
final class EntityConsumersCommand extends EntitySubcommand {
  @Parameters(index = "1", paramLabel = "TYPE", description = "The type of the entities.")
  String type;

  @Option(names = "--delete", paramLabel = "NAME", description = "Deletes this one.")
  String delete;

  @Option(
      names = "--skip",
      paramLabel = "NAME",
      description = "Moves this one past the event that --event names, and prints that event.")
  String skip;

  @Option(
      names = "--partition",
      paramLabel = "N",
      description = "The only partition in which to look for that event.")
  Integer partition;

  @Option(
      names = "--event",
      paramLabel = "ID",
      description =
          "The id of the event to skip, from the log of the consumer. It must be the next one.")
  String eventId;

  @Option(
      names = "--reset",
      paramLabel = "NAME",
      description = "Moves this one to the place that --to names.")
  String reset;

  @Option(names = "--to", paramLabel = "PLACE", description = "oldest or now.")
  String to;

  EntityConsumersCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    if (Stream.of(delete, skip, reset).filter(Objects::nonNull).count() > 1)
      throw Failure.usage("--delete, --skip, --reset: only one of them");
    if ((reset == null) != (to == null)) throw Failure.usage("--reset, --to: both or neither");
    if ((partition != null || eventId != null) && skip == null)
      throw Failure.usage("--partition, --event: only with --skip");
    if (skip != null && eventId == null)
      throw Failure.usage(
          "--skip needs --event with the id from the log of the consumer, so that a repetition skips no other event");
    if (skip != null) return skip(terminal);
    if (reset != null) return reset(terminal);
    if (delete != null) return write("DELETE", path("feeds", type, delete), "deleted", terminal);
    return tell(
        client().read(path("feeds", type)),
        false,
        body -> EntityTables.consumers(body.path("consumers")).lines().forEach(terminal::say),
        terminal);
  }

  private ExitCode reset(Terminal terminal) {
    if (!to.equals("oldest") && !to.equals("now"))
      throw Failure.usage("--to: oldest or now, not " + Terminal.plain(to));
    String done =
        to.equals("now")
            ? "it gets only the events from now on"
            : "it gets all stored events again";
    return write("PUT", path("feeds", type, reset) + "?reset=" + to, done, terminal);
  }

  private ExitCode skip(Terminal terminal) {
    EventSkip feed = new EventSkip(client(), path("feeds", type, skip));
    List<Integer> behind =
        partition == null ? feed.partitionsBehind(this::isMeant) : List.of(partition);
    Reply page =
        behind.stream()
            .findFirst()
            .flatMap(feed::next)
            .filter(this::isMeant)
            .orElseThrow(() ->
                Failure.of(
                    ExitCode.NOT_FOUND,
                    "that is not the next event of the consumer, so nothing is skipped"));
    byte[] event = JsonParts.items(JsonParts.fields(page.answer().body()).get("events")).get(0);
    // It comes first, since the outcome of the write may stay unknown.
    terminal.say(Terminal.plain(KeyRange.oneLine(event)));
    return tell(
        feed.pass(page),
        true,
        body -> {
          ((ObjectNode) body).putRawValue("skipped", new RawValue(KeyRange.oneLine(event)));
          terminal.say("skipped in partition " + behind.get(0));
        },
        terminal);
  }

  private boolean isMeant(Reply page) {
    return eventId.equals(page.answer().json().at("/events/0/id").asText());
  }
}
