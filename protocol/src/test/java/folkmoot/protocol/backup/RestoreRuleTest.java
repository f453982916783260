package folkmoot.protocol.backup;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.lock.TokenBase;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaRule;
import folkmoot.protocol.saga.SagaStep;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreRuleTest {
  private static final long BACKUP_MILLIS = 1_800_000_000_000L;

  /** A step is a call with a compensation (c), or one without (-). */
  @ParameterizedTest
  @CsvSource({
    "cc, running, paused",
    "c-, running, paused",
    "--, running, goes on",
    "-c, cancelled at 0, goes on",
    "-c, cancelled at 1, paused",
    "c-, cancelled at 1, stuck",
    "--, cancelled at 1, stuck"
  })
  void aSagaThatMayCallWaitsForTheOperator(String kinds, String before, String after) {
    SagaStep.Call call = new SagaStep.Call("bank", "POST", "/", new byte[0]);
    List<SagaStep> steps =
        kinds
            .chars()
            .mapToObj(kind ->
                new SagaStep(
                    "step",
                    call,
                    kind == 'c' ? Optional.of(call) : Optional.empty(),
                    Duration.ofSeconds(1),
                    0))
            .toList();
    Saga saga = Saga.begin(new Saga.Header("id", "order", Digest.of(), 2, 0, 1000));
    if (before.endsWith("1"))
      saga = SagaRule.STANDARD.after(saga, steps.getFirst(), new CallResult.Succeeded());
    if (before.startsWith("cancelled")) saga = SagaRule.STANDARD.abort(saga, "cancelled");

    Saga restored = RestoreRule.paused(RestoreRule.saga(saga), steps);

    assertThat(restored.state().isActive()).isEqualTo(after.equals("goes on"));
    assertThat(restored.lastError().equals(RestoreRule.PAUSED)).isEqualTo(after.equals("paused"));
  }

  /** The backup has 500 entries, and is restored after 1 s and again after 2 s. */
  @ParameterizedTest
  @CsvSource({
    "0, 1800000001000000",
    "3, 1800000001000000",
    "1799000000000000, 1800000001000000",
    "2000, 2200122768179776",
    "5000000000000000, 5000000001000500"
  })
  void eachRestoreOfAFileGivesHigherTokens(long counter, long first) {
    long aboveStored = TokenBase.aboveTokens(counter, 500);

    assertThat(RestoreRule.aboveLostTokens(aboveStored, BACKUP_MILLIS, BACKUP_MILLIS + 1000))
        .isEqualTo(first);
    assertThat(RestoreRule.aboveLostTokens(aboveStored, BACKUP_MILLIS, BACKUP_MILLIS + 2000))
        .isEqualTo(first + 1_000_000);
    assertThat(RestoreRule.aboveLostTokens(aboveStored, BACKUP_MILLIS, 0))
        .as("with a clock that is behind")
        .isGreaterThanOrEqualTo(aboveStored);
  }
}
