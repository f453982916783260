package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Sends a write to one run of a workflow. It takes effect once. */
abstract class RunWriteCommand extends EntityWriteCommand {
  RunWriteCommand(Dependencies dependencies) {
    super(dependencies);
  }

  final ExitCode post(String verb, String json, String sentence, Terminal terminal) {
    return tell(
        deliver(
            "POST",
            path("workflows", type, id, verb),
            json.getBytes(StandardCharsets.UTF_8),
            Map.of()),
        true,
        _ -> terminal.say(sentence),
        terminal);
  }
}
