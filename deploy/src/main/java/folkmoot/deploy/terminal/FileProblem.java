package folkmoot.deploy.terminal;

import folkmoot.node.journal.SyncRefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** What is wrong with a file or folder, in words. */
public final class FileProblem {
  private static final String NO_SPACE = "No space left on device";

  private FileProblem() {}

  /** Half a sentence; the message of most exceptions is no more than the path. */
  public static String reason(IOException failure) {
    if (failure instanceof NoSuchFileException) return "no such file or folder";
    if (failure instanceof AccessDeniedException) return "permission denied";
    if (failure instanceof FileAlreadyExistsException) return "it is not a folder";
    if (failure instanceof FileSystemException refused && refused.getReason() != null) {
      return refused.getReason();
    }
    return String.valueOf(failure.getMessage());
  }

  /** The file and what is wrong with it, if that is what made a command fail. */
  public static Optional<Failure> of(Exception failure) {
    if (failure instanceof InvalidPathException name) {
      String sentence = "no file can have the name '" + name.getInput() + "' in this locale: ";
      return Optional.of(Failure.usage(sentence + "install one with UTF-8, such as C.UTF-8"));
    }
    Throwable cause = failure instanceof UncheckedIOException ? failure.getCause() : failure;
    if (cause instanceof FileSystemException refused)
      return Optional.of(Failure.unavailable(refused.getFile() + ": " + reason(refused)));
    if (cause instanceof SyncRefusedException)
      return Optional.of(Failure.unavailable(cause.getMessage()));
    // A write that fails has neither a file nor an error code, only the text of the system.
    return cause instanceof IOException && NO_SPACE.equals(cause.getMessage())
        ? Optional.of(Failure.unavailable("cannot write a file, because its disk is full"))
        : Optional.empty();
  }

  /** Refuses a file of the command line that cannot be read, and says why. */
  public static void requireReadable(Path file) {
    if (Files.isReadable(file)) return;
    throw Failure.usage(
        file
            + " cannot be read: "
            + (Files.notExists(file) ? "no such file" : "permission denied"));
  }
}
