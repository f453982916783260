package folkmoot.node.logs;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.metrics.Metric;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import org.slf4j.LoggerFactory;

/**
 * Puts a queue before standard output and standard error, so that no thread of the node blocks if
 * nobody reads them. This covers the log and whatever a library prints.
 */
public final class StandardStreams {
  private static final int OUTPUT_BYTES = 1 << 20;
  private static final int ERROR_BYTES = 128 << 10;

  /** Time that the end of the process waits for each stream. */
  private static final Duration LAST_LINES = Duration.ofSeconds(2);

  /** Time that an error waits for the log lines before it: both often go to one file. */
  private static final Duration ORDER = Duration.ofSeconds(1);

  private static final Metric DROPPED =
      Metric.counter(
          "folkmoot_log_dropped_lines_total",
          "Lines that were dropped because standard output or standard error did not take them.");

  /** The streams belong to the process, and meters to one start of the node in it. */
  private static Counter counter = Meters.NONE.counter(DROPPED);

  private static long droppedLines;

  private final QueuedOutput output;
  private final QueuedOutput errors;

  private StandardStreams() {
    output =
        QueuedOutput.start(
            "standard-output",
            new FileOutputStream(FileDescriptor.out),
            OUTPUT_BYTES,
            new Report("standard output"));
    errors =
        QueuedOutput.start(
            "standard-error", afterLinesOf(output), ERROR_BYTES, new Report("standard error"));
  }

  /** Replaces {@code System.out} and {@code System.err}. */
  public static StandardStreams install() {
    StandardStreams streams = new StandardStreams();
    System.setOut(new PrintStream(streams.output, false, UTF_8));
    System.setErr(new PrintStream(streams.errors, false, UTF_8));
    return streams;
  }

  /** Shows the dropped lines of this process in these meters. */
  public static synchronized void countIn(Meters meters) {
    counter = meters.counter(DROPPED);
    counter.add(droppedLines);
  }

  /** Writes the last lines before the process ends. Gives up if a stream is blocked. */
  public void drain() {
    output.awaitEmpty(LAST_LINES);
    errors.awaitEmpty(LAST_LINES);
  }

  private static synchronized void count(long lines) {
    droppedLines += lines;
    counter.add(lines);
  }

  private static OutputStream afterLinesOf(QueuedOutput log) {
    return new FileOutputStream(FileDescriptor.err) {
      @Override
      public void write(byte[] lines) throws IOException {
        log.awaitEmpty(ORDER);
        super.write(lines);
      }
    };
  }

  private record Report(String stream) implements QueuedOutput.Losses {
    @Override
    public void dropped(long lines) {
      count(lines);
    }

    @Override
    public void resumed(long lines) {
      LoggerFactory.getLogger(StandardStreams.class)
          .warn("{} lines were dropped, because {} did not take them", lines, stream);
    }
  }
}
