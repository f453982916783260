package folkmoot.node.archive;

import folkmoot.node.archive.Archiver.Task;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * This part of the archiver repeats each call of the target until it succeeds, and reports a target
 * that fails or hangs.
 */
final class TargetCalls {
  sealed interface Command extends Archiver.Command {}

  private record Succeeded(Task task, Archiver.Command result) implements Command {}

  private record Failed(Task task, Archive.Call<Archiver.Command> call, String cause)
      implements Command {}

  private record Repeat(Task task, Archive.Call<Archiver.Command> call) implements Command {}

  private record FileStored(List<byte[]> pieces, long bytes, Archiver.Command then)
      implements Command {}

  private final Archiver archiver;
  private final Archive archive;

  /** Holds when each open call began. */
  private final Map<Task, Long> beganNanos = new EnumMap<>(Task.class);

  TargetCalls(Archiver archiver) {
    this.archiver = archiver;
    this.archive = archiver.archive;
  }

  /**
   * Runs a call on a thread of the target until it succeeds. The archiver then handles the message
   * that the call has returned. A lost answer only writes the same bytes again.
   */
  void call(Task task, Archive.Call<Archiver.Command> call) {
    beganNanos.put(task, archiver.node.clock().nanos());
    archive.call(
        call,
        archiver.replyAs(result -> new Succeeded(task, result)),
        archiver.replyAs(cause -> new Failed(task, call, cause)));
  }

  /** Stores the pieces as a file and empties the list. The archiver then handles {@code then}. */
  void store(Task task, String file, List<byte[]> pieces, Archiver.Command then) {
    call(task, files -> new FileStored(pieces, files.write(file, pieces), then));
  }

  void handle(Command command) {
    switch (command) {
      case Succeeded succeeded -> onSucceeded(succeeded);
      case Failed failed -> onFailed(failed);
      case Repeat repeat -> call(repeat.task(), repeat.call());
      case FileStored stored -> onFileStored(stored);
    }
  }

  private void onSucceeded(Succeeded succeeded) {
    beganNanos.remove(succeeded.task());
    archiver.report(succeeded.task(), "");
    archiver.handle(succeeded.result());
  }

  private void onFailed(Failed failed) {
    Task task = failed.task();
    beganNanos.remove(task);
    archiver.report(task, "the target fails: " + failed.cause());
    archiver.after(task, archive.settings.tick(), new Repeat(task, failed.call()));
  }

  private void onFileStored(FileStored stored) {
    archive.writtenBytes.add(stored.bytes());
    stored.pieces().clear();
    archiver.handle(stored.then());
  }

  /** Reports the calls that have been open for more than a minute. */
  void reportUnanswered() {
    beganNanos.forEach((task, nanos) -> {
      if (archive.since(nanos).compareTo(archive.settings.minute()) > 0)
        archiver.report(task, "the target does not answer");
    });
  }
}
