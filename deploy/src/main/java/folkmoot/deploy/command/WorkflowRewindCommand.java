package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "rewind",
    description = "Drops an entry of the journal, and those that follow from it.",
    footer = {
      "",
      "Nothing is undone. A step that the code makes again has its earlier idempotency key."
    })
final class WorkflowRewindCommand extends RunWriteCommand {
  @Option(
      names = "--to",
      required = true,
      paramLabel = "PATH",
      description = "The first entry to drop, as `moot workflow show` prints it.")
  String to;

  @Option(names = "--yes", description = "Also drops steps that have had an effect.")
  boolean isConfirmed;

  WorkflowRewindCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    String target = path("workflows", type, id, "rewind");
    byte[] trial =
        object().put("to", to).put("dryRun", true).toString().getBytes(StandardCharsets.UTF_8);
    JsonNode dropped =
        requireOk(client().query("POST", target, trial, Duration.ofSeconds(10)).answer())
            .json()
            .path("dropped");
    EntityShowCommand.part("entries to drop", dropped, RunTables::journal, terminal);
    if (!isConfirmed
        && dropped.valueStream().anyMatch(entry -> entry.path("hasEffect").asBoolean()))
      throw Failure.usage(
          "some of these have had effects, which stay: add --yes to rewind all the same");
    return post("rewind", object().put("to", to).toString(), "the run is rewound", terminal);
  }
}
