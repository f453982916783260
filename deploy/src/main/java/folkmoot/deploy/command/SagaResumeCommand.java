package folkmoot.deploy.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.protocol.backup.RestoreRule;
import java.util.List;
import picocli.CommandLine.Command;

@Command(name = "resume", description = "Lets the sagas go on that a restore has paused.")
final class SagaResumeCommand extends SagaSubcommand {
  SagaResumeCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    List<JsonNode> paused =
        find("stuck", null, Integer.MAX_VALUE).stream()
            .filter(saga -> saga.path("lastError").asText().equals(RestoreRule.PAUSED))
            .toList();
    byte[] retry =
        object().put("as", "retry").put("note", "moot saga resume").toString().getBytes(UTF_8);
    return resolveAll(paused, id -> client().write("POST", path(id) + "/resolve", retry), terminal);
  }
}
