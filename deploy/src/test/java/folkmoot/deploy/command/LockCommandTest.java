package folkmoot.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode.Answer;
import folkmoot.deploy.StubNode.Asked;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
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
    assertThat(shell.run("lock", "a", "--ttl", "60m", "--", "true")).isEqualTo(4);
    assertThat(shell.err()).contains("held by b?");
    assertThat(
            shell.run(
                "lock", "a", "--ttl", "60m", "--wait", "3m", "--", "sh", "-c", "exit $MOOT_FENCE"))
        .isEqualTo(42);
    assertThat(first.asked()).endsWith(RELEASE);
    assertThat(first.keys().get(2)).as("a waiter keeps its key").isEqualTo(first.keys().get(1));
    assertThat(Set.copyOf(first.keys())).hasSize(3);
  }

  @Test
  void aLostAnswerIsAskedForAgainAndAMissingProgramReleasesTheLock() {
    first.play(asked -> new Answer(0, ""));
    assertThat(shell.run("lock", "a", "--ttl", "60m", "--", home.resolve("missing").toString()))
        .isEqualTo(2);
    assertThat(second.keys()).startsWith(first.keys().get(0));
    assertThat(second.asked()).endsWith(RELEASE);
  }

  @Test
  void aLockThatEndedEarlyIsNoSuccess() {
    first.play(asked -> asked.equals(RELEASE) ? LOST : GRANTED);
    assertThat(shell.run("lock", "a", "--ttl", "60m", "--", "true")).isEqualTo(6);
  }
}
