package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import picocli.CommandLine.Command;

@Command(name = "schedules", description = "Lists the schedules.")
final class WorkflowSchedulesCommand extends EntitySubcommand {

  WorkflowSchedulesCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    ObjectNode result = object();
    ArrayNode found = result.putArray("schedules");
    readPages(
        path("schedules") + "?timeout=5000",
        "",
        () -> Integer.MAX_VALUE,
        page -> page.path("schedules").forEach(found::add));
    RunTables.schedules(found).lines().forEach(terminal::say);
    terminal.result(result);
    return ExitCode.OK;
  }
}
