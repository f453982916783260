package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.protocol.catalog.Keyspace;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "alter",
    description =
        "Changes the copies, the partitions or the default levels of a keyspace while it serves, and waits until the copies have moved.",
    footer = {"", "Ends with 3 if there is none of this name, and with 4 if its split fails."})
final class KsAlterCommand extends MovingCommand {
  @Parameters(paramLabel = "NAME", description = "Of the keyspace.")
  String name;

  @Option(names = "--replicas", paramLabel = "N", description = "Copies of each partition.")
  Integer replicas;

  @Option(
      names = "--partitions",
      paramLabel = "N",
      description =
          "Splits it: a multiple of the present number. The present number cancels a split.")
  Integer partitions;

  @Option(
      names = "--members",
      paramLabel = "NODES",
      split = ",",
      description = "Which nodes may keep it: n1,n2; empty for all.")
  List<String> members;

  @Option(names = "--w", paramLabel = "W", description = "Copies that a write awaits by default.")
  String concern;

  @Option(
      names = "--r",
      paramLabel = "R",
      description = "Of quorum and multi_master: copies that a read awaits by default.")
  String readLevel;

  KsAlterCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode change(Terminal terminal) {
    ObjectNode change = object();
    if (replicas != null) change.put("replicas", replicas);
    if (concern != null) change.put("w", concern);
    if (readLevel != null) change.put("r", readLevel);
    if (members != null)
      members.stream()
          .filter(member -> !member.isEmpty())
          .map(this::idOf)
          .forEach(change.putArray("members")::add);
    if (partitions != null && !change.isEmpty())
      throw Failure.usage("--partitions cannot change together with other settings: use it alone");
    if (partitions != null) change.put("partitions", partitions);
    if (change.isEmpty())
      throw Failure.usage("keyspace alter needs --replicas, --partitions, --members, --w or --r");
    String path = KeyspaceCommand.path(name);
    Reply reply = client().write("PATCH", path, change.toString().getBytes(StandardCharsets.UTF_8));
    if (!reply.answer().ok() || noWait)
      return tell(reply, true, accepted -> terminal.say(whatFollows(accepted)), terminal);
    if (partitions != null) awaitSplit(name, partitions, terminal);
    awaitMoves(List.of(), group -> Keyspace.nameOf(group).equals(name), terminal);
    return tell(
        awaitLevels(path),
        false,
        altered -> terminal.say("altered " + KeyspaceCommand.summary(altered)),
        terminal);
  }

  private String whatFollows(JsonNode accepted) {
    if (partitions == null) return "accepted; `moot node list` shows the moves";
    return new SplitReport(accepted).isRunning()
        ? "accepted; `moot keyspace describe " + name + "` shows the split"
        : "accepted; no split of " + name + " runs";
  }

  /** The new levels count a moment after the last move. */
  private Reply awaitLevels(String path) {
    // The node that took a split may have died since.
    ClusterClient client = partitions == null ? client() : anyNode();
    Reply described = client.read(path);
    for (int looks = 0; looks < 40 && described.answer().json().has("next"); looks++) {
      NodeProcess.rest(POLL);
      described = client.read(path);
    }
    return described;
  }
}
