package folkmoot.deploy.backup;

import folkmoot.node.archive.ArchiveTarget;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Repeats the calls of a target that is busy or cut off. A download goes on from its offset. */
record PatientTarget(ArchiveTarget target, Duration patience) implements ArchiveTarget {
  private static final long FIRST_PAUSE_MILLIS = 50;
  private static final long LONGEST_PAUSE_MILLIS = 2000;

  private interface Listing {
    void list(Visitor visitor) throws IOException;
  }

  /** The patience counts from the first failure. */
  private <T> T repeating(Attempt<T> attempt) throws IOException {
    OptionalLong endNanos = OptionalLong.empty();
    for (long pause = FIRST_PAUSE_MILLIS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
      try {
        return attempt.make();
      } catch (Transient failed) {
        if (endNanos.isEmpty()) endNanos = OptionalLong.of(System.nanoTime() + patience.toNanos());
        if (System.nanoTime() - endNanos.getAsLong() >= 0 || Thread.currentThread().isInterrupted())
          throw failed;
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pause));
      }
    }
  }

  private void repeat(OpenArchive.Work work) throws IOException {
    repeating(() -> {
      work.run();
      return true;
    });
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    repeat(() -> target.put(name, content));
  }

  @Override
  public void put(String name, Path content, LongConsumer progress) throws IOException {
    put(name, content, progress, this::repeating);
  }

  @Override
  public void put(String name, Path content, LongConsumer progress, Patience other)
      throws IOException {
    target.put(name, content, progress, other);
  }

  @Override
  public InputStream open(String name) throws IOException {
    return new Download(name, repeating(() -> target.open(name)), 0);
  }

  @Override
  public InputStream open(String name, long offset) throws IOException {
    return new Download(name, repeating(() -> target.open(name, offset)), offset);
  }

  private final class Download extends InputStream {
    private final String name;
    private InputStream content;
    private long offset;
    private boolean isBroken;

    Download(String name, InputStream content, long offset) {
      this.offset = offset;
      this.name = name;
      this.content = content;
    }

    @Override
    public int read() throws IOException {
      byte[] one = readNBytes(1);
      return one.length == 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
      return repeating(() -> {
        if (isBroken) {
          close();
          content = target.open(name, offset);
        }
        isBroken = true;
        int count = content.read(into, from, length);
        isBroken = false;
        offset += Math.max(0, count);
        return count;
      });
    }

    @Override
    public void close() {
      try {
        content.close();
      } catch (IOException broken) {
        // Nothing more is read from it.
      }
    }
  }

  @Override
  public void list(String prefix, Visitor visitor) throws IOException {
    listOnce(each -> target.list(prefix, each), visitor);
  }

  @Override
  public void list(String prefix, String after, Visitor visitor) throws IOException {
    listOnce(each -> target.list(prefix, after, each), visitor);
  }

  /** A repeated list visits only the files that the broken one has not reached. */
  private void listOnce(Listing listing, Visitor visitor) throws IOException {
    Set<String> visited = new HashSet<>();
    repeat(() ->
        listing.list(file -> {
          if (!visited.contains(file.name())) visitor.visit(file);
          visited.add(file.name());
        }));
  }

  @Override
  public void folders(Consumer<String> names) throws IOException {
    repeat(() -> target.folders(names));
  }

  @Override
  public void delete(String name) throws IOException {
    repeat(() -> target.delete(name));
  }

  @Override
  public void close() {
    target.close();
  }
}
