package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
    name = "entity",
    description = "Entities: actors with your code, whose state is replicated.",
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "%nCommands:%n")
final class EntityCommand extends MootCommand {
  EntityCommand(Dependencies dependencies) {
    super(dependencies);
  }

  static List<MootCommand> parts(Dependencies dependencies) {
    return List.of(
        new EntityAskCommand(dependencies),
        new EntityGetCommand(dependencies),
        new EntityShowCommand(dependencies),
        new EntityListCommand(dependencies),
        new EntityTypesCommand(dependencies),
        new EntityCallsCommand(dependencies),
        new EntityParkedCommand(dependencies),
        new EntitySetCommand(dependencies),
        new EntityDeleteCommand(dependencies),
        new EntityEraseCommand(dependencies),
        new EntityEventsCommand(dependencies),
        new EntityConsumersCommand(dependencies),
        new EntityPauseCommand(dependencies),
        new EntityResumeCommand(dependencies),
        new EntityPinCommand(dependencies),
        new EntityUnpinCommand(dependencies),
        new EntityMigrateCommand(dependencies));
  }

  @Override
  ExitCode run(Terminal terminal) {
    throw Failure.usage(
        "entity: ask, get, show, list, types, calls, parked, set, delete, erase, events, consumers, pause, resume, pin, unpin or migrate (see `moot entity --help`)");
  }
}
