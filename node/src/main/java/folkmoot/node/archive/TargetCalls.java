package folkmoot.node.archive;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * This part of the archiver repeats each call of the target until it succeeds, and reports a target
 * that fails or hangs.
 */
final class TargetCalls {
  sealed interface Command extends Archiver.Command {}

  private record Succeeded(Task task, Runnable then) implements Command {}

  private record Failed(Task task, String cause, Runnable call) implements Command {}

  private record Repeat(Runnable call) implements Command {}

  private final ArchiverContext context;

  /** Holds when each open call began. */
  private final Map<Task, Long> beganNanos = new EnumMap<>(Task.class);

  TargetCalls(ArchiverContext context) {
    this.context = context;
  }

  /**
   * Runs a call on a thread of the target until it succeeds, and passes its result on in the actor.
   * A lost answer only writes the same bytes again.
   */
  <T> void call(Task task, Archive.Call<T> call, Consumer<T> then) {
    Archive archive = context.archive();
    beganNanos.put(task, context.node().clock().nanos());
    archive.call(
        call,
        context.replyAs(result -> new Succeeded(task, () -> then.accept(result))),
        context.replyAs(cause -> new Failed(task, cause, () -> call(task, call, then))));
  }

  /** Stores the pieces as a file, empties the list, and runs {@code then} in the actor. */
  void store(Task task, String file, List<byte[]> pieces, Runnable then) {
    call(task, files -> files.write(file, pieces), bytes -> onStored(pieces, bytes, then));
  }

  void handle(Command command) {
    switch (command) {
      case Succeeded succeeded -> onSucceeded(succeeded);
      case Failed failed -> onFailed(failed);
      case Repeat repeat -> repeat.call().run();
    }
  }

  private void onSucceeded(Succeeded succeeded) {
    beganNanos.remove(succeeded.task());
    context.report(succeeded.task(), "");
    succeeded.then().run();
  }

  private void onFailed(Failed failed) {
    beganNanos.remove(failed.task());
    context.report(failed.task(), "the target fails: " + failed.cause());
    context.after(failed.task(), context.settings().tick(), new Repeat(failed.call()));
  }

  private void onStored(List<byte[]> pieces, long bytes, Runnable then) {
    context.archive().writtenBytes.add(bytes);
    pieces.clear();
    then.run();
  }

  /** Reports the calls that have been open for more than a minute. */
  void reportUnanswered() {
    beganNanos.forEach((task, nanos) -> {
      if (context.archive().since(nanos).compareTo(context.settings().minute()) > 0)
        context.report(task, "the target does not answer");
    });
  }
}
