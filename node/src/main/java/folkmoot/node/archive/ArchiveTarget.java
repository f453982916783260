package folkmoot.node.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Stores files in a folder or a bucket. Names are relative, with {@code /} between their parts. Any
 * thread may call it, and each call may block. The message of an exception is one line with the
 * cause, and has no secret.
 */
public interface ArchiveTarget extends AutoCloseable {
  /** Describes a stored file. Its time is that of the target's clock. */
  record Listed(String name, long bytes, long modifiedMillis) {}

  /** The target is busy, or its connection has failed. The same call may succeed later. */
  final class Transient extends IOException {
    private static final long serialVersionUID = 1;

    public Transient(String message) {
      super(message);
    }
  }

  /** Takes one file of a list, and may delete it. */
  interface Visitor {
    void visit(Listed file) throws IOException;
  }

  /** Is one request to the target. */
  interface Attempt<T> {
    T make() throws IOException;
  }

  /** Decides whether an attempt is repeated after a {@link Transient} failure. */
  interface Patience {
    <T> T repeating(Attempt<T> attempt) throws IOException;
  }

  /** Stores or replaces a file, durably. No reader ever sees a part of it. */
  void put(String name, byte[] content) throws IOException;

  /** Does the same for a local file of any size, and tells how many bytes are done. */
  void put(String name, Path content, LongConsumer progress) throws IOException;

  /** Does the same, and repeats only the part that has failed, if the target takes parts. */
  default void put(String name, Path content, LongConsumer progress, Patience patience)
      throws IOException {
    patience.repeating(() -> {
      put(name, content, progress);
      return name;
    });
  }

  /** Reads a file. It throws {@code NoSuchFileException} only if the target itself is there. */
  InputStream open(String name) throws IOException;

  /** Reads a file from an offset on, which is within it. */
  default InputStream open(String name, long offset) throws IOException {
    InputStream content = open(name);
    try {
      content.skipNBytes(offset);
      return content;
    } catch (IOException failed) {
      content.close();
      throw failed;
    }
  }

  /** Visits all files below a prefix that ends with a slash, in any order and in constant heap. */
  void list(String prefix, Visitor visitor) throws IOException;

  /** Lists a prefix, but may leave out the names that sort before another one, which is faster. */
  default void list(String prefix, String after, Visitor visitor) throws IOException {
    list(prefix, visitor);
  }

  /** Gives the names of the folders at the top, each at least once. */
  default void folders(Consumer<String> names) throws IOException {
    list("", file -> names.accept(file.name().split("/", 2)[0]));
  }

  /** Deletes a file, if it exists. */
  void delete(String name) throws IOException;

  @Override
  default void close() {}
}
