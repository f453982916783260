package folkmoot.node.archive;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/**
 * Reads a series of files in their order, several at a time, since a request to a store takes much
 * longer than a small file. The files that wait in the heap have about 16 MiB at most.
 */
final class ReadAhead {
  private static final int MOST_FILES = 32;
  private static final int BUDGET_BYTES = 16 << 20;

  /** The content is empty if the file was larger than its share of the budget. */
  private record Pending(String file, int share, FutureTask<Optional<byte[]>> content) {}

  private final ArchiveFiles files;
  private final Executor threads;
  private final Iterator<String> names;
  private final Deque<Pending> pending = new ArrayDeque<>();
  private int reservedBytes;

  /** Follows the largest of the recent files. */
  private int share = BUDGET_BYTES / 3;

  ReadAhead(ArchiveFiles files, Executor threads, Stream<String> names) {
    this.files = files;
    this.threads = threads;
    this.names = names.iterator();
  }

  boolean hasNext() {
    return !pending.isEmpty() || names.hasNext();
  }

  /** Returns the content of the next file. Only its own failure is thrown. */
  byte[] next() throws IOException {
    while (names.hasNext() && (pending.isEmpty() || reservedBytes + share <= BUDGET_BYTES))
      begin(names.next(), share);
    Pending first = pending.remove();
    reservedBytes -= first.share();
    Optional<byte[]> early = await(first.content());
    byte[] content = early.isPresent() ? early.get() : files.read(first.file());
    int needed = Math.max(content.length + content.length / 4, BUDGET_BYTES / MOST_FILES);
    share = Math.max(needed, share - share / 4);
    return content;
  }

  private void begin(String file, int bytes) {
    FutureTask<Optional<byte[]>> content = new FutureTask<>(() -> files.readIfSmall(file, bytes));
    pending.add(new Pending(file, bytes, content));
    reservedBytes += bytes;
    threads.execute(content);
  }

  private static Optional<byte[]> await(FutureTask<Optional<byte[]>> content) throws IOException {
    try {
      return content.get();
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof IOException cause) throw cause;
      if (failed.getCause() instanceof RuntimeException cause) throw cause;
      throw new IOException(failed.getCause());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the command was interrupted");
    }
  }
}
