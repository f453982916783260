package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "signal", description = "Gives a signal to a run.")
final class WorkflowSignalCommand extends RunWriteCommand {
  @Parameters(index = "3", paramLabel = "SIGNAL", description = "The name of the signal's record.")
  String signal;

  @Parameters(
      index = "4",
      arity = "0..1",
      paramLabel = "JSON",
      description = "Its fields ({}); - for standard input.")
  String fields = "{}";

  WorkflowSignalCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) throws IOException {
    return tell(
        deliver("POST", path("workflows", type, id, "signals", signal), jsonOf(fields), Map.of()),
        true,
        _ -> terminal.say("the run has the signal"),
        terminal);
  }
}
