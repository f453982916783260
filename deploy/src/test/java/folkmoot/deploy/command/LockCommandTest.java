package folkmoot.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode.Answer;
import folkmoot.deploy.StubNode.Asked;
import folkmoot.deploy.cluster.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("timed")
@Tag("long")
@Timeout(600)
class LockCommandTest extends TwoStubs {
  private static final Answer GRANTED = new Answer(200, "{\"fencingToken\":42}");
  private static final Answer HELD =
      new Answer(409, "{\"code\":\"lock_held\",\"owner\":\"b\\u001b\"}");
  private static final Answer LOST = new Answer(409, "{\"code\":\"lock_lost\"}");
  private static final Asked RELEASE = new Asked("DELETE", "/v1/locks/a?fencingToken=42", "");

  LockCommandTest() {
    super(GRANTED);
  }

  @Test
  void itWaitsPassesTokenAndExitCodeOnAndReleases() {
    first.play(asked -> first.asked().size() <= 2 ? HELD : GRANTED);
    assertThat(shell.run("lock", "a", "--", "true")).isEqualTo(4);
    assertThat(shell.err()).contains("held by b?");
    assertThat(shell.run("lock", "a", "--wait", "1m", "--", "sh", "-c", "exit $MOOT_FENCE"))
        .isEqualTo(42);
    assertThat(first.asked()).endsWith(RELEASE);
    assertThat(first.keys().get(2)).as("a waiter keeps its key").isEqualTo(first.keys().get(1));
    assertThat(Set.copyOf(first.keys())).hasSize(3);
  }

  @Test
  void aLostAnswerIsAskedForAgainAndAMissingProgramReleasesTheLock() {
    first.play(asked -> new Answer(0, ""));
    assertThat(shell.run("lock", "a", "--", home.resolve("missing").toString())).isEqualTo(2);
    assertThat(second.keys()).startsWith(first.keys().get(0));
    assertThat(second.asked()).endsWith(RELEASE);
  }

  @Test
  void aLockThatEndedEarlyIsNoSuccess() {
    first.play(asked -> asked.equals(RELEASE) ? LOST : GRANTED);
    assertThat(shell.run("lock", "a", "--", "true")).isEqualTo(6);
  }

  @Test
  void withoutRenewalsAChildThatIgnoresSigtermIsKilledWithinTheTtl() throws IOException {
    AtomicLong renewed = new AtomicLong();
    AtomicLong released = new AtomicLong();
    first.play(
        asked -> {
          if (asked.equals(RELEASE)) released.compareAndSet(0, System.nanoTime());
          else if (first.asked().size() <= 2) renewed.set(System.nanoTime());
          else new CountDownLatch(1).await();
          return GRANTED;
        });
    second.play(asked -> new Answer(503, "{}"));
    Path pid = home.resolve("pid");
    String script = "(trap '' TERM; exec tail -f /dev/null) & echo $! >\"$0\"; wait";
    assertThat(shell.run("lock", "a", "--ttl", "3s", "--", "sh", "-c", script, pid.toString()))
        .isEqualTo(6);
    assertThat(Duration.ofNanos(released.get() - renewed.get()))
        .isBetween(Duration.ofSeconds(2), Duration.ofSeconds(3));
    assertThat(second.asked()).extracting(Asked::path).contains("/v1/locks/a/renew");
    assertThat(
            ProcessIdentity.of(Long.parseLong(Files.readString(pid).strip()))
                .filter(ProcessIdentity::lives))
        .isEmpty();
  }
}
