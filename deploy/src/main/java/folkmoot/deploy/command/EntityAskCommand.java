package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "ask",
    description = "Gives a command to an entity, and shows its reply.",
    footer = {
      "",
      "It is sent again while no node takes it, and takes effect once. Exit code 4: the entity has rejected it."
    })
final class EntityAskCommand extends EntityWriteCommand {
  @Parameters(
      index = "3",
      paramLabel = "COMMAND",
      description = "The name of the command's record.")
  String command;

  @Parameters(
      index = "4",
      arity = "0..1",
      paramLabel = "JSON",
      description = "Its fields ({}); - for standard input.")
  String fields = "{}";

  @Option(
      names = "--internal",
      description =
          "Allows a command that the type has declared internal. It needs the role admin.")
  boolean isInternal;

  EntityAskCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) throws IOException {
    String target = path("entities", type, id, command) + (isInternal ? "?internal=true" : "");
    return tellField(deliver("POST", target, jsonOf(fields), Map.of()), true, "reply", terminal);
  }
}
