package folkmoot.deploy.command;

import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "show", description = "Shows what a run waits for, and its journal.")
final class WorkflowShowCommand extends EntitySubcommand {
  @Parameters(index = "1", paramLabel = "TYPE", description = "The type of workflows.")
  String type;

  @Parameters(index = "2", paramLabel = "ID", description = "The id of the run.")
  String id;

  WorkflowShowCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    Reply reply = client().read(path("workflows", type, id) + "?details=true");
    return tell(
        reply,
        false,
        run -> {
          terminal.say(RunTables.sentence(run));
          sayIfPaused(reply, run, terminal);
          terminal.say("started: " + EntityTables.time(run, "startedAt"));
          if (run.has("endedAt")) terminal.say("ended: " + EntityTables.time(run, "endedAt"));
          for (String field : List.of("input", "status", "result"))
            reply
                .answer()
                .rawField(field)
                .ifPresent(json -> terminal.say(field + ": " + Terminal.plain(json)));
          if (!run.path("signals").isEmpty())
            terminal.say("unread signals: " + RunTables.json(run, "signals"));
          EntityShowCommand.part("open calls", run.path("waits"), RunTables::openCalls, terminal);
          EntityShowCommand.part("journal", run.path("journal"), RunTables::journal, terminal);
        },
        terminal);
  }
}
