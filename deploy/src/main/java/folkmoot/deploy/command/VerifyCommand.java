package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.protocol.catalog.Keyspace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Runs {@code moot verify}. */
@Command(
    name = "verify",
    description = "Compares all copies of Raft and PBFT keyspaces while they serve.",
    footer = {
      "",
      "Exit code 7: copies differ, and none is being rebuilt; 5: a copy has not answered."
    })
final class VerifyCommand extends AskingCommand {
  /** The node limits each step, and the whole time grows with the data. */
  private static final Duration PATIENCE = Duration.ofDays(1);

  @Parameters(
      arity = "0..1",
      paramLabel = "KEYSPACE",
      description = "The keyspace to verify (all that have a log).")
  String keyspace;

  private ExitCode code = ExitCode.OK;

  VerifyCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    ClusterClient client = client();
    List<String> names = new ArrayList<>();
    if (keyspace == null) {
      Reply all = client.read("/v1/keyspaces");
      if (!all.answer().ok()) return tell(all, false, body -> {}, terminal);
      all.answer().json().path("keyspaces").forEach(each -> names.add(each.path("name").asText()));
      names.add(Keyspace.SERVICES);
    } else {
      names.add(keyspace);
    }
    ObjectNode result = object();
    ArrayNode verified = result.putArray("keyspaces");
    for (String name : new LinkedHashSet<>(names)) {
      terminal.progress("verifying", name);
      Reply reply =
          client.write("POST", KeyspaceCommand.path(name) + "/verify", new byte[0], PATIENCE);
      JsonNode body = reply.answer().json();
      if (keyspace == null && body.path("code").asText().matches("not_offered|keyspace_not_found"))
        continue;
      if (!reply.answer().ok()) return tell(reply, false, refusal -> {}, terminal);
      verified.add(body);
      if (body.path("equal").asBoolean()) terminal.say(name + ": all copies are equal");
      for (JsonNode group : body.path("groups"))
        if (!group.path("equal").asBoolean()) report(group, terminal);
      // The other keyspaces would lack the node that rebuilds its state.
      if (body.findValues("rebuilding").stream().anyMatch(JsonNode::isTextual)) {
        terminal.say("verify again when it is ready");
        break;
      }
    }
    terminal.result(result);
    return code;
  }

  private void report(JsonNode group, Terminal terminal) {
    SortedMap<String, List<String>> nodesByHash = new TreeMap<>();
    List<String> silent = new ArrayList<>();
    for (Map.Entry<String, JsonNode> copy : group.path("hashes").properties()) {
      if (copy.getValue().isNull()) silent.add(copy.getKey());
      else
        nodesByHash
            .computeIfAbsent(copy.getValue().asText(), hash -> new ArrayList<>())
            .add(copy.getKey());
    }
    String name = group.path("group").asText();
    if (!silent.isEmpty()) {
      terminal.say(name + ": no hash from " + String.join(", ", silent));
      if (code == ExitCode.OK) code = ExitCode.UNAVAILABLE;
    }
    if (group.path("rebuilding").isTextual()) {
      terminal.say(
          name
              + ": the copy of "
              + group.path("rebuilding").asText()
              + " differs, and is being rebuilt");
    } else if (nodesByHash.size() > 1) {
      terminal.say(
          name
              + ": the copies differ, and nothing was changed; these agree: "
              + nodesByHash.values());
      code = ExitCode.VIOLATION;
    }
  }
}
