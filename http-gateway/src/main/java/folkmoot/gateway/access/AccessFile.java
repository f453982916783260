package folkmoot.gateway.access;

import folkmoot.gateway.json.UnicodeText;
import folkmoot.protocol.access.AccessList;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.metrics.Metric;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the last usable content of the access file. It compares contents, because file events and
 * times miss a swapped link.
 */
public final class AccessFile {
  /** Names the logger of the audit log. */
  public static final String AUDIT_LOGGER = "folkmoot.audit";

  private static final int MAX_BYTES = 1 << 20;
  private static final Logger LOG = LoggerFactory.getLogger(AUDIT_LOGGER);
  private static final Metric USABLE =
      Metric.gauge(
          "folkmoot_access_file_usable",
          "1, or 0 while the access file is refused and its last usable content applies.");

  /** Holds the bytes of the file, or why it could not be read. */
  private record Reading(ByteBuffer content, Optional<String> problem) {
    static Reading of(Path file) {
      if (Files.exists(file) && !Files.isRegularFile(file)) return failed("it is no regular file");
      try (InputStream in = Files.newInputStream(file)) {
        byte[] content = in.readNBytes(MAX_BYTES + 1);
        return content.length > MAX_BYTES
            ? failed("it is larger than 1 MiB")
            : new Reading(ByteBuffer.wrap(content), Optional.empty());
      } catch (NoSuchFileException missing) {
        return failed("there is no such file");
      } catch (AccessDeniedException denied) {
        return failed("the user of this node may not read it");
      } catch (IOException unreadable) {
        return failed("it cannot be read: " + unreadable.getMessage());
      }
    }

    private static Reading failed(String problem) {
      return new Reading(ByteBuffer.allocate(0), Optional.of(problem));
    }

    AccessList parse(Path file) {
      String refusal = "ACCESS_FILE " + file + " is refused: ";
      if (problem.isPresent()) throw new IllegalArgumentException(refusal + problem.get());
      try {
        return AccessList.parse(UnicodeText.of(content.array()));
      } catch (IllegalArgumentException | CharConversionException wrong) {
        throw new IllegalArgumentException(refusal + wrong.getMessage(), wrong);
      }
    }
  }

  private final Path file;
  private final Gauge usable;
  private Reading latest;
  private Reading judged;
  private volatile AccessList tokens;

  /** Reads the file; fails as {@link #requireUsable} does. */
  public AccessFile(Path file, Meters meters) {
    this.file = file;
    this.usable = meters.gauge(USABLE);
    this.latest = Reading.of(file);
    this.judged = latest;
    use(latest.parse(file));
  }

  /**
   * Checks a file before the node starts.
   *
   * @throws IllegalArgumentException that names the file and what is wrong
   */
  public static void requireUsable(Path file) {
    Reading.of(file).parse(file);
  }

  public AccessList tokens() {
    return tokens;
  }

  /**
   * Reads the file again. A change counts when two readings in a row agree, so that a file which is
   * being written locks nobody out.
   */
  public synchronized void reload() {
    Reading before = latest;
    latest = Reading.of(file);
    if (!latest.equals(before) || latest.equals(judged)) return;
    judged = latest;
    try {
      AccessList next = latest.parse(file);
      SortedSet<String> changed = next.changedSince(tokens);
      use(next);
      LOG.info("event=reload tokens={} changed={}", next.size(), String.join(",", changed));
    } catch (IllegalArgumentException refused) {
      LOG.error("{}; the tokens from before stay valid", refused.getMessage());
      usable.set(0);
    }
  }

  private void use(AccessList next) {
    tokens = next;
    usable.set(1);
    if (next.size() == 0)
      LOG.warn(
          "ACCESS_FILE {} has no token, so all clients are refused: moot token makes one", file);
  }
}
