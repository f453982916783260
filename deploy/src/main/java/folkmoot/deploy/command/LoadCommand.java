package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient;
import folkmoot.deploy.client.ClusterSnapshot;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.Verdict;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.load.Destination;
import folkmoot.deploy.load.FileLoad;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.Partitioning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "load",
    description = "Puts every line {\"key\":\"…\",\"value\":…} of a file.",
    footer = {
      "",
      "Lines of one key keep their order. A load that was interrupted goes on, when called again, "
          + "after the last line up to which all were acknowledged; if the lines before that have "
          + "changed, the data was wiped or the keyspace was dropped, it begins anew."
    })
final class LoadCommand extends MootCommand {
  @Parameters(paramLabel = "FILE", description = "JSON lines; - for standard input.")
  String file;

  @Option(
      names = "--node",
      split = ",",
      paramLabel = "NODE",
      description = "Send to these only (the leader, the others if it fails).")
  List<String> names = List.of();

  @Option(names = "--keyspace", paramLabel = "NAME", description = "Where the keys go (default).")
  String keyspace = "default";

  @Option(names = "--connections", paramLabel = "C", description = "Requests under way (16).")
  int connections = 16;

  @Option(names = "--batch", paramLabel = "LINES", description = "Lines in one request (100).")
  int batchLines = 100;

  @Option(
      names = "--retry-for",
      paramLabel = "SECONDS",
      description = "How long to try when no node takes a request (60).")
  int patienceSeconds = 60;

  @Option(names = "--restart", description = "From the first line, whatever was loaded before.")
  boolean restart;

  @Option(names = "--skip-bad", description = "Pass over bad lines instead of stopping.")
  boolean skipBad;

  @Mixin Target target = new Target();

  LoadCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) throws IOException {
    requireBetween("--connections", connections, 1, 1000);
    requireBetween("--batch", batchLines, 1, 10_000);
    requireBetween("--retry-for", patienceSeconds, 1, 86_400);
    if (!file.equals("-")) FileProblem.requireReadable(Path.of(file));
    if (!file.equals("-") && Files.isDirectory(Path.of(file)))
      throw Failure.usage(file + " is a folder: name a file of JSON lines");

    Optional<JsonNode> described = describeKeyspace();
    FileLoad load =
        new FileLoad(
            clusterId() + described.map(found -> "/" + identity(found)).orElse(""),
            surroundings.home().loads(),
            new FileLoad.Settings(
                targets(),
                !names.isEmpty(),
                connections,
                batchLines,
                Duration.ofSeconds(patienceSeconds),
                skipBad,
                described.map(this::destination).orElse(Destination.DEFAULT)));
    FileLoad.Result result =
        file.equals("-")
            ? load.from(surroundings.in(), terminal)
            : load.from(Path.of(file), restart, terminal);
    return tell(result, terminal);
  }

  private static ExitCode tell(FileLoad.Result result, Terminal terminal) {
    terminal.say(result.sentence());
    result.failure().ifPresent(failure -> terminal.complain(failure.getMessage()));
    ExitCode code = result.failure().map(Failure::exitCode).orElse(ExitCode.OK);
    ObjectNode json =
        object()
            .put("loaded", result.loaded())
            .put("skipped", result.skipped())
            .put("resumedAfterLine", result.resumedAfterLine())
            .put("acknowledgedToLine", result.acknowledgedToLine())
            .put("retried", result.retried())
            .put("unknownRetried", result.unknownRetried())
            .put("seconds", result.seconds());
    result.failure().ifPresent(failure -> json.put("error", failure.getMessage()));
    if (code != ExitCode.OK) json.put("exitCode", code.number());
    terminal.result(json);
    return code;
  }

  /** Returns nothing for {@code default}, which cannot be dropped. */
  private Optional<JsonNode> describeKeyspace() {
    if (keyspace.equals("default")) return Optional.empty();
    HttpAnswer answer = new ClusterClient(targets()).read(KeyspaceCommand.path(keyspace)).answer();
    if (!answer.ok())
      throw Failure.of(Verdict.of(answer, false), Terminal.plain(answer.error() + ": " + keyspace));
    return Optional.of(answer.json());
  }

  /** The name of a keyspace can be used again after a drop, but the ids of its groups cannot. */
  private static String identity(JsonNode found) {
    return found.at("/groups/0/id").asText();
  }

  private Destination destination(JsonNode found) {
    List<String> features = found.path("features").valueStream().map(JsonNode::asText).toList();
    if (!features.contains("put"))
      throw Failure.usage("--keyspace " + keyspace + ": its strategy takes no puts");
    String content = found.path(KeyspaceContent.OPTION).asText();
    if (KeyspaceContent.of(content) != KeyspaceContent.KEYS)
      throw Failure.usage(
          "--keyspace " + keyspace + ": it holds " + content + ", and only keys can be loaded");
    return new Destination(
        keyspace,
        Partitioning.of(found.path(Partitioning.OPTION).asText()),
        found.path("partitions").asInt(),
        features.contains("batch"));
  }

  /** The nodes named; or the leader first, since that saves every request a forwarding. */
  private List<ClusterNode> targets() {
    if (!names.isEmpty())
      return names.stream().map(name -> target.node(surroundings, name)).distinct().toList();
    List<ClusterNode> running = new ArrayList<>(target.nodes(surroundings));
    if (!target.isLocal(surroundings)) return running;
    ClusterSnapshot.of(Target.local(surroundings))
        .leader()
        .ifPresent(leader -> {
          running.remove(leader.node());
          running.add(0, leader.node());
        });
    return running;
  }

  /** A load goes on only in the same cluster. In one that does not tell its id, it begins anew. */
  private String clusterId() {
    if (target.isLocal(surroundings)) return surroundings.home().existing().token();
    String id =
        new ClusterClient(target.nodes(surroundings))
            .read("/v1/cluster")
            .answer()
            .json()
            .path("clusterId")
            .asText();
    return id.isEmpty() ? UUID.randomUUID().toString() : id;
  }
}
