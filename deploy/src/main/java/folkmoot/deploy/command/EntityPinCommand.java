package folkmoot.deploy.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "pin", description = "Lets one version host a type, even if nodes have newer code.")
final class EntityPinCommand extends EntitySubcommand {
  @Parameters(index = "1", paramLabel = "TYPE", description = "The type of the entities.")
  String type;

  @Parameters(index = "2", paramLabel = "VERSION", description = "The version of the type.")
  int version;

  @Option(
      names = "--except",
      split = ",",
      paramLabel = "PARTITION",
      description = "These partitions try the newest code, which must be compatible.")
  List<Integer> except = List.of();

  EntityPinCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    ObjectNode pin = object().put("version", version);
    except.forEach(pin.putArray("except")::add);
    return tell(
        client().write("PUT", path("entity-types", type, "pin"), pin.toString().getBytes(UTF_8)),
        true,
        body -> terminal.say("pinned"),
        terminal);
  }
}
