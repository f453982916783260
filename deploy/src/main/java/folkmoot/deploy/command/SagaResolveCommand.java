package folkmoot.deploy.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "resolve", description = "Lets a stuck saga go on, or all stuck sagas of a name.")
final class SagaResolveCommand extends SagaSubcommand {
  @Parameters(paramLabel = "ID", arity = "0..1", description = "The saga.")
  String id;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "All stuck sagas of this name, instead of an id.")
  String name;

  @Option(
      names = "--as",
      required = true,
      paramLabel = "HOW",
      description =
          "retry: try the step again; done: you have undone it by hand; completed: it is the last step, and has run.")
  String how;

  @Option(
      names = "--note",
      paramLabel = "TEXT",
      description = "Why; it is stored with the saga. Required unless it is a retry.")
  String note;

  @Option(
      names = "--step",
      paramLabel = "NAME",
      description =
          "Only if the saga is stuck at this step, so that a repetition resolves no other. Required for done.")
  String step;

  SagaResolveCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    if ("".equals(name)) throw Failure.usage("--name is empty");
    if ("".equals(step)) throw Failure.usage("--step is empty");
    if ((id == null) == (name == null))
      throw Failure.usage(
          "resolve needs either the id of a saga or --name NAME"
              + (id == null ? "" : ", not both"));
    if (!List.of("retry", "done", "completed").contains(how))
      throw Failure.usage("--as: retry, done or completed is allowed");
    if (note == null && !how.equals("retry"))
      throw Failure.usage("--as " + how + " needs a --note that says what was done");
    if (step == null && how.equals("done"))
      throw Failure.usage(
          "--as done needs the --step that is done, so that a repetition skips no other one");
    return id == null
        ? resolveAll(find("stuck", name, Integer.MAX_VALUE), this::resolve, terminal)
        : show(resolve(id), true, terminal);
  }

  private Reply resolve(String saga) {
    ObjectNode body =
        object().put("as", how).put("note", note == null ? "moot saga resolve" : note);
    if (step != null) body.put("step", step);
    return client().write("POST", path(saga) + "/resolve", body.toString().getBytes(UTF_8));
  }
}
