package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.util.Map;
import picocli.CommandLine.Option;

/**
 * Changes the state of an entity without its handler, if it still has the version that was seen.
 */
abstract class EntityRepairCommand extends EntityWriteCommand {
  @Option(
      names = "--if-version",
      required = true,
      paramLabel = "N",
      description = "The version that `moot entity show` has printed; 0 if nothing is stored.")
  long version;

  EntityRepairCommand(Dependencies dependencies) {
    super(dependencies);
  }

  final ExitCode repair(
      String method, String query, byte[] state, String sentence, Terminal terminal) {
    if (version < 0) throw Failure.usage("--if-version " + version + ": 0 or more");
    Map<String, String> condition =
        version == 0 ? Map.of("If-None-Match", "*") : Map.of("If-Match", "\"" + version + "\"");
    return tell(
        deliver(method, path("entities", type, id) + query, state, condition),
        true,
        body -> terminal.say(sentence),
        terminal);
  }
}
