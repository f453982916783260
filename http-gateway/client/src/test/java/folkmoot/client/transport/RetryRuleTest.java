package folkmoot.client.transport;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.transport.CallState.Next;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The clients have tables of single cases. This test tries all short sequences of results. */
class RetryRuleTest {
  private static final RetryRule RULE = RetryRule.STANDARD;
  private static final long STAMP = 7;
  private static final AttemptResult TOO_OLD = refusal(409, "stamp_too_old");
  private static final AttemptResult STORED = refusal(412, "precondition_failed");
  private static final List<AttemptResult> FAILURES =
      List.of(
          AttemptResult.NOT_SENT,
          AttemptResult.NO_ANSWER,
          AttemptResult.WRONG_ANSWER,
          AttemptResult.error(502, "", ""),
          AttemptResult.error(504, "write_quorum_not_reached", "unknown"),
          AttemptResult.error(504, "idempotency_key_forgotten", "unknown"),
          refusal(503, "no_leader"),
          refusal(401, "unauthorized"),
          refusal(409, "not_all_updated"),
          refusal(409, "stamp_too_new"),
          TOO_OLD,
          STORED);

  private static AttemptResult refusal(int status, String code) {
    return AttemptResult.error(status, code, "not_applied");
  }

  @ParameterizedTest
  @EnumSource(names = {"WITH_KEY", "WITH_OPTIONAL_KEY", "IN_BUNDLE", "NEVER"})
  void aWriteThatMayBeAppliedIsRepeatedOnlyAsTheSameWrite(Repeat repeat) {
    CallState first =
        repeat == Repeat.NEVER ? CallState.first(repeat) : CallState.first(repeat, "key", STAMP);
    for (RetryRule rule : List.of(RULE, RetryRule.OF_MOOT)) explore(rule, first, List.of());
  }

  private void explore(RetryRule rule, CallState before, List<AttemptResult> earlier) {
    for (AttemptResult result : FAILURES) {
      List<AttemptResult> all = new ArrayList<>(earlier);
      all.add(result);
      CallState after = rule.after(before, result, STAMP + all.size());
      boolean isRepeated = after.next() == Next.AGAIN || after.next() == Next.AT_ONCE;
      if (all.stream().noneMatch(AttemptResult::mayBeApplied)) {
        assertThat(after.mayBeApplied()).as("%s", all).isFalse();
      } else if (isRepeated) {
        assertThat(after.key()).as("%s", all).isEqualTo("key");
        assertThat(after.stamp()).as("%s", all).isEqualTo(before.stamp());
      } else {
        assertThat(after.next())
            .as("%s", all)
            .isEqualTo(result.equals(STORED) ? Next.FAILED : Next.UNKNOWN);
      }
      if (isRepeated && all.size() < 4) explore(rule, after, all);
    }
  }

  @Test
  void aReadHasNeitherHeadersNorAnUnknownOutcome() {
    CallState read = RULE.after(CallState.first(Repeat.READ), AttemptResult.NO_ANSWER, 0);
    assertThat(read.next()).isEqualTo(Next.AGAIN);
    assertThat(RULE.headers(read, Map.of(), 1)).isEmpty();
    assertThat(read.givenUp().next()).isEqualTo(Next.FAILED);
  }

  @Test
  void onlyARetryOfAnAttemptThatMayBeAppliedHasAnAge() {
    CallState call = CallState.first(Repeat.WITH_KEY, "key", STAMP);
    Map<String, String> first = Map.of("Idempotency-Key", "key", "X-Call-Stamp", "7", "A", "b");
    call = RULE.after(call, AttemptResult.NOT_SENT, 0);
    assertThat(RULE.headers(call, Map.of("A", "b"), 2_500_000)).isEqualTo(first);
    call = RULE.after(call, AttemptResult.NO_ANSWER, 0);
    assertThat(RULE.headers(call, Map.of("A", "b"), 2_500_000))
        .containsAllEntriesOf(first)
        .containsEntry("X-Attempt-Age", "3");
  }

  @Test
  void aStampThatIsRefusedAgainAndAgainLeadsToPauses() {
    CallState call = CallState.first(Repeat.WITH_KEY, "key", STAMP);
    for (int refused = 1; refused <= 9; refused++) {
      call = RULE.after(call, TOO_OLD, STAMP + refused);
      assertThat(call.stamp()).isEqualTo(STAMP + refused);
      assertThat(call.next()).isEqualTo(refused <= 8 ? Next.AT_ONCE : Next.AGAIN);
    }
  }
}
