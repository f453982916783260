package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "resolve", description = "Ends a step with the result that you give.")
final class WorkflowResolveCommand extends RunWriteCommand {
  @Option(
      names = "--as",
      required = true,
      paramLabel = "JSON|rejected",
      description = "The result of the step, - for standard input, or the word rejected.")
  String result;

  @Option(
      names = "--path",
      required = true,
      paramLabel = "PATH",
      description = "The step, as `moot workflow show` prints it.")
  String step;

  WorkflowResolveCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) throws IOException {
    ObjectNode body = object().put("path", step);
    if (result.equals("rejected")) body.put("rejected", true);
    else
      body.putRawValue("result", new RawValue(new String(jsonOf(result), StandardCharsets.UTF_8)));
    return post("resolve", body.toString(), "the step is resolved", terminal);
  }
}
