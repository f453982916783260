package folkmoot.node.logs;

import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class QueuedOutputTest {

  private final Target target = new Target();
  private final QueuedOutput output = QueuedOutput.start("test-output", target, 12, target);
  private final PrintStream printer = new PrintStream(output, false, UTF_8);

  @Test
  void aBlockedTargetCostsWholeLinesThatAreCountedAndReportedAfterwards() {
    printer.print("first\n");
    target.entered.join();
    for (int i = 0; i < 5; i++) {
      printer.print("line");
      printer.print(i + "\n");
    }
    output.awaitEmpty(Duration.ofMillis(1));
    assertThat(target.dropped).hasValue(3);
    assertThat(target.reports).isEmpty();

    target.open.complete(true);
    output.awaitEmpty(PATIENCE);
    assertThat(target.written.toString(UTF_8)).isEqualTo("first\nline0\nline1\n");
    assertThat(target.reports).containsExactly(3L);
  }

  @Test
  void aLineThatIsLongerThanTheQueueIsDropped() {
    target.open.complete(true);
    for (int i = 0; i < 100; i++) printer.print("long");
    printer.print("\n");
    printer.print("short\n");
    output.awaitEmpty(PATIENCE);
    assertThat(target.written.toString(UTF_8)).isEqualTo("short\n");
    assertThat(target.reports).containsExactly(1L);
  }

  @Test
  void linesForAFullDiskAreReportedWhenItHasRoomAgain() {
    target.open.complete(true);
    target.isFull = true;
    printer.print("a\nb\n");
    output.awaitEmpty(PATIENCE);
    assertThat(target.dropped).hasValue(2);
    assertThat(target.reports).isEmpty();

    target.isFull = false;
    printer.print("c\n");
    output.awaitEmpty(PATIENCE);
    assertThat(target.written.toString(UTF_8)).isEqualTo("c\n");
    assertThat(target.reports).containsExactly(2L);
  }

  /** Blocks until it is opened. */
  private static final class Target extends OutputStream implements QueuedOutput.Losses {
    final CompletableFuture<Boolean> entered = new CompletableFuture<>();
    final CompletableFuture<Boolean> open = new CompletableFuture<>();
    final ByteArrayOutputStream written = new ByteArrayOutputStream();
    final AtomicLong dropped = new AtomicLong();
    final List<Long> reports = new CopyOnWriteArrayList<>();
    volatile boolean isFull;

    @Override
    public void write(int oneByte) throws IOException {
      write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      entered.complete(true);
      open.join();
      if (isFull) throw new IOException("No space left on device");
      written.write(bytes, offset, length);
    }

    @Override
    public void dropped(long lines) {
      dropped.addAndGet(lines);
    }

    @Override
    public void resumed(long lines) {
      reports.add(lines);
    }
  }
}
