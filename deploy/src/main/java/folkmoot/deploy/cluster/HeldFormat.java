package folkmoot.deploy.cluster;

import folkmoot.deploy.terminal.Failure;
import folkmoot.node.journal.DurableFiles;
import folkmoot.protocol.Format;
import folkmoot.protocol.FormatHolds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the {@code MAX_FORMAT} of a local node from one start to the next. A format that has risen
 * never falls, so a command that merely lacks the variable must not end the hold.
 */
public final class HeldFormat {
  static final String VARIABLE = "MAX_FORMAT";

  private HeldFormat() {}

  /**
   * Returns the value that a command was given. An empty one ends the hold.
   *
   * @throws Failure if a node would refuse it
   */
  public static Optional<String> given(Map<String, String> environment) {
    Optional<String> given = Optional.ofNullable(environment.get(VARIABLE)).map(String::strip);
    if (given.isEmpty() || given.get().isEmpty() || isFormat(given.get())) return given;
    throw Failure.usage(
        String.format(
            Locale.ROOT,
            "MAX_FORMAT is '%s': allowed is a whole number from %d to %d, or nothing to end the hold",
            given.get(),
            Format.OLDEST.level(),
            FormatHolds.HIGHEST));
  }

  private static boolean isFormat(String text) {
    int format = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
    return format >= Format.OLDEST.level() && format <= FormatHolds.HIGHEST;
  }

  /** Stores the value that was given, and returns the one with which the node starts. */
  static String forStart(ClusterNode node, Optional<String> given) throws IOException {
    Path file = node.data().resolve("max-format");
    if (given.isEmpty()) return Files.exists(file) ? Files.readString(file).strip() : "";
    if (given.get().isEmpty()) Files.deleteIfExists(file);
    else DurableFiles.replace(file, given.get() + "\n");
    DurableFiles.syncFolder(node.data());
    return given.get();
  }
}
