package folkmoot.protocol.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CircuitBreakerTest {
  private static final CallResult FAILED =
      new CallResult.Failed(CallResult.Cause.UNAVAILABLE, "", Duration.ZERO);
  private static final CallResult SUCCEEDED = new CallResult.Succeeded();
  private CircuitBreaker breaker = CircuitBreaker.CLOSED;
  private long now = -3000;

  /** A letter is a call that succeeds, fails or is rejected. A number lets seconds pass. */
  private void play(String story) {
    for (String word : story.split(" ")) {
      if (word.matches("\\d+")) now += 1000 * Long.parseLong(word);
      else
        word.chars()
            .forEach(letter ->
                call(
                    letter == 's'
                        ? SUCCEEDED
                        : letter == 'f' ? FAILED : new CallResult.Rejected("")));
    }
  }

  private void call(CallResult result) {
    assertThat(breaker.allows(now)).isTrue();
    breaker = breaker.begin().end(breaker.epoch(), result, now);
  }

  @ParameterizedTest
  @CsvSource({
    "fffffffff, true, 0",
    "ffffffffff, false, 5",
    "sssssfffff, false, 5",
    "ssssssfffff, true, 0",
    "rrrrrrrrrr, true, 0",
    "fffff 9 fffff, false, 5",
    "fffff 10 fffff, true, 0",
    "ffffffffff 4, false, 1",
    "ffffffffff 5 f, false, 10",
    "ffffffffff 5 f 10 f 20 f, false, 40",
    "ffffffffff 5 f 10 f 20 f 40 f 60 f, false, 60",
    "ffffffffff 5 s, false, 0",
    "ffffffffff 5 sf, false, 10",
    "ffffffffff 5 sf 10 s, false, 0",
    "ffffffffff 5 sr, true, 0",
    "ffffffffff 5 ss fffffffff, true, 0",
    "ffffffffff 5 f 10 ss ffffffffff, false, 5"
  })
  void itOpensAndCloses(String story, boolean isClosed, int pauseSeconds) {
    play(story);
    assertThat(breaker.isClosed()).isEqualTo(isClosed);
    assertThat(breaker.pause(now)).hasSeconds(pauseSeconds);
    assertThat(breaker.allows(now)).isEqualTo(pauseSeconds == 0);
  }

  @Test
  void thereIsOneProbeAndAnOlderCallIsNotTakenForIt() {
    long before = breaker.epoch();
    play("ffffffffff 5");
    CircuitBreaker probing = breaker.begin();
    assertThat(probing.allows(now + 100_000)).isFalse();
    assertThat(probing.end(before, SUCCEEDED, now)).isEqualTo(probing);
    assertThat(probing.end(before, FAILED, now)).isEqualTo(probing);
  }

  @Test
  void aParticipantThatAnswersWithErrorsIsProbedEveryFiveSeconds() {
    play("ffffffffff 5 f 10");
    call(new CallResult.Failed(CallResult.Cause.ERROR, "", Duration.ZERO));
    assertThat(breaker.pause(now)).hasSeconds(5);
  }

  @Test
  void firstAttemptsCloseItAndDoNotProlongItsPause() {
    play("ffffffffff 1");
    assertThat(breaker.endBesideProbes(FAILED, now)).isEqualTo(breaker);
    assertThat(breaker.endBesideProbes(SUCCEEDED, now).endBesideProbes(SUCCEEDED, now).isClosed())
        .isTrue();
  }
}
