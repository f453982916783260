package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterSnapshot;
import folkmoot.deploy.client.Warnings;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "byzantine",
    description = "Lets nodes lie to the others in PBFT keyspaces, for a time.",
    footer = {
      "",
      "silent      sends nothing",
      "equivocate  tells half of the nodes something else than the others",
      "lie         sends wrong results and wrong digests",
      "delay       sends everything 500 ms late",
      "none        ends the byzantine faults of these nodes",
      "",
      "At most f of 3f + 1 nodes at a time. Other keyspaces are not affected."
    })
final class ByzantineCommand extends FaultCommand {
  private static final String NONE = "none";

  @Parameters(arity = "1..*", paramLabel = "NODES", description = "Such as n2, or n2,n3.")
  List<String> nodes;

  @Option(
      names = "--mode",
      required = true,
      paramLabel = "MODE",
      description = "silent, equivocate, lie, delay or none.")
  String mode;

  ByzantineCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ObjectNode order() {
    return object().put("kind", "byzantine").put("mode", mode);
  }

  @Override
  List<String> groupWords() {
    return nodes;
  }

  @Override
  ExitCode run(Terminal terminal) {
    return mode.equals(NONE) ? end(terminal) : super.run(terminal);
  }

  /** The other nodes need not know: they only show the fault. */
  @Override
  ExitCode missing(JsonNode missing, Terminal terminal) {
    List<String> named = named(surroundings.home().existing());
    List<String> untold = new ArrayList<>();
    for (JsonNode each : missing) if (named.contains(each.asText())) untold.add(each.asText());
    if (untold.isEmpty()) return ExitCode.OK;
    terminal.complain(String.join(", ", untold) + " could not be reached, and may be correct");
    return ExitCode.UNAVAILABLE;
  }

  private List<String> named(Cluster cluster) {
    return groups(cluster, nodes).stream().flatMap(List::stream).map(ClusterNode::id).toList();
  }

  /** Heals each byzantine fault that names one of the nodes. */
  private ExitCode end(Terminal terminal) {
    Cluster cluster = surroundings.home().existing();
    List<String> named = named(cluster);
    List<String> faults = new ArrayList<>();
    Warnings.of(ClusterSnapshot.of(cluster))
        .faults()
        .forEach((id, fault) -> {
          if (makesByzantine(fault, named)) faults.add(HealCommand.ALL + "/" + id);
        });
    if (!faults.isEmpty()) return new HealCommand(surroundings).heal(faults, terminal);
    terminal.say("nothing was wrong");
    terminal.result(object().set("healed", object().arrayNode()));
    return ExitCode.OK;
  }

  private static boolean makesByzantine(ObjectNode fault, List<String> nodes) {
    if (!fault.path("kind").asText().equals("byzantine")) return false;
    for (JsonNode node : fault.at("/groups/0")) if (nodes.contains(node.asText())) return true;
    return false;
  }
}
