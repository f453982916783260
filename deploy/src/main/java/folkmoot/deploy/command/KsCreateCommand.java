package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "create",
    description = "Creates a keyspace, and returns when it serves.",
    footer = {"", "Ends with 4 if there is one of this name."})
final class KsCreateCommand extends KeyspaceCommand {
  private static final int FEW_PARTITIONS = 8;

  /** By default nodes allow no longer one. The partitions go on starting after it. */
  private static final Duration LONG_DEADLINE = Duration.ofSeconds(30);

  @Parameters(paramLabel = "NAME", description = "Lower-case letters, digits, \"_\" and \"-\".")
  String name;

  @Option(
      names = "--strategy",
      paramLabel = "STRATEGY",
      description =
          "raft, primary_replica, single, crdt, pbft, quorum, multi_master, or that of a plug-in (raft).")
  String strategy;

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description =
          "Copies of each partition (3, or 1 on each of fewer nodes; of crdt one on every node).")
  Integer replicas;

  @Option(
      names = "--partitions",
      paramLabel = "N",
      description = "Raft groups among which the keys are spread, up to 256 (1).")
  Integer partitions;

  @Option(
      names = "--partition-by",
      paramLabel = "PART",
      description =
          "What chooses the partition of a key: key, or tag for the text in its first {braces} (key).")
  String partitionBy;

  @Option(
      names = "--content",
      paramLabel = "WHAT",
      description = "What it holds: keys, streams of events, or entities (keys).")
  String content;

  @Option(
      names = "--members",
      paramLabel = "NODES",
      split = ",",
      description = "Which nodes may keep it: n1,n2 (all).")
  List<String> members;

  @Option(
      names = "--w",
      paramLabel = "W",
      description =
          "Copies that a write awaits that does not say: 1, 2, ..., majority, local_majority, all"
              + " (1 of a primary_replica, else as WRITE_QUORUM says).")
  String concern;

  @Option(
      names = "--r",
      paramLabel = "R",
      description =
          "Of quorum and multi_master: copies that a read awaits that does not say, such as one,"
              + " quorum, all.")
  String readLevel;

  @Option(
      names = "--conflicts",
      paramLabel = "POLICY",
      description =
          "Of the same: siblings keeps all writes that did not know of each other, lww the latest, merge the latest of each field.")
  String conflicts;

  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      description = "A setting of the strategy of a plug-in; may be repeated.")
  Map<String, String> options = new TreeMap<>();

  KsCreateCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    ObjectNode order = object().put("name", name);
    if (strategy != null) order.put("strategy", strategy);
    if (replicas != null) order.put("replicas", replicas);
    if (partitions != null) order.put("partitions", partitions);
    if (content != null) order.put("content", content);
    if (partitionBy != null) order.put("partitionBy", partitionBy);
    if (concern != null) order.put("w", concern);
    if (readLevel != null) order.put("r", readLevel);
    if (conflicts != null) order.put("conflicts", conflicts);
    if (members != null) {

      ArrayNode ids = order.putArray("members");
      members.forEach(member -> ids.add(isLocal() ? cluster().node(member).id() : member));
    }
    options.forEach((option, value) -> {
      if (order.has(option)) throw Failure.usage("--set " + option + ": it is given twice");
      order.put(option, value);
    });
    byte[] body = order.toString().getBytes(StandardCharsets.UTF_8);
    return tell(create(body), true, made -> terminal.say("created " + summary(made)), terminal);
  }

  /** Partitions start a few at a time, so many of them need more than the default deadline. */
  private Reply create(byte[] body) {
    if (partitions != null && partitions > FEW_PARTITIONS) {
      String path = PATH + "?timeout=" + LONG_DEADLINE.toMillis();
      Reply reply = client().write("POST", path, body, LONG_DEADLINE.plusSeconds(3));
      // The nodes may allow only shorter deadlines.
      if (!reply.answer().json().path("code").asText().equals("invalid_timeout")) return reply;
    }
    return client().write("POST", PATH, body);
  }
}
