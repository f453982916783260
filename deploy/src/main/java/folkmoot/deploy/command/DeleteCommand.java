package folkmoot.deploy.command;

import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.client.RetryingClient.Delivery;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "delete",
    description = "Removes a key, or all keys of a range.",
    footer = {"", "Sent again, as `moot put` is, while no node takes it; removed once."},
    modelTransformer = DeleteCommand.OptionalKey.class)
final class DeleteCommand extends WriteCommand {
  @Mixin KeyRange range = new KeyRange();

  @Spec CommandSpec spec;

  @Option(
      names = "--w",
      paramLabel = "W",
      description =
          "Copies that have it before the answer: a number, majority or all (that of the keyspace).")
  String copies;

  DeleteCommand(Dependencies dependencies) {
    super(dependencies);
  }

  /** A range takes the place of the key. */
  public static final class OptionalKey implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec command) {
      PositionalParamSpec key = command.positionalParameters().get(0);
      return command
          .remove(key)
          .addPositional(key.toBuilder().arity("0..1").required(false).build());
    }
  }

  @Override
  ExitCode run(Terminal terminal) {
    if ((key == null) == range.isAll())
      throw Failure.usage(
          "delete needs either a key, or --prefix, --from or --to (see `moot help delete`)");
    if ("".equals(context))
      throw Failure.usage(
          "--context is empty, so nothing would be removed: give that of a read, or leave it out");
    return key == null
        ? deleteRange(terminal)
        : write("DELETE", path() + concern("?"), new byte[0], answer -> "deleted", terminal);
  }

  private String concern(String separator) {
    return copies == null ? "" : separator + "w=" + KeyPath.segmentOf(copies);
  }

  /** An unset variable in a script must not widen the range. */
  private void requireNoEmptyBound() {
    for (String name : List.of("--prefix", "--from", "--to"))
      if (spec.findOption(name).originalStringValues().contains(""))
        throw Failure.usage(
            name + " is empty: give it a text, or leave it out to delete without this bound");
  }

  private ExitCode deleteRange(Terminal terminal) {
    requireNoEmptyBound();
    if (once.key != null)
      throw Failure.usage(
          "--key is for one key: to finish the deletion of a range, repeat the command without it");
    String path = range.path(keyspace) + concern("&");
    long deleted = 0;
    while (true) {
      Delivery delivery = deliver("DELETE", path, new byte[0]);
      Reply reply = delivery.last().orElseThrow();
      if (delivery.code() != ExitCode.OK) {
        if (deleted > 0) terminal.complain(deleted + " keys were deleted before this error");
        return tell(reply, delivery.code(), "", terminal);
      }
      deleted += reply.answer().json().path("deleted").asLong();
      if (!reply.answer().json().path("more").asBoolean()) break;
      terminal.progress("deleting", deleted + " keys");
    }
    terminal.say("deleted " + deleted + (deleted == 1 ? " key" : " keys"));
    terminal.result(object().put("deleted", deleted));
    return ExitCode.OK;
  }
}
