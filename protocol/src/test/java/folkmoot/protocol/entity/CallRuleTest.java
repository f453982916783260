package folkmoot.protocol.entity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallRuleTest {
  private static final Message RESULT =
      new Message(1, new EntityId("order", "1"), CodeVersion.of(1), "Done", new byte[0]);

  @ParameterizedTest
  @CsvSource({
    "40, , 20",
    "86400, , 300",
    "15, , 10",
    "3, , 3",
    "0, , 10",
    "0, 60, 60",
    "86400, 3600, 3600",
    "40, 60, 40"
  })
  void anAttemptLeavesTimeForARetryUnlessItsParticipantHasATimeout(
      long deadlineSeconds, Long configuredSeconds, long expectedSeconds) {
    Call call = new Call("pay", "/", new byte[0], RESULT, RESULT, deadlineSeconds * 1000);
    Duration left = Duration.ofMillis(call.deadlineMillis(0));

    assertThat(
            CallRule.timeout(
                call, left, Optional.ofNullable(configuredSeconds).map(Duration::ofSeconds)))
        .hasSeconds(expectedSeconds);
  }
}
