package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "start",
    description = "Starts a run. It does nothing if the run exists with an equal input.")
final class WorkflowStartCommand extends RunWriteCommand {
  @Parameters(
      index = "3",
      arity = "0..1",
      paramLabel = "JSON",
      description = "Its input (null); - for standard input.")
  String input = "null";

  WorkflowStartCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) throws IOException {
    return tell(
        deliver("PUT", path("workflows", type, id), jsonOf(input), Map.of()),
        true,
        run -> terminal.say(RunTables.sentence(run)),
        terminal);
  }
}
