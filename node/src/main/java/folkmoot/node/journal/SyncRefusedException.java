package folkmoot.node.journal;

import folkmoot.protocol.Internal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * The system has refused to sync a folder, so a power failure may lose the files in it. In the data
 * folder this stops the node: code that goes on after other failures of the disk must pass it on.
 */
@Internal
public final class SyncRefusedException extends IOException {
  private static final long serialVersionUID = 1;

  SyncRefusedException(Path folder, String reason, IOException cause) {
    super(
        String.format(
            Locale.ROOT,
            "the folder %s cannot be synced (%s): Folkmoot supports Linux and macOS, with a file"
                + " system that syncs folders; check the disk, or use a folder on another one",
            folder.toAbsolutePath(),
            reason),
        cause);
  }

  /** Returns the refusal that is a failure or one of its causes. */
  public static Optional<SyncRefusedException> within(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause())
      if (cause instanceof SyncRefusedException refused) return Optional.of(refused);
    return Optional.empty();
  }
}
